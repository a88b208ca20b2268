#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/transactions.h"

namespace assize::checkers {

namespace {

void observe_markers_skipped_at_failover(Observation& seen) {
    for (const SkippedMarker& each : seen.trackers().uncached_partitions.markers()) {
        add_skipped_marker(
            seen, each,
            fmt::format("the coordinator for the producer with transactional.id {} did "
                        "not know about {} yet, and treated that partition as deleted",
                        each.transactional_id, each.partition));
    }
}

}  // namespace

const Caveat kMarkersSkippedAtFailover{
    .info = {.id = "markers-skipped-at-failover",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A broker registers while there is no controller, and becomes a "
                        "transaction coordinator before it has the partitions' metadata. It "
                        "therefore does not send transaction markers to those partitions",
             .reference =
                 "KafkaController.onControllerFailover; "
                 "TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue, the branch that "
                 "KAFKA-20734 also reaches; reproduced only with a delayed LeaderAndIsr response",
             .versions = "3.9.2 with ZooKeeper",
             .affected = {{3, 9}, {3, 9}},
             .workaround = "end the transaction with kafka-transactions.sh abort, or use KRaft",
             .fixed_by = "KRaft, which replaces ZooKeeper in Kafka 4.0",
             .scenario = "markers_skipped_at_failover",
             .cause_in = CausePlace::kNodes},
    .explains = kOfBrokenTransactions | kTransactionInvariants | kStuckClients,
    .observe = observe_markers_skipped_at_failover,
    .release = CaveatRelease::kWithZooKeeper};

}  // namespace assize::checkers
