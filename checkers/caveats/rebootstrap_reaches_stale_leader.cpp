#include <optional>

#include "checkers/attribution/producer_state.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_rebootstrap_reaches_stale_leader(Observation& seen) {
    for (const RepeatedBatch& each : batches_in_new_epoch(seen)) {
        for (const ledger::OutOfOrder& refusal : refusals_of(seen.ledger(), each)) {
            std::optional<std::int32_t> epoch;  // In which the broker believed to lead.
            for (const auto& election :
                 seen.ledger().logs().partitions()[each.first.partition].elections) {
                if (election.event < refusal.event && election.leader == refusal.broker)
                    epoch = election.leader_epoch;
            }
            if (!epoch || *epoch >= each.first.leader_epoch) continue;
            add_epoch_bump(
                seen, each,
                {refusal.event,
                 seen.setup().node_name(refusal.broker) +
                     " had been replaced as the leader, and refused a batch as out of order"});
        }
    }
}

}  // namespace

const Caveat kRebootstrapReachesStaleLeader{
    .info = {.id = "rebootstrap-reaches-stale-leader",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kSource,
             .summary = "After a rebootstrap a producer accepts a replaced leader, which refuses a "
                        "batch as out of order, so it writes the batch again in a new epoch",
             .reference = "Metadata.updateLatestMetadata; KIP-899; we know of no report",
             .versions = "trunk of October 2024",
             .workaround = "metadata.recovery.strategy=none",
             .scenario = "rebootstrap_reaches_stale_leader"},
    .explains = {Anomaly::kDuplicateWrite},
    .observe = observe_rebootstrap_reaches_stale_leader};

}  // namespace assize::checkers
