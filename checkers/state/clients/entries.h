#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/state/clients/names.h"
#include "checkers/state/packed_vector.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers::state {

// A run may have millions of the entries below, so the entries hold only numbers. A string is
// stored as its number in Names, or kNoNumber. An event is stored as its id, or kNoEvent.
//
// Entries that exist once per record are kept in a PackedVector, which returns copies. These
// entries have no padding, and their address cannot be taken.

inline constexpr sim::EventId kNoEvent{0};
inline constexpr std::int64_t kNoOffset = -1;

/// Identifies one call of send(). `producer` is the index of the producer, and `number` is the
/// index of the call among that producer's sends.
struct SendRef {
    std::uint32_t producer = kNoNumber;
    std::uint32_t number = kNoNumber;

    bool known() const { return producer != kNoNumber; }
    auto operator<=>(const SendRef&) const = default;
};

/// A record that an application passed to its producer.
struct Send {
    sim::EventId invoked = kNoEvent;
    sim::EventId ended = kNoEvent;
    std::int64_t offset = kNoOffset;  // The offset that was reported to the application.
    /// The partition that the application requested, or that the producer chose or reported.
    std::uint32_t partition = kNoNumber;
    std::uint32_t topic = kNoNumber;
    std::uint32_t key = kNoNumber;
    std::uint32_t error = kNoNumber;  // Kafka's name of the error.
    /// The batch that carried the record. After a split, this is the newest batch.
    std::uint32_t batch = kNoNumber;
    std::uint32_t index_in_batch = 0;
    std::uint32_t incarnation = 0;  // The incarnation of the producer's process.
    /// If the application sent this record again after a failure, the number of the original send.
    std::uint32_t repeats = kNoNumber;
    /// An index into Transactions, or kNoNumber if the send is not transactional.
    std::uint32_t transaction = kNoNumber;
    bool has_ended = false;
    /// The result that the application received. Valid only if `has_ended` is true.
    model::SendOutcome reported = model::SendOutcome::kInfo;
    std::int8_t acks = 0;
    bool partition_asked = false;

    void operator&() const = delete;
    bool invoked_at_all() const { return invoked != kNoEvent; }
    bool ok() const { return reported == model::SendOutcome::kOk; }
    bool failed() const { return reported == model::SendOutcome::kFail; }
};

/// A range [begin, end) of one producer's sends that are adjacent in a batch.
struct SendRun {
    std::uint32_t begin;
    std::uint32_t end;
};

/// A batch that a producer sent, in one attempt or more.
struct SentBatch {
    std::uint32_t producer;
    /// The partition's number in Names. If the topic was recreated, this is the number from the
    /// first topic with that name. See Names::first_of().
    std::uint32_t partition;
    std::uint32_t crc;
    std::uint32_t records;
    /// The batch's sends are `run_count` ranges in Sends::runs_, starting at the index `first_run`.
    /// Valid only if the sends are known.
    std::uint32_t first_run = 0;
    std::uint32_t run_count = 0;
    std::uint32_t attempts = 0;
    std::uint32_t appends = 0;              // The number of times that a leader wrote this batch.
    std::uint32_t last_append = kNoNumber;  // The index in Sends of the batch's latest append.
    std::uint32_t alike = kNoNumber;        // An older batch with the same partition and checksum.
    std::uint32_t retry_error = kNoNumber;  // The error of the first attempt that was retried.
    std::int32_t broker = -1;               // The broker that the first attempt was sent to.
    std::int32_t last_broker = -1;          // The broker that the last attempt was sent to.
    std::int64_t base_offset = kNoOffset;
    /// The producer id, epoch and base sequence of the last attempt. They are -1 without
    /// idempotence.
    std::int64_t producer_id = -1;
    std::int64_t producer_epoch = -1;
    std::int64_t base_sequence = -1;
    sim::EventId first_sent = kNoEvent;
    sim::EventId last_sent = kNoEvent;
    sim::EventId retried = kNoEvent;       // The first retry.
    sim::EventId last_failure = kNoEvent;  // The end of the last attempt that has failed.
    sim::EventId ended = kNoEvent;  // The event that acknowledged, failed or split the batch.
    std::optional<sim::Instant> in_flight_since = std::nullopt;
    /// If the batch failed, how long its last request had been waiting for a response.
    sim::Duration waited = sim::Duration::zero();
    sim::Instant first_sent_at = sim::Instant::origin();
    std::int64_t max_timestamp_ms = -1;
    std::uint32_t bytes = 0;
};

