#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// The controller asks a broker only once to delete a replica that a reassignment removes. The
/// deletion of the topic does not reach that log either, because it follows the assignment.
void observe_removed_replica_keeps_log(Observation& seen) {
    for (const auto& [key, replica] : seen.trackers().recreated_replicas.strays()) {
        const auto& [partition, broker] = key;
        add_refused_replica(
            seen, partition, broker,
            {replica.since,
             fmt::format("{} missed the removal of its replica of {}, and kept the log when the "
                         "topic was deleted",
                         seen.setup().node_name(broker), partition),
             {{*replica.refused_at, "it refuses the new topic"}}});
    }
}

}  // namespace

const Caveat kRemovedReplicaKeepsLog{
    .info = {.id = "removed-replica-keeps-log",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A reassignment removes a replica while its broker is offline or the "
                        "controller changes, so the broker keeps the log. If the topic is deleted "
                        "and created again, that broker rejects the new partition",
             .reference = "KIP-550, KAFKA-7362; "
                          "KafkaController.stopRemovedReplicasOfReassignedPartition",
             .versions = "3.9 with ZooKeeper",
             .workaround = "remove the old log while its broker is stopped. Alternatively, use "
                           "KRaft, whose brokers set such logs aside",
             .scenario = "removed_replica_keeps_log",
             .cause_in = CausePlace::kNodes},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_removed_replica_keeps_log,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
