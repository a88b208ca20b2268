#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// A reassignment has left a log of a deleted topic on a broker. If the topic is created again,
/// that broker rejects the new partition, and becomes neither its leader nor its follower.
void observe_reassignment_recreates_deleted_log(Observation& seen) {
    for (const auto& [key, replica] : seen.trackers().recreated_replicas.all()) {
        if (!replica.rejected_at) continue;
        const auto& [partition, broker] = key;
        const Cause cause{
            replica.since,
            fmt::format("a reassignment created {} on {} while its topic was being deleted",
                        partition, seen.setup().node_name(broker)),
            {{*replica.rejected_at, "it refuses the new topic"}}};
        add_rejected_replica(seen, partition, broker, cause);
    }
}

}  // namespace

const Caveat kReassignmentRecreatesDeletedLog{
    .info = {.id = "reassignment-recreates-deleted-log",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "The controller resumes a reassignment for a topic that is being deleted, "
                        "so a broker creates a deleted log again. That broker later rejects a new "
                        "topic with the same name",
             .reference = "KafkaController.onBrokerStartup; "
                          "TopicDeletionManager.onPartitionDeletion; we know of no report",
             .versions = "3.9.2 with ZooKeeper",
             .affected = {{3, 9}, {3, 9}},
             .workaround =
                 "cancel the reassignments of a topic before you delete the topic. If the bug has "
                 "already occurred, remove the old log while its broker is stopped",
             .scenario = "reassignment_recreates_deleted_log",
             .cause_in = CausePlace::kNodes},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery},
    .observe = observe_reassignment_recreates_deleted_log,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
