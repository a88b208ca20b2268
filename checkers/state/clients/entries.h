#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/state/clients/names.h"
#include "checkers/state/packed_vector.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers::state {

// The entries of the ledger hold numbers only, since a run may have millions of them. A text is its
// number in Names, or kNoNumber; an event is its id, or kNoEvent. Those that exist for each record
// are kept in a PackedVector, which returns copies. They have no padding, and no address to keep.

inline constexpr sim::EventId kNoEvent{0};
inline constexpr std::int64_t kNoOffset = -1;

/// Refers to a send by the number of its producer and its number among that producer's sends.
struct SendRef {
    std::uint32_t producer = kNoNumber;
    std::uint32_t number = kNoNumber;

    bool known() const { return producer != kNoNumber; }
    auto operator<=>(const SendRef&) const = default;
};

/// A record that a user gave to its producer.
struct Send {
    sim::EventId invoked = kNoEvent;
    sim::EventId ended = kNoEvent;
    std::int64_t offset = kNoOffset;      // As reported to the application.
    std::uint32_t partition = kNoNumber;  // Requested, chosen, or reported.
    std::uint32_t topic = kNoNumber;
    std::uint32_t key = kNoNumber;
    std::uint32_t error = kNoNumber;  // Kafka's name of the error.
    std::uint32_t batch = kNoNumber;  // The last one, if a batch was split.
    std::uint32_t index_in_batch = 0;
    std::uint32_t incarnation = 0;  // The incarnation of the producer's process.
    /// The first send of this record, if the application sent it again after a failure.
    std::uint32_t repeats = kNoNumber;
    std::uint32_t transaction = kNoNumber;  // In Transactions; none: it is in no transaction.
    bool has_ended = false;
    model::SendOutcome told = model::SendOutcome::kInfo;  // If it has ended.
    std::int8_t acks = 0;
    bool partition_asked = false;

    void operator&() const = delete;
    bool invoked_at_all() const { return invoked != kNoEvent; }
    bool ok() const { return told == model::SendOutcome::kOk; }
    bool failed() const { return told == model::SendOutcome::kFail; }
};

/// Sends of one producer [begin, end) that follow each other in a batch.
struct SendRun {
    std::uint32_t begin;
    std::uint32_t end;
};

/// A batch that a producer sent, in one attempt or more.
struct SentBatch {
    std::uint32_t producer;
    std::uint32_t partition;  // The first number of its name: Names::first_of().
    std::uint32_t crc;
    std::uint32_t records;
    std::uint32_t first_run = 0;  // In Sends: the runs of sends in the batch, if known.
    std::uint32_t run_count = 0;
    std::uint32_t attempts = 0;
    std::uint32_t appends = 0;              // The number of times that a leader wrote it.
    std::uint32_t last_append = kNoNumber;  // In Sends.
    std::uint32_t alike = kNoNumber;        // An older batch of the same partition and checksum.
    std::uint32_t retry_error = kNoNumber;  // The error of the first attempt that was retried.
    std::int32_t broker = -1;               // The receiver of the first attempt.
    std::int32_t last_broker = -1;          // The receiver of the last one.
    std::int64_t base_offset = kNoOffset;
    std::int64_t producer_id = -1;  // These three as in the last attempt; -1 without idempotence.
    std::int64_t producer_epoch = -1;
    std::int64_t base_sequence = -1;
    sim::EventId first_sent = kNoEvent;
    sim::EventId last_sent = kNoEvent;
    sim::EventId retried = kNoEvent;  // The first time.
    sim::EventId ended = kNoEvent;    // Acknowledged, failed or split.
    std::optional<sim::Instant> in_flight_since = std::nullopt;
    /// The time for which its last request had no answer, if it has failed.
    sim::Duration waited = sim::Duration::zero();
};

/// An attempt that failed with OUT_OF_ORDER_SEQUENCE_NUMBER, and was repeated.
struct OutOfOrder {
    std::uint32_t batch;  // The SentBatch.
    std::int32_t broker;
    sim::EventId event;
};

/// The part that a batch has in a transaction.
enum class TransactionPart : std::uint8_t { kNone, kRecords, kCommitMarker, kAbortMarker };

/// The outcome of the transaction that a record is in, by the markers in the log of the record.
enum class TransactionFate : std::uint8_t {
    kNone,  // The record is in no transaction.
    kOpen,  // There is no marker behind it.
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
    sim::EventId committed = kNoEvent;  // A leader's high watermark passed it.
    sim::EventId cut = kNoEvent;        // The last time that a replica dropped it.
    bool control = false;
    bool by_client = false;
    bool survives = false;  // In the log of the last leader, at the end.
    TransactionPart part = TransactionPart::kNone;
    std::int16_t producer_epoch = -1;
    std::uint32_t closed_by = kNoNumber;  // The marker of its transaction, if it survives.
    std::int64_t producer_id = -1;
    std::int64_t base_sequence = -1;

    std::int64_t end() const { return base + count; }
    bool is_marker() const {
        return part == TransactionPart::kCommitMarker || part == TransactionPart::kAbortMarker;
    }
    /// Returns true if both have the same partition and producer id, and so the same sequence.
    bool shares_sequence_with(const WrittenBatch& other) const {
        return partition == other.partition && producer_id == other.producer_id;
    }
};