/// An attempt that failed with OUT_OF_ORDER_SEQUENCE_NUMBER and was retried.
struct OutOfOrder {
    std::uint32_t batch;  // The index of the SentBatch.
    std::int32_t broker;
    sim::EventId event;
};

/// The role of a batch in a transaction.
enum class TransactionPart : std::uint8_t { kNone, kRecords, kCommitMarker, kAbortMarker };

/// The outcome of a record's transaction, according to the markers in the record's log.
enum class TransactionFate : std::uint8_t {
    kNone,  // The record is in no transaction.
    kOpen,  // No marker follows the record.
    kCommitted,
    kAborted,
};
std::string_view to_string(TransactionFate fate);

/// A batch that a leader wrote to its log.
struct WrittenBatch {
    std::int64_t base;
    std::uint32_t count;
    std::int32_t leader_epoch;
    std::uint32_t crc;
    std::uint32_t partition;
    std::uint32_t sent = kNoNumber;  // The SentBatch, or kNoNumber if it is unknown.
    std::int32_t broker;
    sim::EventId written = kNoEvent;
    /// The event in which a leader's high watermark passed the batch.
    sim::EventId committed = kNoEvent;
    /// The last event in which a replica removed the batch by truncation.
    sim::EventId cut = kNoEvent;
    bool control = false;
    bool by_client = false;
    bool survives = false;  // True if the batch is in the last leader's log at the end of the run.
    TransactionPart part = TransactionPart::kNone;
    std::int16_t producer_epoch = -1;
    /// The marker that ends the batch's transaction. Set only if the batch survives.
    std::uint32_t closed_by = kNoNumber;
    std::int64_t producer_id = -1;
    std::int64_t base_sequence = -1;

    std::int64_t end() const { return base + count; }
    bool is_marker() const {
        return part == TransactionPart::kCommitMarker || part == TransactionPart::kAbortMarker;
    }
    /// Returns true if both batches have the same partition and producer id. Such batches share one
    /// series of sequence numbers.
    bool shares_sequence_with(const WrittenBatch& other) const {
        return partition == other.partition && producer_id == other.producer_id;
    }
};

/// A record that a reader received.
struct Delivery {
    std::int64_t offset;
    sim::EventId event;
    SendRef send;  // Unknown if no producer sent this value.

    void operator&() const = delete;
};

/// A record that the application of a consumer group has processed.
struct Processing {
    std::int64_t offset;
    sim::EventId event;
    /// The send that produced the record. Unknown if no producer sent the record's value.
    SendRef send;

    void operator&() const = delete;
};

/// An output record that a pipeline application computed from an input record.
struct Transformation {
    std::int64_t offset;  // The offset of the input record.
    sim::EventId event;
    SendRef input;  // Unknown if no producer sent the input value.
    /// The number of the send that carries the output. The same process made this send.
    std::uint32_t output;
    std::uint32_t count;  // The number of inputs that the output claims to include.
    std::uint64_t fold;   // The hash of these inputs, as stated in the output. See Fold.
};

/// The reason why a read span ended.
enum class ReadSpanEnd : std::uint8_t {
    kNone,      // The span has not ended.
    kAssigned,  // The partition was assigned to the reader again.
    kRevoked,   // The consumer gave the partition back to its group.
    kLost,      // The group took the partition away before the consumer noticed.
    kStopped,   // The process shut down normally.
    kDied,      // The process crashed, or its host lost power.
};

/// The records that one reader received from one partition during one assignment of that partition.
/// For a consumer in a group, the span ends when the partition is revoked.
struct ReadSpan {
    std::uint32_t reader;
    std::uint32_t partition;
    std::uint32_t incarnation;
    sim::EventId assigned = kNoEvent;
    /// The start offset, or kNoOffset if auto.offset.reset determines the start.
    std::int64_t from = kNoOffset;
    PackedVector<Delivery> deliveries = {};

