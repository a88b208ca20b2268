#include "checkers/caveats/matching/occurrence.h"

namespace assize::checkers {

namespace {

bool covers(const std::string& touched, const std::string& violated) {
    return touched.empty() || touched == violated;
}

bool covers(const Range& touched, const Range& violated) {
    return touched.begin <= violated.begin && violated.end <= touched.end;
}

bool covers(const Scope& touched, const Scope& violated) {
    return covers(touched.offsets, violated.offsets) &&
           covers(touched.partition, violated.partition) &&
           covers(touched.leader_epochs, violated.leader_epochs) &&
           (covers(touched.client, violated.client) || touched.client == violated.peer) &&
           covers(touched.group, violated.group) &&
           covers(touched.transactional_id, violated.transactional_id) &&
           covers(touched.transactions, violated.transactions) &&
           covers(touched.node, violated.node);
}

}  // namespace

bool explains(const Occurrence& occurrence, const Violation& violation) {
    return occurrence.explains.contains(violation.anomaly) &&
           occurrence.cause.event <= violation.at && violation.at <= occurrence.until &&
           covers(occurrence.scope, violation.scope);
}

}  // namespace assize::checkers
