#include <algorithm>
#include <set>

#include "checkers/attribution/producer_state.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

/// The limit of requests in flight is for one connection: a new leader gets more while the old one
/// is silent.
bool is_out_of_window(const ledger::Ledger& ledger, const ledger::OutOfOrder& refusal) {
    constexpr std::size_t kBatchesRetained = 5;
    const auto& written = ledger.logs().written();
    const auto refused = std::ranges::find(written, refusal.batch, &ledger::WrittenBatch::sent);
    if (refused == written.end() || refused->broker == refusal.broker) return false;
    std::set<std::int64_t> later;  // By first sequence number: a retry counts once.
    for (const ledger::WrittenBatch& each : batches_like(ledger, *refused)) {
        const bool is_later = each.producer_epoch == refused->producer_epoch &&
                              each.base_sequence > refused->base_sequence;
        const bool is_there =
            each.written < refusal.event && (each.survives || each.broker == refusal.broker);
        if (is_later && is_there) later.insert(each.base_sequence);
    }
    return later.size() >= kBatchesRetained;
}

void observe_more_than_five_batches(Observation& seen) {
    for (const RepeatedBatch& each : batches_in_new_epoch(seen)) {
        for (const ledger::OutOfOrder& refusal : refusals_of(seen.ledger(), each)) {
            if (!is_out_of_window(seen.ledger(), refusal)) continue;
            add_epoch_bump(seen, each,
                           {refusal.event,
                            "the log had five later batches of the producer, and refused a retry"});
        }
    }
}

}  // namespace

const Caveat kMoreThanFiveBatches{
    .info =
        {.id = "more-than-five-batches",
         .kind = CaveatKind::kKafkaBug,
         .evidence = Evidence::kReproduced,
         .summary = "A new leader gets five more batches while one is in flight to the old leader, "
                    "and the responses of both leaders are lost, so the retry of the first batch "
                    "is rejected, and batches are written again in a new epoch",
         .reference =
             "RecordAccumulator.shouldStopDrainBatchesForPartition; KAFKA-9199 and KAFKA-18905, "
             "which do not mention duplicates; reproduced once with the Java producer",
         .versions = "4.4.0",
         .workaround = "max.in.flight.requests.per.connection=1",
         .scenario = "more_than_five_batches",
         .cause_in = CausePlace::kClient,
         .client_does = "has more than five batches of a partition in flight, to two leaders, "
                        "and sends them again in a new epoch"},
    .explains = {Anomaly::kDuplicateWrite},
    .observe = observe_more_than_five_batches};

}  // namespace assize::checkers
