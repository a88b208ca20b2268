#include "checkers/white_box/forgotten_partitions.h"

namespace assize::checkers {

void ForgottenPartitions::on(const model::TransactionVerified& fact, sim::EventId event) {
    if (!fact.error.empty()) return;
    for (Addition& each : additions_) {
        const bool is_same = each.id == fact.transactional_id &&
                             each.producer_epoch == fact.producer_epoch &&
                             each.partition == fact.partition;
        if (is_same && !each.confirmed && !each.forgotten) each.confirmed = event;
    }
}

void ForgottenPartitions::on_absent(sim::EventId written, sim::EventId loaded) {
    for (Addition& each : additions_) {
        if (each.written == written && !each.forgotten) each.forgotten = loaded;
    }
}

const ForgottenPartitions::Addition* ForgottenPartitions::find(std::string_view id) const {
    for (const Addition& each : additions_) {
        if (each.confirmed && each.forgotten && (id.empty() || id == each.id)) return &each;
    }
    return nullptr;
}

}  // namespace assize::checkers
