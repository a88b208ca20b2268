#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/producer_state.h"

namespace assize::checkers {

namespace {

constexpr const char* kTookLaterBatch =
    "the log had no batch from the producer, and accepted a later batch before an earlier one";

/// A later batch has overtaken an earlier batch and has been acknowledged. The leader now always
/// rejects the earlier batch, because its sequence number is too low. The producer retries the
/// earlier batch in the same producer epoch until the batch expires.
/// Source: TransactionManager.canRetry.
void add_expired_sends(Observation& seen, const state::OutOfOrder& refusal) {
    const state::Ledger& ledger = seen.ledger();
    const auto& sent = ledger.sends().batches();
    const state::SentBatch& refused = sent[refusal.batch];
    const auto& written = ledger.logs().written();
    const auto first = std::ranges::find_if(written, [&](const state::WrittenBatch& each) {
        return each.partition == refused.partition && each.producer_id == refused.producer_id;
    });
    if (first == written.end() || first->written > refusal.event ||
        first->producer_epoch != refused.producer_epoch ||
        first->base_sequence <= refused.base_sequence)
        return;
    sim::EventId until = first->written;
    for (const state::Send& send : ledger.sends().of(refused.producer)) {
        if (send.has_ended && send.invoked < first->written) until = std::max(until, send.ended);
    }
    seen.add({Anomaly::kLateSend},
             {.partition = ledger.partition_name(refused.partition),
              .client = ledger.sends().producer_name(refused.producer)},
             {first->written, kTookLaterBatch}, until);
}

void observe_first_batch_overtaken(Observation& seen) {
    add_overtaking(seen, NoState::kFirstBatch, kTookLaterBatch);
    if (!seen.wants({Anomaly::kLateSend})) return;
    for (const state::OutOfOrder& each : seen.ledger().sends().out_of_order())
        add_expired_sends(seen, each);
}

}  // namespace

const Caveat kFirstBatchOvertaken{
    .info = {.id = "first-batch-overtaken",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kReproduced,
             .summary = "A log that has no batch from a producer accepts any sequence number from "
                        "that producer. A later batch can therefore overtake the first batch. The "
                        "first batch then fails or is written out of order",
             .reference = "KAFKA-15591; ProducerAppendInfo.checkSequence; only the part of the "
                          "nodes was reproduced",
             .versions = "2.5 to 4.4; the fix on trunk covers only logs that never had a record",
             .workaround = "set max.in.flight.requests.per.connection=1",
             .scenario = "first_batch_overtaken",
             .cause_in = CausePlace::kBoth,
             .client_does = "sends a second batch before the first is acknowledged, and later "
                            "resends both batches in a new producer epoch"},
    .explains = {Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite, Anomaly::kLateSend},
    .observe = observe_first_batch_overtaken};

}  // namespace assize::checkers
