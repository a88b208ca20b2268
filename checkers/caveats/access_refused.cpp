#include "checkers/attribution/stalls.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// The longest pause between two attempts of a node to connect.
constexpr sim::Duration kLongestBackoff = sim::Duration::seconds(10);

/// Returns the cause if a process got an error since `since`, and a refusal of its host says why.
std::optional<Cause> refusal_since(const Observation& seen, const std::string& process,
                                   sim::Instant since) {
    const AccessRefusals& refusals = seen.run().access_refusals();
    const AccessRefusals::Last* error = refusals.seen_by(process);
    const AccessRefusals::Last* why = refusals.of_host(seen.processes().find(process).host);
    if (!error || !why || error->at < since) return std::nullopt;
    return seen.after_healing(process + " is refused: " + why->reason);
}

void observe_access_refused(Observation& seen) {
    const Healing& healing = seen.run().healing();
    if (!healing.ended) return;
    for (const ConsumerSetup& consumer : seen.setup().consumers) {
        if (const auto cause = refusal_since(seen, consumer.name, healing.ended_at))
            add_stuck_client(seen, consumer.name, *cause);
    }
    const sim::Instant since = std::max(healing.began_at, healing.ended_at - kLongestBackoff);
    for (const NodeSetup& node : seen.setup().nodes) {
        if (const auto cause = refusal_since(seen, node.name, since))
            add_stuck_node(seen, node.name, *cause);
    }
}

}  // namespace

const Caveat kAccessRefused{
    .info = {.id = "access-refused",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary =
                 "A client or a node is still refused after the faults, for its certificate, "
                 "its password or a missing ACL, so it makes no progress",
             .reference = "Kafka's documentation, Security; KIP-152",
             .versions = "all",
             .workaround = "apply the remedy that the report names for the refusal",
             .scenario = "access_refused"},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_access_refused};

}  // namespace assize::checkers