    // The next six fields are used only for a consumer in a group.
    std::uint32_t group = kNoNumber;
    std::int32_t generation = -1;
    /// The processed records, including records that were processed after the span ended.
    PackedVector<Processing> processed = {};
    /// Like `processed`, but for a pipeline application.
    std::vector<Transformation> transformed = {};
    std::uint32_t before = kNoNumber;  // The reader's previous span of this partition.
    /// The index of the delivery that is expected to be processed next.
    std::size_t processed_next = 0;

    /// A change of the reader's position. It happened just before the delivery number `index`.
    struct Turn {
        std::size_t index;
        sim::EventId event;
        std::int64_t position;
        model::PositionReason reason;
        sim::Instant at = sim::Instant::origin();
        /// True if the consumer had a position before. That position can be from an earlier span,
        /// because a consumer keeps its position when the topic is deleted and created again.
        bool had_position = false;
    };
    std::vector<Turn> turns = {};
    sim::EventId over = kNoEvent;
    sim::Instant over_at = sim::Instant::never();
    ReadSpanEnd end = ReadSpanEnd::kNone;

    // The next four fields are set only if the span contains a final read, which is the read of
    // all records at the end of the run. That read covered the offsets [final_from, final_end).
    sim::EventId final_read = kNoEvent;
    std::int64_t final_from = 0;
    std::int64_t final_end = 0;
    sim::Instant final_at = sim::Instant::origin();

    bool is_final() const { return final_read != kNoEvent; }
    bool concerns_group() const { return group != kNoNumber; }
    /// Returns the event that first delivered a record above `offset`, or kNoEvent.
    sim::EventId first_delivery_above(std::int64_t offset) const {
        for (const Delivery& delivery : deliveries) {
            if (delivery.offset > offset) return delivery.event;
        }
        return kNoEvent;
    }
};

/// A request to commit the offset of one partition. The sender is a consumer or a transactional
/// producer.
struct CommitRequest {
    std::uint32_t reader;
    std::uint32_t incarnation;
    std::int64_t number;  // Identifies the commit within the incarnation of the process.
    std::int64_t offset;
    std::int32_t generation = -1;  // The generation that the consumer knew, or -1 in a transaction.
    sim::EventId began;
    sim::Instant began_at = sim::Instant::origin();
    sim::EventId ended = kNoEvent;
    std::optional<model::CommitOutcome> outcome = std::nullopt;
    std::uint32_t error = kNoNumber;
    /// An index into Transactions, or kNoNumber if the request is not transactional.
    std::uint32_t transaction = kNoNumber;
    /// The outcome of the transaction at the group coordinator. It is kNone if the request is not
    /// transactional or did not reach the coordinator.
    TransactionFate fate = TransactionFate::kNone;

    bool ok() const { return outcome == model::CommitOutcome::kOk; }
    bool rejected() const { return outcome == model::CommitOutcome::kFail; }
};

/// An offset that a coordinator wrote to __consumer_offsets.
struct CommittedOffset {
    std::int64_t offset;
    std::int32_t generation;  // -1 if the offset was committed from outside the group.
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    sim::EventId written;
    sim::EventId acknowledged = kNoEvent;  // The event in which the consumer received the response.
    sim::EventId removed = kNoEvent;       // The event in which the offset expired or was deleted.
    model::OffsetRemoval removal = model::OffsetRemoval::kExpired;
    /// The event in which a later coordinator loaded a log from which this commit was missing.
    sim::EventId truncated = kNoEvent;

    /// Returns true if the record was truncated before `event` and was never acknowledged.
    bool is_void_at(sim::EventId event) const {
        return acknowledged == kNoEvent && truncated != kNoEvent && truncated < event;
    }
};

/// A record that a reader should never have received.
struct Phantom {
    enum class Kind : std::uint8_t {
        kNeverSent,       // No producer had sent this value at the time of the delivery.
        kOtherKey,        // The record was sent with another key.
        kOtherPartition,  // The record was sent to another partition.
    };
    Kind kind;
    std::uint32_t reader;
    std::uint32_t partition;
    std::int64_t offset;
    sim::EventId event;
    SendRef send;  // The send with this value, if it exists.
    std::string value;
    std::optional<std::string> key;
};

}  // namespace assize::checkers::state
