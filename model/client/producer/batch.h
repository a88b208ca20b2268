#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/client/producer/record.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/record_batch_builder.h"
#include "model/wire/record_batch_view.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/time.h"
#include "sim/trace.h"

namespace assize::model::client {

/// Position of a written batch.
struct BatchPlace {
    std::optional<Offset> base_offset;
    std::optional<std::int64_t> log_append_time_ms;
};
using BatchResult = sim::Result<BatchPlace, SendError>;

/// Result of a batch, shared by the sender and by fibers that wait for its records.
/// Invariant: set once. The result of a split batch consists of the results of its parts.
class BatchOutcome {
public:
    explicit BatchOutcome(TopicPartition partition) : partition_(std::move(partition)) {}

    const TopicPartition& partition() const { return partition_; }
    /// Returns none until settled.
    const std::optional<BatchResult>& result() const { return result_; }

    /// Requires: neither settled nor split.
    void settle(const BatchResult& result);

    /// A part of a split batch: the records from `first` up to the next part are in another batch.
    struct Part {
        std::size_t first;
        std::shared_ptr<BatchOutcome> outcome;
    };
    /// Requires: neither settled nor split; parts are ordered, and the first begins at 0.
    void split_into(std::vector<Part> parts);
    bool was_split() const { return !parts_.empty(); }
    const std::vector<Part>& parts() const { return parts_; }
    /// Returns the part that contains a record. Requires: was_split().
    const Part& part_of(std::size_t record) const;

    /// Notified when it is settled or split.
    sim::Condition& changed() { return changed_; }

private:
    TopicPartition partition_;
    std::optional<BatchResult> result_;
    std::vector<Part> parts_;
    sim::Condition changed_;
};

/// Handle of a record that a producer has accepted.
class SentRecord {
public:
    SentRecord(std::shared_ptr<BatchOutcome> outcome, std::size_t index, std::int64_t timestamp_ms)
        : outcome_(std::move(outcome)), index_(index), timestamp_ms_(timestamp_ms) {}

    /// Waits for the result. Returns REQUEST_TIMED_OUT with kMaybeWritten if the deadline passes
    /// first, or if the fiber is being unwound: the producer continues to send the record.
    SendResult get(sim::Fiber& fiber, sim::Deadline deadline = sim::Deadline::never()) const;

    /// Returns the result of one record of a settled batch.
    static SendResult result_of(const BatchOutcome& outcome, std::size_t index,
                                std::int64_t timestamp_ms);

private:
    std::shared_ptr<BatchOutcome> outcome_;
    std::size_t index_;  // In the batch.
    std::int64_t timestamp_ms_;
};

/// Returns the sequence number `count` after another one. The one after 2147483647 is 0.
constexpr Sequence sequence_after(Sequence sequence, std::size_t count) {
    constexpr std::int64_t kSequences = std::int64_t{1} << 31;
    const auto sum = std::int64_t{sequence.value()} + static_cast<std::int64_t>(count);
    return Sequence(static_cast<std::int32_t>(sum % kSequences));
}

/// Consecutive records of a batch, with the numbers [begin, end) that the application gave them.
struct NumberedRecords {
    std::size_t first;  // Within the batch.
    std::int64_t begin;
    std::int64_t end;
};

/// Parameters of a new batch.
struct ProducerBatchOptions {
    std::uint64_t number;         // Of the producer's batches, from 1.
    std::size_t size_limit;       // Of the batch before compression, in bytes.
    std::size_t memory_reserved;  // Of buffer.memory.
    sim::MonotonicInstant created_at;
    wire::Compression compression;
    bool transactional = false;
};

/// Records for one partition that are sent together, and the state of sending them.
/// Units: sizes are bytes before compression.
/// Source: Kafka, ProducerBatch. Departs: the size of compressed batches is not based on an
/// estimated compression ratio.
class ProducerBatch {
public:
    using MakeBatch = std::function<std::unique_ptr<ProducerBatch>(std::size_t size_limit)>;

    ProducerBatch(TopicPartition partition, const ProducerBatchOptions& options);

    std::uint64_t number() const { return options_.number; }
    const TopicPartition& partition() const { return outcome_->partition(); }
    /// Returns the name of its partition in facts.
    const std::string& name() const { return name_; }
    const std::shared_ptr<BatchOutcome>& outcome() const { return outcome_; }
    const ProducerBatchOptions& options() const { return options_; }
    std::size_t record_count() const { return record_count_; }
    /// Returns the numbers of the records, in order. Records without a number are omitted.
    const std::vector<NumberedRecords>& numbered() const { return numbered_; }
    /// Returns the checksum in the batch header. Requires: closed().
    std::uint32_t checksum() const;
    /// Requires: closed().
    std::int64_t max_timestamp_ms() const;

