#include "checkers/attribution/producer_state.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void observe_compacted_log_keeps_one_batch(Observation& seen) {
    for (const RepeatedBatch& each : batches_in_new_epoch(seen)) {
        const auto& log = seen.ledger().logs().partitions()[each.first.partition];
        // The same broker has another log after a reassignment, or with a new disk.
        const bool is_copy = each.first.broker != each.again.broker ||
                             each.first.written < log.replicas.at(each.first.broker).created;
        // By the second write of the last batch, the earlier ones have been answered.
        const auto refusals = refusals_of(seen.ledger(), each);
        const sim::EventId refused = refusals.empty() ? sim::EventId(each.again.written.value() - 1)
                                                      : refusals.front().event;
        const auto unanswered = unanswered_like(seen.ledger(), each.first, refused);
        if (!is_copy || unanswered.size() < 2) continue;
        const auto cleaning = log.cleanings.upper_bound(unanswered.front().base);
        if (cleaning == log.cleanings.end()) continue;
        add_epoch_bump(seen, each,
                       {cleaning->second,
                        "the new leader had copied a compacted log with only the last of several "
                        "unacknowledged batches, and refused a retry"});
    }
}

}  // namespace

const Caveat kCompactedLogKeepsOneBatch{
    .info = {.id = "compacted-log-keeps-one-batch",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kSource,
             .summary =
                 "A replica that copied a compacted log knows only the last batch of a producer "
                 "and refuses retries of earlier ones, which are written again in a new epoch",
             .reference = "Cleaner.cleanInto; TransactionManager.canRetry; we know of no report",
             .versions = "trunk of October 2024",
             .workaround = "min.compaction.lag.ms above delivery.timeout.ms",
             .scenario = "compacted_log_keeps_one_batch"},
    .explains = {Anomaly::kDuplicateWrite},
    .observe = observe_compacted_log_keeps_one_batch};

}  // namespace assize::checkers
