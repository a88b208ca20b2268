#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/producer_state.h"

namespace assize::checkers {

namespace {

void observe_producer_state_deleted(Observation& seen) {
    add_overtaking(seen, NoState::kDeleted,
                   "the log had deleted the batches of the producer, and accepted a later batch "
                   "before an earlier one");
    for (const RepeatedBatch& each : repeated_batches(seen)) {
        const auto* deletion =
            seen.ledger().logs().at(each.first.partition).deletion_of(each.first.base);
        if (!deletion || deletion->by == state::Logs::DeletedBy::kTopicDeletion) continue;
        seen.add(each.duplicate,
                 {deletion->event,
                  "the first copy was deleted before the second was written. A replica that "
                  "started again at the log start offset does not know the producer"});
    }
}

}  // namespace

const Caveat kProducerStateDeleted{
    .info = {.id = "producer-state-deleted",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A producer's records are deleted, so a replica that starts at the new log "
                        "start offset does not know the producer. That replica accepts any "
                        "sequence number, so records are duplicated or reordered",
             .reference = "producer.id.expiration.ms; ProducerStateManager.truncateFullyAndStartAt",
             .versions = "trunk of October 2024",
             .workaround = "do not delete records that are younger than delivery.timeout.ms",
             .scenario = "producer_state_deleted"},
    .explains = {Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite, Anomaly::kLateSend},
    .observe = observe_producer_state_deleted};

}  // namespace assize::checkers
