#include <fmt/format.h>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/stalls.h"
#include "checkers/caveats/matching/transactions.h"

namespace assize::checkers {

namespace {

/// The write has no marker of its own. The producer's next marker in the partition decides it, even
/// if that marker belongs to another transaction.
void observe_replaced_coordinator_verifies_write(Observation& seen) {
    for (const auto& each : seen.trackers().stale_verifications.all()) {
        const std::string& id = each.transactional_id;
        const Cause cause{
            each.event,
            fmt::format("a replaced coordinator confirmed that {} was in the transaction of the "
                        "producer with transactional.id {}. It still had the state of a "
                        "transaction that had ended",
                        each.partition, id),
            {{each.event, "a replaced coordinator confirms it"}}};
        seen.add({Anomaly::kUnverifiedWrite}, {.partition = each.partition, .transactional_id = id},
                 cause, each.marker.value_or(kEndOfRun));
        add_broken_transactions(seen, id, each.event, each.marker.value_or(each.event), cause);
        if (!each.marker) add_stuck_transaction(seen, id, cause);
    }
}

}  // namespace

const Caveat kReplacedCoordinatorVerifiesWrite{
    .info = {.id = "replaced-coordinator-verifies-write",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "With transaction.version below 2, a former transaction coordinator that "
                        "has not resigned yet verifies a write from the state of an earlier "
                        "transaction. The partition gets no marker when the transaction ends",
             .reference = "TransactionCoordinator.handleAddPartitionsToTransaction, "
                          "TransactionCoordinator.handleVerifyPartitionsInTransaction",
             .versions = "3.9 and 4.4.0 with transaction.version below 2",
             .affected = {.first = {3, 9}, .last = {4, 4}, .is_range = false},
             .workaround = "set transaction.version=2, and use clients of Kafka 4.0 or later",
             .setting = {"transaction.version", "2"},
             .fixed_by = "transaction.version=2 with clients of Kafka 4.0 or later",
             .scenario = "replaced_coordinator_verifies_write",
             .cause_in = CausePlace::kNodes},
    .explains = kOfBrokenTransactions | kStuckClients | Anomalies{Anomaly::kUnverifiedWrite},
    .observe = observe_replaced_coordinator_verifies_write};

}  // namespace assize::checkers
