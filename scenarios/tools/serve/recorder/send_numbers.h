#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "model/wire/record_batch_view.h"
#include "scenarios/tools/serve/recorder/record_names.h"

namespace assize::scenarios::serve {

/// Numbers the records in the batches of one real producer. A retry gets the number of its first
/// attempt, even if the producer has put it into another batch.
///
/// With a producer id, a retry has the same epoch, sequence and content. Without one, or in a
/// later epoch, it has the content and timestamp of a record whose attempt failed. In doubt a
/// record is new: this can hide a duplicate, but not a loss.
class SendNumbers {
public:
    /// Requires: `fingerprints` outlives this object.
    explicit SendNumbers(const Fingerprints& fingerprints) : fingerprints_(fingerprints) {}

    /// Returns the numbers of the `count` records of a batch.
    SendRuns of(const ObservedBatch& batch, std::size_t count,
                const std::optional<model::wire::ProducerStamp>& stamp);
    /// Called when an attempt of a batch outside of transactions has failed.
    void expect_again(const ObservedBatch& batch);
    /// Frees the last sequences of each partition, as far as `is_given_up` holds for their sends.
    void free_sequences(const std::function<bool(std::int64_t)>& is_given_up);

private:
    /// Consecutive sequences with consecutive numbers and fingerprints.
    struct Slots {
        std::int64_t count;
        std::int64_t number;                  // Of the first.
        std::optional<std::uint64_t> record;  // Index of the first. None: not seen yet.

        /// Returns the slots without the first `skipped`.
        Slots after(std::int64_t skipped) const;
    };
    using Stream = std::pair<model::TopicPartition, model::ProducerEpoch>;
    using Sequences = std::map<std::int64_t, Slots>;  // By their first sequence.
    /// The epoch of the last attempt of each send that failed, by its record and number.
    using Failed =
        std::map<std::pair<Fingerprint, std::int64_t>, std::optional<model::ProducerEpoch>>;

    /// Returns the number of a failed send above `after` with this record, or else a new one.
    std::int64_t by_content(Failed& failed, std::optional<model::ProducerEpoch> epoch,
                            std::uint64_t record, std::int64_t after);
    std::int64_t by_sequence(Failed& failed, Sequences& known, model::ProducerEpoch epoch,
                             std::int64_t sequence, std::uint64_t record);
    /// Returns the sequence after the last.
    static std::int64_t end_of(const Sequences& known);
    /// Makes `sequence` the first of its slots, if it has any. Returns the first slots from there.
    static Sequences::iterator split_at(Sequences& known, std::int64_t sequence);
    /// Inserts slots before `next`, as a part of those before them if possible.
    static void insert(Sequences& known, Sequences::iterator next, std::int64_t sequence,
                       Slots slots);

    const Fingerprints& fingerprints_;
    std::map<Stream, Sequences> sequences_;
    std::map<model::TopicPartition, Failed> failed_;
    std::set<Stream> used_;  // Since the last free_sequences().
    std::int64_t next_ = 0;
    std::int64_t reservable_ = 1'000;  // Grows with the records.
};

}  // namespace assize::scenarios::serve
