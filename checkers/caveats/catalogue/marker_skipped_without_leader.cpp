#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/transactions.h"

namespace assize::checkers {

namespace {

void observe_marker_skipped_without_leader(Observation& seen) {
    for (const SkippedMarker& each : seen.trackers().white_box.leaderless_markers.markers()) {
        add_skipped_marker(seen, each,
                           fmt::format("{} had no leader when a transaction of {} ended, so the "
                                       "coordinator treated that partition as deleted",
                                       each.partition, each.transactional_id));
    }
}

}  // namespace

const Caveat kMarkerSkippedWithoutLeader{
    .info = {.id = "marker-skipped-without-leader",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A transaction ends while one of its partitions has no leader. The "
                        "coordinator sends no marker to that partition, so the transaction stays "
                        "open there, or gets the outcome of a later transaction",
             .reference = "KAFKA-20734; KRaftMetadataCache.getPartitionLeaderEndpoint; "
                          "docs/findings/marker-skipped-without-leader.md",
             .versions = "4.4.0",
             .affected = {{4, 4}, {4, 4}},
             .workaround = "find the open transaction with kafka-transactions.sh find-hanging, and "
                           "abort it. This also discards the records of a committed transaction",
             .scenario = "marker_skipped_without_leader",
             .cause_in = CausePlace::kNodes},
    .explains = kOfBrokenTransactions | kTransactionInvariants | kStuckClients,
    .observe = observe_marker_skipped_without_leader,
    .release = CaveatRelease::kWithKraft};

}  // namespace assize::checkers
