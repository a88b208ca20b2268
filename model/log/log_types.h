#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "model/events/log.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/id.h"

namespace assize::model::log {

/// The source of the batches of an append, which decides how they are checked: those of a client
/// completely; a coordinator may append control batches; batches of replication and of the raft
/// leader have their offsets and epochs already.
using AppendOrigin = AppendedBy;

/// One verification that a transaction includes the partition:
/// docs/internals/rules.md#transactional-writes
using VerificationGuard = sim::Id<struct VerificationGuardTag, std::uint64_t>;

/// The terms of an append that begins or ends a transaction in the log.
struct TransactionContext {
    /// The guard that PartitionLog::start_verification() returned, if it returned one.
    std::optional<VerificationGuard> guard = std::nullopt;
    /// Decides about markers: from version 2 on, one has the epoch after that of its transaction.
    std::int8_t transaction_version = 0;
};

/// Called with the first offset when batches are in the log. The append may wait for the disk after
/// that, and fail. Must not block.
using OnWritten = std::function<void(Offset first)>;

/// Whether an append changed the log, or was answered out of memory.
enum class Appended : std::uint8_t {
    kNow,
    kEarlier,  // A duplicate of a batch of an idempotent producer: nothing was written.
};

struct AppendInfo {
    Offset first_offset;  // Of a duplicate: those of the original.
    Offset last_offset;   // One before first_offset when there was nothing to append.
    /// Set with LogAppendTime, and for duplicates.
    std::optional<std::int64_t> log_append_time_ms;
    Offset log_start_offset;
    Appended appended = Appended::kNow;
};

/// A record that made the leader refuse its batch.
struct InvalidRecord {
    std::int32_t index;  // Within the batch.
    std::string_view why;

    bool operator==(const InvalidRecord&) const = default;
};

/// The error of a refused append, with the invalid records if these are the reason.
struct AppendError {
    AppendError(wire::ErrorCode reason, std::vector<InvalidRecord> records = {})
        : code(reason), invalid_records(std::move(records)) {}

    operator wire::ErrorCode() const { return code; }

    wire::ErrorCode code;
    std::vector<InvalidRecord> invalid_records;
};
inline std::string_view to_string(const AppendError& error) {
    return wire::to_string(error.code);
}

/// The offset up to which a read returns records.
enum class FetchIsolation : std::uint8_t {
    kLogEnd,         // Followers.
    kHighWatermark,  // Consumers, read_uncommitted.
    kTxnCommitted,   // Consumers, read_committed: up to the last stable offset.
};

enum class MinOneMessage : bool { kNo, kYes };

struct ReadRequest {
    Offset from;
    std::int32_t max_bytes;
    FetchIsolation isolation;
    MinOneMessage min_one_message = MinOneMessage::kYes;
    /// Only with kHighWatermarkReadTwice: the high watermark is taken for the last stable offset.
    bool seems_stable = false;
};

struct AbortedTxn {
    ProducerId producer_id;
    Offset first_offset;

    bool operator==(const AbortedTxn&) const = default;
};

/// A place in the files of a log.
struct FilePosition {
    Offset segment{0};  // The base offset of the segment.
    std::int64_t byte = 0;

    bool operator==(const FilePosition&) const = default;
};

/// What a read found, with the log's offsets of the same moment.
struct FetchData {
    wire::Bytes records;  // Whole batches; the first may begin before the offset asked for.
    Offset log_start_offset;
    Offset log_end_offset;
    Offset high_watermark;
    Offset last_stable_offset;
    std::vector<AbortedTxn> aborted;  // With kTxnCommitted only.
    /// The bytes that count against the limits: those of `records`, and of a partial batch behind
    /// them, which Kafka sends, too.
    std::int64_t size_read = 0;
    FilePosition position = {};  // Where `records` begin.
};

/// Special timestamps of ListOffsets.
inline constexpr std::int64_t kLatestTimestamp = -1;  // The log end: the caller bounds it.
inline constexpr std::int64_t kEarliestTimestamp = -2;
inline constexpr std::int64_t kMaxTimestamp = -3;
inline constexpr std::int64_t kEarliestLocalTimestamp = -4;
// For tiered storage: a log that is all local has no such offset.
inline constexpr std::int64_t kLatestTieredTimestamp = -5;
inline constexpr std::int64_t kEarliestPendingUploadTimestamp = -6;

/// Where a timestamp is found.
struct TimestampedOffset {
    std::int64_t timestamp_ms;  // -1 for the earliest and the latest offset.
    Offset offset;
    std::optional<LeaderEpoch> epoch;

    bool operator==(const TimestampedOffset&) const = default;
};

}  // namespace assize::model::log
