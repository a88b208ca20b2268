#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

// Questions about what a log knew of an idempotent producer, for the causes of duplicates,
// reorderings and false acknowledgements. Source: KIP-98, KIP-360.

/// Two batches of an idempotent producer with the same record, in the order of their appends.
struct RepeatedBatch {
    const Duplicate& duplicate;
    const state::WrittenBatch& first;
    const state::WrittenBatch& again;

    bool has_new_epoch() const {
        return first.producer_id != again.producer_id ||
               first.producer_epoch != again.producer_epoch;
    }
};
std::optional<RepeatedBatch> repeated_batch_of(const state::Ledger& ledger,
                                               const Duplicate& duplicate);
std::vector<RepeatedBatch> repeated_batches(Observation& seen);
/// Returns those that a log cannot recognise, since it knows duplicates only within one epoch.
std::vector<RepeatedBatch> batches_in_new_epoch(Observation& seen);
/// Adds the duplicate of one of these. `why` made the producer bump its epoch.
void add_epoch_bump(Observation& seen, const RepeatedBatch& repeated, const Cause& why);

/// Returns the attempts of that producer and partition that were out of order before the second
/// append, since the batch was first sent: a paused leader may write the first copy late.
std::vector<state::OutOfOrder> refusals_of(const state::Ledger& ledger,
                                           const RepeatedBatch& repeated);
/// Returns the batches with the same partition and producer id.
std::vector<state::WrittenBatch> batches_like(const state::Ledger& ledger,
                                              const state::WrittenBatch& like);
/// Returns those that were written, but not acknowledged before the event.
std::vector<state::WrittenBatch> unanswered_like(const state::Ledger& ledger,
                                                 const state::WrittenBatch& like,
                                                 sim::EventId before);
/// Returns true if two producers have used the id.
bool is_id_shared(const state::Ledger& ledger, std::int64_t producer_id);

/// The reason why a log had no state of a producer, so that it took any sequence number.
enum class NoState : std::uint8_t {
    kFirstBatch,  // It had never had a batch of the producer.
    kDeleted,     // Its batches were deleted.
    kTruncated,   // Compaction had kept only the last one, and that was truncated.
};
/// Adds the batches that overtook earlier ones in such a log. The log refuses the earlier ones for
/// good, and the producer sends all again in a new epoch. Source: Kafka,
/// ProducerAppendInfo.checkSequence.
void add_overtaking(Observation& seen, NoState reason, const std::string& text);

/// A send that was acknowledged as the duplicate of another batch with the same numbers.
struct FalseAcknowledgement {
    state::SendRef send;
    state::SendRef original;  // A send of the other batch; unknown if the log has none there.
    bool is_of_other_producer;
};
/// Returns the acknowledged sends that no leader wrote at the reported offset.
std::vector<FalseAcknowledgement> false_acknowledgements(const Observation& seen);
void add_false_acknowledgement(Observation& seen, state::SendRef send, const Cause& cause);

}  // namespace assize::checkers
