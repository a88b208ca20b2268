#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "model/log/log_config.h"
#include "model/log/log_segment.h"
#include "model/log/log_types.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/record_batch.h"
#include "sim/result.h"

namespace assize::model::log {

/// The batches of one append. The object is reused for the next append.
struct IncomingBatches {
    std::vector<wire::RecordBatchView> views;
    std::vector<BatchSummary> summaries;        // One for each view.
    std::vector<std::uint32_t> checksums = {};  // As received, before stamping.
    std::size_t bytes = 0;                      // Of whole batches.

    void clear();
    void add(const wire::RecordBatchView& batch);
    Offset first_offset() const { return summaries.front().base_offset; }
    Offset last_offset() const { return summaries.back().last_offset; }
    std::int64_t max_timestamp_ms() const;
};

/// The treatment of a partial batch at the end.
enum class PartialTail : std::uint8_t { kRefuse, kDrop };

// The checks of the batches of an append, without any state.
// Source: Kafka, UnifiedLog.analyzeAndValidateRecords, LogValidator.

/// Splits the bytes into batches, and checks the structure and checksum of each.
/// Fails: kCorruptMessage; kInvalidRecord when it is of an older format.
sim::Result<void, wire::ErrorCode> split_batches(std::span<const std::byte> records,
                                                 PartialTail tail, IncomingBatches& into);

struct StampingRules {
    const LogConfig& config;
    AppendOrigin origin;
    Offset next_offset;
    LeaderEpoch epoch;
    std::int64_t now_ms;
};

/// Checks the batches that a coordinator or the raft leader appends, and stamps them in place
/// (`records` are the bytes that `batches` were taken from): offsets, epoch, timestamps.
/// Fails: kMessageTooLarge, kInvalidRecord, kOffsetOutOfRange; the bytes may have been changed
/// then.
/// Departs: a batch of the metadata log that is greater than a segment has one alone. Kafka refuses
/// to start with segments of that log that could not hold any batch.
sim::Result<void, wire::ErrorCode> check_and_stamp(std::span<std::byte> records,
                                                   const StampingRules& rules,
                                                   IncomingBatches& batches);

/// Writes the fields of a batch that the leader decides: base offset, leader epoch, and the maximal
/// timestamp, which is `max_timestamp_ms` or, with LogAppendTime, the time of the append.
void stamp(std::span<std::byte> batch, const StampingRules& rules, Offset offset,
           std::int64_t max_timestamp_ms);

/// Checks that offsets increase from `next_offset` on. Fails: kOffsetOutOfRange.
sim::Result<void, wire::ErrorCode> check_order(const IncomingBatches& batches, Offset next_offset);

// The checks that a leader applies to a client's batch, and its changes to that batch, without any
// state. Source: Kafka 4.4, UnifiedLog.analyzeAndValidateRecords, LogValidator.

/// Checks the header and the checksum of the only batch in `records`, and stores it in `into`.
/// Drops the bytes behind it, unless they are another batch.
/// Fails: kInvalidRecord, kMessageTooLarge, kCorruptMessage; kUnknownServerError for a codec that
/// does not exist.
sim::Result<void, AppendError> take_client_batch(std::vector<std::byte>& records,
                                                 const LogConfig& config, IncomingBatches& into);

/// Checks each record of that batch, and stamps the batch. Compresses it again if the topic's
/// `compression.type` is another codec.
/// Fails: kInvalidRecord, kInvalidTimestamp, kMessageTooLarge; kUnknownServerError if the batch
/// cannot be decompressed.
sim::Result<void, AppendError> check_and_stamp_client_batch(std::vector<std::byte>& records,
                                                            const StampingRules& rules,
                                                            IncomingBatches& batches);

}  // namespace assize::model::log
