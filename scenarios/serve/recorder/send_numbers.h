#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/wire/record_batch_view.h"
#include "scenarios/serve/recorder/record_names.h"

namespace assize::scenarios::serve {

/// Numbers the records in the batches of one real producer. A retry gets the number of its first
/// attempt, even if the producer has put it into another batch.
///
/// With a producer id, a retry has the same epoch, sequence and content. Without one, or in a
/// later epoch, it has the content and timestamp of a record whose attempt failed. In doubt a
/// record is new: this can hide a duplicate, but not a loss.
class SendNumbers {
public:
    std::vector<std::int64_t> of(const ObservedBatch& batch,
                                 const std::optional<model::wire::ProducerStamp>& stamp);
    /// Called when an attempt of a batch outside of transactions has failed.
    void expect_again(const ObservedBatch& batch);
    /// Frees the last sequences of each partition, as far as `is_given_up` holds for their sends.
    void free_sequences(const std::function<bool(std::int64_t)>& is_given_up);

private:
    struct Slot {
        std::int64_t number;
        std::optional<std::uint64_t> content = std::nullopt;  // None: not seen yet.
    };
    using Stream = std::pair<model::TopicPartition, model::ProducerEpoch>;
    using Sequences = std::map<std::int64_t, Slot>;
    /// The epoch of the last attempt of each send that failed, by its record and number.
    using Failed =
        std::map<std::pair<Fingerprint, std::int64_t>, std::optional<model::ProducerEpoch>>;

    /// Returns the number of a failed send above `after` with this record, or else a new one.
    std::int64_t by_content(const ObservedBatch& batch, std::optional<model::ProducerEpoch> epoch,
                            const Fingerprint& record, std::int64_t after);
    std::int64_t by_sequence(const ObservedBatch& batch, model::ProducerEpoch epoch,
                             std::int64_t sequence, const Fingerprint& record);

    std::map<Stream, Sequences> sequences_;
    std::map<model::TopicPartition, Failed> failed_;
    std::set<Stream> used_;  // Since the last free_sequences().
    std::int64_t next_ = 0;
    std::int64_t reservable_ = 1'000;  // Grows with the records, which bounds the memory.
};

}  // namespace assize::scenarios::serve