/// A record that a reader was given.
struct Delivery {
    std::int64_t offset;
    sim::EventId event;
    SendRef send;  // None: nobody sent such a value.

    void operator&() const = delete;
};

/// A record that the application of a consumer group has processed.
struct Processing {
    std::int64_t offset;
    sim::EventId event;
    SendRef send;  // None: nobody sent such a value.

    void operator&() const = delete;
};

/// A record that the application of a pipeline made out of one that it had read.
struct Transformation {
    std::int64_t offset;  // Of the input.
    sim::EventId event;
    SendRef input;         // None: nobody sent such a value.
    std::uint32_t output;  // The number of the send of the same process that has the result.
    std::uint32_t count;   // As the result says: of the inputs folded into it ...
    std::uint64_t fold;    // ... and their fold.
};

/// The reason why a read span is over.
enum class ReadSpanEnd : std::uint8_t {
    kNone,      // It is not.
    kAssigned,  // The reader was assigned the partition anew.
    kRevoked,   // The consumer gave the partition back to its group.
    kLost,      // The group had taken it away before the consumer knew.
    kStopped,   // The process ended in order.
    kDied,      // The process crashed, or its host lost power.
};

/// The records that one reader received from one partition, from one assignment to the next. For a
/// consumer in a group: from the assignment of the partition to its revocation.
struct ReadSpan {
    std::uint32_t reader;
    std::uint32_t partition;
    std::uint32_t incarnation;
    sim::EventId assigned = kNoEvent;
    std::int64_t from = kNoOffset;  // None: by auto.offset.reset.
    PackedVector<Delivery> deliveries = {};

    // The part of a consumer in a group.
    std::uint32_t group = kNoNumber;
    std::int32_t generation = -1;
    PackedVector<Processing> processed = {};       // Also after the read span was over.
    std::vector<Transformation> transformed = {};  // The same of a pipeline.
    std::uint32_t before = kNoNumber;              // The reader's last read span of this partition.
    std::size_t processed_next = 0;                // Index of the delivery that comes next.

    /// Its position was set anew, before the delivery of that index.
    struct Turn {
        std::size_t index;
        sim::EventId event;
        std::int64_t position;
        model::PositionReason reason;
        sim::Instant at = sim::Instant::origin();
    };
    std::vector<Turn> turns = {};
    sim::EventId over = kNoEvent;
    ReadSpanEnd end = ReadSpanEnd::kNone;

    // The final check has read all of [final_from, final_end).
    sim::EventId final_read = kNoEvent;
    std::int64_t final_from = 0;
    std::int64_t final_end = 0;

    bool is_final() const { return final_read != kNoEvent; }
    bool is_of_group() const { return group != kNoNumber; }
    /// Returns the event with which the reader passed an offset, or kNoEvent.
    sim::EventId first_delivery_above(std::int64_t offset) const {
        for (const Delivery& delivery : deliveries) {
            if (delivery.offset > offset) return delivery.event;
        }
        return kNoEvent;
    }
};

/// The request of a consumer, or of a producer in a transaction, to commit the offset of one
/// partition.
struct CommitRequest {
    std::uint32_t reader;
    std::uint32_t incarnation;
    std::int64_t number;  // Which of the commits in that incarnation.
    std::int64_t offset;
    std::int32_t generation = -1;  // That its consumer knew; -1 in a transaction.
    sim::EventId began;
    sim::Instant began_at = sim::Instant::origin();
    sim::EventId ended = kNoEvent;
    std::optional<model::CommitOutcome> outcome = std::nullopt;
    std::uint32_t error = kNoNumber;
    std::uint32_t transaction = kNoNumber;  // In Transactions; none: it is in no transaction.
    /// The outcome at the coordinator of the group, if it is in a transaction and arrived there.
    TransactionFate fate = TransactionFate::kNone;

    bool ok() const { return outcome == model::CommitOutcome::kOk; }
    bool refused() const { return outcome == model::CommitOutcome::kFail; }
};

/// An offset that a coordinator wrote to __consumer_offsets.
struct CommittedOffset {
    std::int64_t offset;
    std::int32_t generation;  // -1: it was committed from outside of the group.
    std::int32_t coordinator_epoch;
    std::int64_t written_at;
    sim::EventId written;
    sim::EventId acknowledged = kNoEvent;  // Its consumer got the response.
    sim::EventId removed = kNoEvent;       // It expired, or was deleted.
    model::OffsetRemoval removal = model::OffsetRemoval::kExpired;
    sim::EventId truncated = kNoEvent;  // A later coordinator loaded a log without it.

    /// Returns true if it was truncated before the event, and was promised to nobody.
    bool is_void_at(sim::EventId event) const {
        return acknowledged == kNoEvent && truncated != kNoEvent && truncated < event;
    }
};

/// A record that a reader should never have been given.
struct Phantom {
    enum class Kind : std::uint8_t {
        kNeverSent,       // Nobody had sent such a value, or not yet.
        kOtherKey,        // It was sent with another key.
        kOtherPartition,  // It was sent to another partition.
    };
    Kind kind;
    std::uint32_t reader;
    std::uint32_t partition;
    std::int64_t offset;
    sim::EventId event;
    SendRef send;  // When there is such a send.
    std::string value;
    std::optional<std::string> key;
};

}  // namespace assize::checkers::state
