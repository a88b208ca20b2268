#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_static_leader_misses_partitions(Observation& seen) {
    for (const std::string& group : seen.groups()) {
        const StaleAssignments::Group state = seen.trackers().stale_assignments.of(group);
        if (!state.has_skipped_assignment) continue;
        const Cause cause = seen.after_healing(
            "a static member returned without a rebalance. That member leads its group, but does "
            "not assign the partitions that were added while it was away (KIP-814)");
        seen.add({Anomaly::kUnstableGroup}, {.group = group}, cause);
        for (const std::string& partition : state.added)
            seen.add({Anomaly::kConsumerBehind}, {.partition = partition, .group = group}, cause);
    }
}

}  // namespace

const Caveat kStaticLeaderMissesPartitions{
    .info = {.id = "static-leader-misses-partitions",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "Partitions are added while the leader of a classic group restarts. That "
                        "leader is a static member, so it returns without a rebalance, and the new "
                        "partitions are not assigned",
             .reference =
                 "ConsumerCoordinator.onLeaderElected; KIP-814 covers only partitions that are "
                 "added after the restart; reproduced with the Java consumer; we know of no report",
             .versions = "4.4.0",
             .workaround =
                 "cause a rebalance after adding partitions, or use group.protocol=consumer",
             .scenario = "static_leader_misses_partitions",
             .cause_in = CausePlace::kClient,
             .client_does = "assumes after its restart that the current assignment was computed "
                            "from the latest metadata"},
    .explains = kStuckGroup,
    .observe = observe_static_leader_misses_partitions};

}  // namespace assize::checkers
