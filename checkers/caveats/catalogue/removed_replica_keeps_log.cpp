#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

namespace {

/// A leader that misses its removal never learns of its successor. Its empty Fetch responses and
/// NOT_ENOUGH_REPLICAS do not make a client ask for metadata before metadata.max.age.ms has passed.
/// Source: Sender.completeBatch.
void add_client_of_stray_leader(Observation& seen, const std::string& client) {
    const RecreatedReplicas& replicas = seen.trackers().recreated_replicas;
    const auto healed = seen.run().healing().ended;
    const auto host = seen.processes().find(client).host;
    if (!healed || seen.trackers().responses.has_responded_since(host, false, *healed)) return;
    for (const auto& [key, led_at] : replicas.stray_leaders()) {
        const auto& [partition, broker] = key;
        if (!replicas.has_served(broker, client)) continue;
        seen.add({Anomaly::kLateSend, Anomaly::kConsumerBehind},
                 {.partition = partition, .client = client},
                 {led_at, fmt::format("{} missed the removal of its replica of {}, and still acts "
                                      "as the leader for {}",
                                      seen.setup().node_name(broker), partition, client)});
    }
}

/// The controller asks a broker only once to delete a replica that a reassignment removes. The
/// deletion of the topic does not reach that log either, because it follows the assignment.
void observe_removed_replica_keeps_log(Observation& seen) {
    for (const auto& [key, replica] : seen.trackers().recreated_replicas.strays()) {
        const auto& [partition, broker] = key;
        add_rejected_replica(
            seen, partition, broker,
            {replica.since,
             fmt::format("{} missed the removal of its replica of {}, and kept the log when the "
                         "topic was deleted",
                         seen.setup().node_name(broker), partition),
             {{*replica.rejected_at, "it refuses the new topic"}}});
    }
    for (const ProducerSetup& each : seen.setup().producers)
        add_client_of_stray_leader(seen, each.name);
    for (const ConsumerSetup& each : seen.setup().consumers)
        add_client_of_stray_leader(seen, each.name);
}

}  // namespace

const Caveat kRemovedReplicaKeepsLog{
    .info = {.id = "removed-replica-keeps-log",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A reassignment removes a replica while its broker is offline or the "
                        "controller changes, so the broker keeps the log. If the topic is deleted "
                        "and created again, that broker rejects the new partition. If the "
                        "broker was the leader, its clients can stay with it until "
                        "metadata.max.age.ms has passed",
             .reference = "KIP-550, KAFKA-7362; "
                          "KafkaController.stopRemovedReplicasOfReassignedPartition",
             .versions = "3.9 with ZooKeeper",
             .workaround = "remove the old log while its broker is stopped. Alternatively, use "
                           "KRaft, whose brokers set such logs aside",
             .scenario = "removed_replica_keeps_log",
             .cause_in = CausePlace::kNodes},
    .explains = kStuckClients | Anomalies{Anomaly::kNoRecovery, Anomaly::kLateSend},
    .observe = observe_removed_replica_keeps_log,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
