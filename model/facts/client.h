#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "model/types.h"
#include "sim/enum_names.h"
#include "sim/fact.h"

namespace assize::model {

// Facts about clients and their view of the cluster. Subjects: the records (kind "records", name
// "topic-partition") if the client knows their offsets, and the sends of a producer's batch (kind
// "send", name of the producer, interval of the numbers that the application gives its records, in
// the order of the batch). Records without a number have no such subject.

struct ProducerBatchSent {
    static constexpr std::string_view kName = "producer_batch_sent";
    static constexpr std::string_view kMeaning = "a producer sent a batch to a leader";
    std::string_view partition;
    std::uint64_t batch;
    BrokerId broker;
    std::int32_t records;
    std::uint32_t crc;
    std::uint32_t attempt;
    std::int8_t acks;
    std::optional<std::int64_t> producer_id = std::nullopt;
    std::optional<std::int64_t> producer_epoch = std::nullopt;
    std::optional<std::int64_t> base_sequence = std::nullopt;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ProducerBatchSent::partition, "topic-partition");
        field("batch", &ProducerBatchSent::batch, "number of the batch, from 1 for each producer");
        field("broker", &ProducerBatchSent::broker, "broker that it was sent to");
        field("records", &ProducerBatchSent::records, "number of records");
        field("crc", &ProducerBatchSent::crc,
              "checksum of the batch; a log that changes it reports this one, too");
        field("attempt", &ProducerBatchSent::attempt, "number of the attempt, from 1");
        field("acks", &ProducerBatchSent::acks, "acks setting of the producer");
        field("producer_id", &ProducerBatchSent::producer_id,
              "producer id; none if not idempotent");
        field("producer_epoch", &ProducerBatchSent::producer_epoch, "producer epoch");
        field("base_sequence", &ProducerBatchSent::base_sequence,
              "sequence number of the first record");
    }
};

struct ProducerBatchAcknowledged {
    static constexpr std::string_view kName = "producer_batch_acknowledged";
    static constexpr std::string_view kMeaning = "a producer reported a batch as written";
    std::string_view partition;
    std::uint64_t batch;
    std::int32_t records;
    std::optional<Offset> base_offset;
    std::int8_t acks;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ProducerBatchAcknowledged::partition, "topic-partition");
        field("batch", &ProducerBatchAcknowledged::batch, "number of the batch");
        field("records", &ProducerBatchAcknowledged::records, "number of records");
        field("base_offset", &ProducerBatchAcknowledged::base_offset,
              "offset of the first record; none if unknown");
        field("acks", &ProducerBatchAcknowledged::acks, "acks setting of the producer");
    }
};

struct ProducerBatchRetried {
    static constexpr std::string_view kName = "producer_batch_retried";
    static constexpr std::string_view kMeaning =
        "an attempt to send a batch failed and will be repeated";
    std::string_view partition;
    std::uint64_t batch;
    std::string_view error;
    std::uint32_t attempt;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ProducerBatchRetried::partition, "topic-partition");
        field("batch", &ProducerBatchRetried::batch, "number of the batch");
        field("error", &ProducerBatchRetried::error, "Kafka's name of the error");
        field("attempt", &ProducerBatchRetried::attempt, "number of the failed attempt");
    }
};

struct ProducerBatchFailed {
    static constexpr std::string_view kName = "producer_batch_failed";
    static constexpr std::string_view kMeaning = "a producer reported a batch as failed";
    std::string_view partition;
    std::uint64_t batch;
    std::int32_t records;
    std::string_view error;
    bool maybe_written;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ProducerBatchFailed::partition, "topic-partition");
        field("batch", &ProducerBatchFailed::batch, "number of the batch");
        field("records", &ProducerBatchFailed::records, "number of records");
        field("error", &ProducerBatchFailed::error, "Kafka's name of the error");
        field("maybe_written", &ProducerBatchFailed::maybe_written,
              "true if the batch may be in the log nevertheless, now or later");
    }
};

struct ProducerBatchSplit {
    static constexpr std::string_view kName = "producer_batch_split";
    static constexpr std::string_view kMeaning =
        "a batch was too large for the broker and was split";
    std::string_view partition;
    std::uint64_t batch;
    std::int32_t records;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ProducerBatchSplit::partition, "topic-partition");
        field("batch", &ProducerBatchSplit::batch, "number of the batch");
        field("records", &ProducerBatchSplit::records, "number of records before the split");
    }
};

struct RecordsConsumed {
    static constexpr std::string_view kName = "records_consumed";
    static constexpr std::string_view kMeaning = "a consumer returned records to the application";
    std::string_view partition;
    std::int32_t records;
    Offset position_before;
    Offset position_after;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &RecordsConsumed::partition, "topic-partition");
        field("records", &RecordsConsumed::records, "number of records");
        field("position_before", &RecordsConsumed::position_before, "position before");
        field("position_after", &RecordsConsumed::position_after, "position after");
    }
};

/// Reason why the position of a consumer changed, except by consuming records.
enum class PositionReason : std::uint8_t {
    kSeek,        // The application called seek.
    kCommitted,   // The committed offset of its group.
    kReset,       // No position, or one out of range: set by auto.offset.reset.
    kTruncation,  // Records before it were truncated: set to the end of the common log (KIP-320).
};
ENUM_NAMES(PositionReason);

struct ConsumerPositionSet {
    static constexpr std::string_view kName = "consumer_position_set";
    static constexpr std::string_view kMeaning = "a consumer's position was set";
    std::string_view partition;
    std::optional<Offset> position_before;
    Offset position_after;
    PositionReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("partition", &ConsumerPositionSet::partition, "topic-partition");
        field("position_before", &ConsumerPositionSet::position_before, "old position, if any");
        field("position_after", &ConsumerPositionSet::position_after, "new position");
        field("reason", &ConsumerPositionSet::reason, "reason for the change");
    }
};

using ClientFacts =
    std::tuple<ProducerBatchSent, ProducerBatchAcknowledged, ProducerBatchRetried,
               ProducerBatchFailed, ProducerBatchSplit, RecordsConsumed, ConsumerPositionSet>;

}  // namespace assize::model
