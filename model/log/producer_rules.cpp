#include "model/log/producer_rules.h"

#include <algorithm>
#include <limits>

#include "model/planted_bug_list.h"
#include "model/wire/control_batch.h"

namespace assize::model::log {

namespace {

using wire::ErrorCode;
using Check = sim::Result<std::optional<BatchMetadata>, ErrorCode>;

Sequence sequence_after(Sequence sequence) {
    if (sequence.value() == std::numeric_limits<std::int32_t>::max()) return Sequence(0);
    return Sequence(sequence.value() + 1);
}

/// Returns the batch of the log that has the same epoch and sequence numbers, or null.
const BatchMetadata* find_original(const wire::RecordBatchView& batch,
                                   const ProducerContext& context) {
    if (!context.known || batch.producer_epoch() != context.known->epoch) return nullptr;
    const auto& batches = context.known->batches;
    const bool is_short = context.config.bug == PlantedBug::kDuplicateWindowOfOne;
    const auto begin = is_short && !batches.empty() ? batches.end() - 1 : batches.begin();
    const auto found = std::find_if(begin, batches.end(), [&](const BatchMetadata& each) {
        return each.first_sequence == batch.base_sequence() &&
               each.last_sequence == batch.last_sequence();
    });
    return found == batches.end() ? nullptr : &*found;
}

/// Returns true if a batch would begin a transaction of which the coordinator may not know.
bool missing_verification(const wire::RecordBatchView& batch, const ProducerContext& context) {
    if (!context.config.verify_transactions || !batch.is_transactional()) return false;
    if (has_open_transaction(context.known, batch.producer()->epoch)) return false;
    if (context.config.bug == PlantedBug::kVerificationNotGuarded) return !context.terms.guard;
    return !context.verification || context.terms.guard != context.verification->guard;
}

/// Returns true if `first` is the next sequence number of the producer.
bool is_next(Sequence first, ProducerEpoch epoch, const ProducerContext& context) {
    const ProducerState* known = context.known;
    const bool has_batches = known && !known->batches.empty();
    if (const PendingVerification* pending = context.verification) {
        const bool begins_at_zero = pending->first_sequence == FirstSequence::kZero;
        if (begins_at_zero && !has_batches && first != Sequence(0)) return false;
        if (first > pending->lowest_sequence) return false;
    }
    if (!known) return true;
    const bool goes_on = has_batches && epoch == known->epoch;
    return first == (goes_on ? sequence_after(known->batches.back().last_sequence) : Sequence(0));
}

Check check_marker(const wire::RecordBatchView& batch, const ProducerContext& context) {
    const auto marker = wire::end_transaction_marker(batch);
    if (!marker || !context.known) return std::nullopt;
    const ProducerState& known = *context.known;
    // A marker that comes again must not end the next transaction, which has the marker's epoch.
    const bool must_be_later = context.terms.transaction_version >= 2 && known.txn_first_offset &&
                               context.config.bug != PlantedBug::kMarkerAppliedTwice;
    const bool is_late = must_be_later ? marker->producer_epoch <= known.epoch
                                       : marker->producer_epoch < known.epoch;
    if (is_late) return sim::Failure(ErrorCode::kInvalidProducerEpoch);
    if (known.coordinator_epoch.value_or(-1) > marker->coordinator_epoch) {
        return sim::Failure(ErrorCode::kTransactionCoordinatorFenced);
    }
    return std::nullopt;
}

}  // namespace
VerificationGuard PendingVerifications::start(const TransactionStart& start,
                                              VerificationGuard unused, std::int64_t now_ms) {
    const auto known = pending_.find(start.producer_id);
    if (known == pending_.end()) {
        pending_.emplace(start.producer_id,
                         PendingVerification{.guard = unused,
                                             .producer_epoch = start.producer_epoch,
                                             .lowest_sequence = start.base_sequence,
                                             .first_sequence = start.first_sequence,
                                             .started_ms = now_ms});
        return unused;
    }
    PendingVerification& pending = known->second;
    if (start.producer_epoch == pending.producer_epoch) {
        pending.lowest_sequence = std::min(pending.lowest_sequence, start.base_sequence);
    } else if (start.producer_epoch > pending.producer_epoch) {
        pending.producer_epoch = start.producer_epoch;
        pending.lowest_sequence = start.base_sequence;
    }
    return pending.guard;
}

const PendingVerification* PendingVerifications::find(ProducerId producer) const {
    return sim::lookup(pending_, producer);
}

void PendingVerifications::remove_expired(std::int64_t now_ms, sim::Duration expiration) {
    const std::int64_t expiration_ms = expiration / sim::Duration::milliseconds(1);
    std::erase_if(pending_, [&](const auto& each) {
        return now_ms - each.second.started_ms >= expiration_ms;
    });
}

bool has_open_transaction(const ProducerState* known, ProducerEpoch epoch) {
    return known && known->txn_first_offset && known->epoch == epoch;
}

Check check_producer(const wire::RecordBatchView& batch, const ProducerContext& context) {
    if (batch.is_control()) return check_marker(batch, context);
    const ProducerState* known = context.known;
    const ProducerEpoch epoch = batch.producer()->epoch;  // A client can send a negative one.
    if (known && epoch < known->epoch) {
        if (context.config.bug == PlantedBug::kNoEpochCheckOnAppend) return std::nullopt;
        return sim::Failure(ErrorCode::kInvalidProducerEpoch);
    }
    const bool checks_sequence = context.origin == AppendOrigin::kClient &&
                                 context.config.bug != PlantedBug::kSequencesIgnored;
    if (checks_sequence) {
        if (const BatchMetadata* original = find_original(batch, context)) return *original;
    }
    if (missing_verification(batch, context)) return sim::Failure(ErrorCode::kInvalidTxnState);
    if (checks_sequence && !is_next(*batch.base_sequence(), epoch, context)) {
        return sim::Failure(ErrorCode::kOutOfOrderSequenceNumber);
    }
    if (known && known->txn_first_offset && !batch.is_transactional()) {
        return sim::Failure(ErrorCode::kInvalidTxnState);
    }
    return std::nullopt;
}

}  // namespace assize::model::log
