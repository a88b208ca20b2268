#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "model/wire/record.h"
#include "sim/enum_names.h"
#include "sim/result.h"

namespace assize::model::client {

/// A record to write.
struct ProducerRecord {
    std::string topic;
    std::optional<std::int32_t> partition = std::nullopt;  // None: the partitioner chooses.
    std::optional<wire::Bytes> key = std::nullopt;
    std::optional<wire::Bytes> value = std::nullopt;
    std::vector<wire::RecordHeader> headers = {};
    std::optional<std::int64_t> timestamp_ms = std::nullopt;  // None: the host's wall clock.
    /// Number that the application gives the record. Only used in facts, to identify it.
    std::optional<std::int64_t> number = std::nullopt;
};

/// Returns the bytes of a key or value, if any.
std::optional<std::span<const std::byte>> span_of(const std::optional<wire::Bytes>& bytes);
/// Returns the maximum size of a batch with only this record.
std::size_t lone_batch_bound(const ProducerRecord& record);

/// Position of a written record.
struct RecordMetadata {
    TopicPartition partition;
    std::optional<Offset> offset;  // None: unknown, as with acks=0.
    std::int64_t timestamp_ms;     // That of the broker for LogAppendTime, else the record's.
};

/// Whether a failed record may be in a log nevertheless, now or later.
enum class Fate : std::uint8_t { kNotWritten, kMaybeWritten };
ENUM_NAMES(Fate);

/// Error of a record that was not acknowledged. Kafka's TimeoutException corresponds to
/// REQUEST_TIMED_OUT, and RecordTooLargeException to MESSAGE_TOO_LARGE.
struct SendError {
    wire::ErrorCode code;
    Fate fate;

    bool operator==(const SendError&) const = default;
};

/// Returns whether an attempt that failed with `error` may have written the batch. True for errors
/// that no broker sends, such as a lost connection.
/// Source: docs/internals/rules.md#what-an-error-says-about-a-record.
Fate write_status_after(wire::ErrorCode error);

using SendResult = sim::Result<RecordMetadata, SendError>;
/// Called once for each record, in the order of the partition. It must not wait.
using SendCallback = std::function<void(const SendResult&)>;

}  // namespace assize::model::client
