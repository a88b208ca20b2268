#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "model/wire/record_batch_view.h"
#include "scenarios/serve/recorder/record_names.h"

namespace assize::scenarios::serve {

/// Assigns a send number to each record of one real producer. A retried record gets the same number
/// as its first attempt, even if the producer has moved the record to another batch.
///
/// If the producer has a producer id, a retry is recognized by its producer epoch, sequence number
/// and content. That does not work without a producer id, or after the epoch has changed. A record
/// then counts as a retry if it has the same content and timestamp as a record whose attempt
/// failed. If in doubt, we treat a record as new. This can hide a duplicate, but it cannot hide a
/// loss.
///
/// Sarama gives a record a new timestamp for each attempt. For a producer without a producer id,
/// equal content is therefore enough, until a retry has shown that the producer keeps timestamps.
class SendNumbers {
public:
    /// Requires: `fingerprints` outlives this object.
    explicit SendNumbers(const Fingerprints& fingerprints) : fingerprints_(fingerprints) {}

    /// Returns the numbers of the `count` records of a batch.
    SendRuns of(const ObservedBatch& batch, std::size_t count,
                const std::optional<model::wire::ProducerStamp>& stamp);
    /// Called when an attempt to send a non-transactional batch has failed, so a retry may follow.
    void expect_again(const ObservedBatch& batch);
    /// Forgets the latest sequence numbers of each partition, so that the producer can reuse them.
    /// The method works backwards from the highest sequence number, and stops at the first send for
    /// which `is_given_up` returns false.
    void free_sequences(const std::function<bool(std::int64_t)>& is_given_up);

private:
    /// A range of consecutive sequence numbers, each of which is called a slot. The send numbers of
    /// the slots are also consecutive, and so are their fingerprint indexes.
    struct Slots {
        std::int64_t count;
        std::int64_t number;  // The send number of the first record in this range.
        /// The index in Fingerprints of the first record in this range. The value is std::nullopt
        /// if the records have not been seen yet.
        std::optional<std::uint64_t> record;

        /// Returns this range without its first `skipped` sequence numbers.
        Slots after(std::int64_t skipped) const;
    };
    using Stream = std::pair<model::TopicPartition, model::ProducerEpoch>;
    using Sequences = std::map<std::int64_t, Slots>;  // Keyed by the first sequence number.
    /// The failed sends. Maps the fingerprint and the number of a send to the epoch of its last
    /// attempt.
    using Failed =
        std::map<std::pair<Fingerprint, std::int64_t>, std::optional<model::ProducerEpoch>>;

    /// Looks for a failed send with the same record, among the sends with numbers greater than
    /// `after`. Returns the number of that send, or a new number if there is no such send.
    std::int64_t by_content(Failed& failed, std::optional<model::ProducerEpoch> epoch,
                            std::uint64_t record, std::int64_t after);
    std::int64_t by_sequence(Failed& failed, Sequences& known, model::ProducerEpoch epoch,
                             std::int64_t sequence, std::uint64_t record);
    /// Returns the sequence number that follows the last known sequence number.
    static std::int64_t end_of(const Sequences& known);
    /// Splits the range that contains `sequence`, if any, so that a range starts at `sequence`.
    /// Returns the first range that starts at or after `sequence`.
    static Sequences::iterator split_at(Sequences& known, std::int64_t sequence);
    /// Inserts `slots` before `next`, and merges them with the preceding range if possible.
    static void insert(Sequences& known, Sequences::iterator next, std::int64_t sequence,
                       Slots slots);

    const Fingerprints& fingerprints_;
    std::map<Stream, Sequences> sequences_;
    std::map<model::TopicPartition, Failed> failed_;
    /// The pairs of partition and producer epoch that were used since the last free_sequences().
    std::set<Stream> used_;
    std::int64_t next_ = 0;
    bool keeps_timestamps_ = false;
    /// How many send numbers may still be reserved for gaps in the sequence numbers. This budget
    /// grows with the number of records.
    std::int64_t reservable_ = 1'000;
};

}  // namespace assize::scenarios::serve