    /// Adds a record if there is space, or if it is the first.
    std::optional<SentRecord> try_append(const ProducerRecord& record, std::int64_t timestamp_ms,
                                         SendCallback& callback);
    /// Returns true if no further record can be added.
    bool is_full() const { return closed() || size() >= options_.size_limit; }
    std::size_t size() const { return closed() ? bytes_->size() : builder_.estimated_size(); }

    /// Returns the encoded batch. After that no record can be added.
    const wire::Bytes& close();
    bool closed() const { return bytes_.has_value(); }

    /// Returns the producer id, epoch and sequence number of the batch. None before it was first
    /// sent, and if the producer is not idempotent.
    const std::optional<wire::ProducerStamp>& stamp() const { return stamp_; }
    /// Requires, for both: the stamp has a sequence number.
    void set_stamp(const wire::ProducerStamp& stamp);
    /// Replaces the stamp of a batch for its next attempts.
    void renumber(const wire::ProducerStamp& stamp);
    /// Returns true if the stamp was replaced since close() encoded the batch for its last attempt.
    /// Source: ProducerBatch.sequenceHasBeenReset.
    bool was_renumbered() const { return was_renumbered_; }

    // --- Attempts to send it.

    /// Returns how often it was sent.
    std::uint32_t attempts() const { return attempts_; }
    /// Returns when it can be sent to the leader of `epoch`: when the backoff after its last
    /// attempt is over, or at once if that attempt went to an older leader (KIP-951).
    sim::MonotonicInstant retry_at(const std::optional<LeaderEpoch>& epoch) const {
        const bool leader_changed = epoch && leader_epoch_ && *leader_epoch_ < *epoch;
        return leader_changed ? sim::MonotonicInstant::origin() : retry_at_;
    }
    /// Called when it is removed from its queue. `epoch` is that of the leader it is sent to.
    void on_drained(const std::optional<LeaderEpoch>& epoch) { leader_epoch_ = epoch; }
    /// Returns the topic id in the last request, or none if the request had the topic's name.
    const std::optional<Uuid>& topic_id() const { return topic_id_; }
    /// Called when it is sent. From then on it may have been written, until take_back() or
    /// back_off().
    void begin_attempt(const std::optional<Uuid>& topic_id);
    /// Called when it could not be sent. The attempt does not count.
    void take_back(sim::MonotonicInstant retry_at);
    /// Called when the attempt failed with `error`, and the batch will be sent again.
    void back_off(wire::ErrorCode error, sim::MonotonicInstant retry_at);
    /// Returns the error of the records if the last attempt failed with `error`.
    SendError verdict(wire::ErrorCode error) const;
    /// Returns the error of the records if delivery.timeout.ms has passed.
    SendError expiry_verdict() const;

    /// Returns true if an attempt has failed and the batch will be sent again.
    bool in_retry() const { return in_retry_; }

    // --- Completion.

    bool settled() const { return outcome_->result() || outcome_->was_split(); }
    /// Reports the result to all waiting fibers, and calls the callbacks in order. Requires: not
    /// settled.
    void settle(const BatchResult& result);
    /// Returns its records in smaller batches, in order, created by `make(size limit)`. Their
    /// results become the result of this batch. Requires: more than one record; not settled.
    std::vector<std::unique_ptr<ProducerBatch>> split(const MakeBatch& make);

private:
    struct Callback {
        std::size_t index;
        std::int64_t timestamp_ms;
        SendCallback call;
    };

    void note_number(std::int64_t number);
    std::optional<std::int64_t> number_of(std::size_t index) const;
    std::size_t split_limit() const;
    SendCallback take_callback(std::size_t index);

    ProducerBatchOptions options_;
    std::string name_;
    std::shared_ptr<BatchOutcome> outcome_;
    wire::RecordBatchBuilder builder_;
    std::optional<wire::Bytes> bytes_;  // Set when closed.
    std::size_t record_count_ = 0;
    std::size_t record_size_max_ = 0;
    std::vector<Callback> callbacks_;
    std::vector<NumberedRecords> numbered_;
    std::optional<wire::ProducerStamp> stamp_;
    bool was_renumbered_ = false;

    std::uint32_t attempts_ = 0;
    bool under_way_ = false;
    bool in_retry_ = false;
    bool maybe_written_ = false;  // By an earlier attempt.
    sim::MonotonicInstant retry_at_ = sim::MonotonicInstant::origin();
    std::optional<LeaderEpoch> leader_epoch_;  // Of the last leader that it was sent to.
    std::optional<Uuid> topic_id_;
};

/// Returns the subjects of events about a batch: its records that the application has numbered.
std::vector<sim::Subject> subjects_of(const ProducerBatch& batch, sim::Fiber& fiber);

}  // namespace assize::model::client
