#include <algorithm>

#include "checkers/caveats/catalogue.h"
#include "checkers/caveats/matching/producer_state.h"

namespace assize::checkers {

namespace {

/// Finds the batches that were retried after the producer had sent no new batch to the partition
/// for producer.id.expiration.ms.
void add_expiries_from_outside(Observation& seen) {
    const auto& attempts = seen.trackers().outside.attempts;
    for (const Duplicate& each : seen.duplicates()) {
        const state::SentBatch* own = seen.ledger().sends().batch_of(each.send);
        if (!own || own->producer_id < 0) continue;
        sim::EventId newest = own->first_sent;
        for (const state::SentBatch& other : seen.ledger().sends().batches()) {
            if (other.partition == own->partition && other.producer_id == own->producer_id &&
                other.base_offset >= 0 && other.ended < own->last_sent)
                newest = std::max(newest, other.first_sent);
        }
        const sim::Duration idle = attempts.at(own->last_sent).at - attempts.at(newest).at;
        for (const NodeSetup& node : seen.setup().nodes) {
            if (node.id == own->last_broker && node.timeouts &&
                idle >= node.timeouts->producer_id_expiration)
                seen.add(each,
                         {own->last_sent, "the batch was retried after producer.id.expiration.ms"});
        }
    }
}

/// Returns the append event of the producer's last batch that completed before `batch` was sent.
sim::EventId last_answered_before(const state::Ledger& ledger, const state::WrittenBatch& batch) {
    if (batch.sent == state::kNoNumber) return batch.written;
    const auto& sent = ledger.sends().batches();
    sim::EventId last = state::kNoEvent;
    for (const state::WrittenBatch& each : batches_like(ledger, batch)) {
        const sim::EventId ended =
            each.sent == state::kNoNumber ? state::kNoEvent : sent[each.sent].ended;
        if (each.written < ended && ended < sent[batch.sent].first_sent) last = each.written;
    }
    return last;
}

/// Returns the append event of the last record that the log accepted in order before the
/// reordering.
sim::EventId last_in_order(const state::Ledger& ledger, const Reordering& found) {
    const state::WrittenBatch& later = ledger.logs().written()[found.later_at.written];
    sim::EventId last = state::kNoEvent;
    const auto look_at = [&](std::int64_t, const state::OffsetRow& row) {
        const bool is_before =
            row.send.producer == found.earlier.producer && row.send < found.earlier;
        if (!is_before || row.written == state::kNoNumber) return;
        // A former leader may have written the earlier record to a log that was truncated
        // afterwards. So if `later` is in the final log, count only the batches that are in the
        // final log too.
        const state::WrittenBatch& batch = ledger.logs().written()[row.written];
        const bool is_own = batch.producer_id == later.producer_id && !batch.is_marker();
        if (!later.survives || (batch.survives && is_own)) last = batch.written;
    };
    ledger.record_index().offsets(later.partition).for_each_in(0, later.base, look_at);
    return last;
}

void observe_producer_id_expired(Observation& seen) {
    if (!seen.setup().sees_nodes) return add_expiries_from_outside(seen);
    const state::Ledger& ledger = seen.ledger();
    const auto add_if_expired = [&](const auto& found, const state::WrittenBatch& batch,
                                    sim::EventId from, sim::EventId to) {
        for (const state::Logs::Expiry& expiry : ledger.logs().at(batch.partition).expired) {
            if (expiry.producer_id != batch.producer_id || expiry.event < from || to < expiry.event)
                continue;
            return seen.add(found,
                            {expiry.event,
                             "the log had forgotten the producer after producer.id.expiration.ms, "
                             "and accepted a batch with any epoch and sequence number"});
        }
    };
    for (const RepeatedBatch& each : repeated_batches(seen)) {
        const sim::EventId from =
            each.has_new_epoch() ? last_answered_before(ledger, each.first) : each.first.written;
        add_if_expired(each.duplicate, each.first, from, each.again.written);
    }
    for (const Reordering& each : seen.reorderings()) {
        if (each.later_at.written == state::kNoNumber) continue;
        const state::WrittenBatch& later = ledger.logs().written()[each.later_at.written];
        if (ledger.logs().at(later.partition).expired.empty()) continue;
        sim::EventId until = later.written;
        if (each.earlier_at.written != state::kNoNumber) {
            // A log accepts a batch with an outdated producer epoch only if it has forgotten the
            // producer. If the log accepted such a batch, look for an expiry of the producer id up
            // to that append.
            const state::WrittenBatch& earlier = ledger.logs().written()[each.earlier_at.written];
            if (earlier.producer_epoch < later.producer_epoch)
                until = std::max(until, earlier.written);
        }
        add_if_expired(each, later, last_in_order(ledger, each), until);
    }
}

}  // namespace

const Caveat kProducerIdExpired{
    .info = {.id = "producer-id-expired",
             .kind = CaveatKind::kLimit,
             .evidence = Evidence::kDocumented,
             .summary = "A log forgets a producer that seems idle, although the producer still has "
                        "batches in flight. The log then accepts any sequence number from that "
                        "producer, so records are duplicated or reordered",
             .reference = "producer.id.expiration.ms; ProducerAppendInfo.checkSequence",
             .versions = "4.4",
             .workaround = "keep producer.id.expiration.ms above delivery.timeout.ms and above the "
                           "age of record timestamps",
             .scenario = "producer_state_lost"},
    .explains = {Anomaly::kDuplicateWrite, Anomaly::kReorderedWrite},
    .observe = observe_producer_id_expired,
    .needs_facts_of_nodes = false};

}  // namespace assize::checkers
