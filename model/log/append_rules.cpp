#include "model/log/append_rules.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

#include "model/wire/batch_range.h"
#include "model/wire/record_batch_layout.h"

namespace assize::model::log {

namespace {

using wire::ErrorCode;
using wire::RecordBatchView;
using Verdict = sim::Result<void, ErrorCode>;

BatchSummary summary_of(const RecordBatchView& batch, std::size_t at) {
    return {.base_offset = batch.base_offset(),
            .last_offset = batch.last_offset(),
            .max_timestamp_ms = batch.max_timestamp_ms(),
            .at = at,
            .size = batch.size_bytes()};
}

Verdict check_raft_batch(const RecordBatchView& batch, Offset expected,
                         const StampingRules& rules) {
    if (batch.base_offset() != expected) return sim::Failure(ErrorCode::kOffsetOutOfRange);
    if (batch.leader_epoch() != rules.epoch) return sim::Failure(ErrorCode::kInvalidRecord);
    return {};
}

using wire::Compression;
using ValidationResult = sim::Result<void, AppendError>;

ValidationResult reject(ErrorCode code) {
    return sim::Failure(AppendError(code));
}

std::int64_t limit_ms(sim::Duration limit) {
    if (limit == sim::Duration::max()) return std::numeric_limits<std::int64_t>::max();
    return limit / sim::Duration::milliseconds(1);
}

/// The rules that each record of a client's batch has to meet.
class RecordRules {
public:
    RecordRules(const RecordBatchView& batch, const StampingRules& rules)
        : now_ms_(rules.now_ms),
          before_max_ms_(limit_ms(rules.config.message_timestamp_before_max)),
          after_max_ms_(limit_ms(rules.config.message_timestamp_after_max)),
          wants_keys_(rules.config.cleanup_compact),
          create_time_(rules.config.message_timestamp_type == TimestampPolicy::kCreateTime),
          claims_append_time_(batch.timestamp_type() == wire::TimestampType::kLogAppendTime) {}

    static constexpr std::string_view kNoKey = "a compacted topic takes no record without a key";
    static constexpr std::string_view kBadTime = "the timestamp is out of range";
    static constexpr std::string_view kNotAppended = "a producer cannot set a log append time";

    /// Returns the reason to refuse a record, or nothing if it is valid.
    std::optional<std::string_view> rejection(const wire::RecordView& record) const {
        if (wants_keys_ && !record.key) return kNoKey;
        if (create_time_ && record.timestamp_ms != kNoTimestamp) {
            if (!is_near(record.timestamp_ms)) return kBadTime;
        } else if (claims_append_time_) {
            return kNotAppended;
        }
        return std::nullopt;
    }

private:
    static constexpr std::int64_t kNoTimestamp = -1;

    bool is_near(std::int64_t timestamp_ms) const {
        // Overflow wraps around, as in Java.
        const auto age = static_cast<std::int64_t>(static_cast<std::uint64_t>(now_ms_) -
                                                   static_cast<std::uint64_t>(timestamp_ms));
        const auto lead = static_cast<std::int64_t>(-static_cast<std::uint64_t>(age));
        return age <= before_max_ms_ && lead <= after_max_ms_;
    }

    std::int64_t now_ms_;
    std::int64_t before_max_ms_;
    std::int64_t after_max_ms_;
    bool wants_keys_;
    bool create_time_;
    bool claims_append_time_;
};

struct CheckedRecords {
    std::int64_t max_timestamp_ms = -1;
    bool offsets_ascend_by_one = true;
};

sim::Result<CheckedRecords, AppendError> check_records(wire::RecordReader& reader,
                                                       const RecordRules& rules) {
    CheckedRecords checked;
    std::vector<InvalidRecord> invalid;
    ErrorCode error = ErrorCode::kInvalidRecord;
    std::int32_t index = 0;
    while (const auto record = reader.next()) {
        if (const auto why = rules.rejection(*record)) {
            invalid.push_back({index, *why});
            if (*why != RecordRules::kNoKey) error = ErrorCode::kInvalidTimestamp;
        }
        if (record->offset != Offset(index)) checked.offsets_ascend_by_one = false;
        checked.max_timestamp_ms = std::max(checked.max_timestamp_ms, record->timestamp_ms);
        ++index;
    }
    if (reader.error()) return sim::Failure(AppendError(ErrorCode::kInvalidRecord));
    if (!invalid.empty()) return sim::Failure(AppendError(error, std::move(invalid)));
    return checked;
}

ErrorCode rejection_to_unpack(wire::BatchError error) {
    switch (error) {
        case wire::BatchError::kBadPacking: return ErrorCode::kUnknownServerError;
        case wire::BatchError::kTooLarge: return ErrorCode::kMessageTooLarge;
        default: return ErrorCode::kInvalidRecord;
    }
}

/// Reads the header of the only batch again, after its bytes have changed. Keeps the checksum that
/// the client sent.
void refresh(IncomingBatches& batches, std::span<const std::byte> records) {
    const std::uint32_t sent_crc = batches.checksums.front();
    batches.clear();
    batches.add(wire::unchecked_batch(records));
    batches.checksums.front() = sent_crc;
}

/// Replaces the batch by one with the same records, compressed with the codec of the topic.
ValidationResult recompress(std::vector<std::byte>& records, wire::RecordReader& reader,
                            const StampingRules& rules, IncomingBatches& batches) {
    constexpr std::int64_t kTimestampMin = -1;          // Kafka's builder fails below.
    constexpr std::size_t kRoomForLongerDeltas = 1024;  // An estimate.
    const RecordBatchView& batch = batches.views.front();
    const bool append_time = rules.config.message_timestamp_type == TimestampPolicy::kLogAppendTime;
    wire::RecordBatchBuilder builder(
        {.base_offset = rules.next_offset,
         .compression = *rules.config.compression,
         .leader_epoch = rules.epoch,
         .producer = batch.producer(),
         .transactional = batch.is_transactional(),
         .log_append_time_ms = append_time ? std::optional(rules.now_ms) : std::nullopt,
         .expected_bytes = reader.unpacked().size() + kRoomForLongerDeltas});
    reader.rewind();
    while (auto record = reader.next()) {
        if (record->timestamp_ms < kTimestampMin) {
            return reject(ErrorCode::kUnknownServerError);
        }
        record->offset = builder.next_offset();
        builder.append(*record);
    }
    records = builder.build();
    if (static_cast<std::int64_t>(records.size()) > rules.config.max_message_bytes) {
        return reject(ErrorCode::kMessageTooLarge);
    }
    refresh(batches, records);
    return {};
}

/// Returns true if the header is that of a client's batch: not of a control batch, with as many
/// records as offsets, and with a sequence number if it has a producer id.
bool is_consistent(const RecordBatchView& batch) {
    const auto producer = batch.producer();
    return batch.record_count() > 0 && batch.last_offset_delta() == batch.record_count() - 1 &&
           !batch.is_control() && (!producer || producer->base_sequence);
}

}  // namespace

void IncomingBatches::clear() {
    views.clear();
    summaries.clear();
    checksums.clear();
    bytes = 0;
}

void IncomingBatches::add(const RecordBatchView& batch) {
    views.push_back(batch);
    summaries.push_back(summary_of(batch, bytes));
    checksums.push_back(batch.crc());
    bytes += batch.size_bytes();
}

std::int64_t IncomingBatches::max_timestamp_ms() const {
    std::int64_t largest = -1;
    for (const BatchSummary& batch : summaries) {
        largest = std::max(largest, batch.max_timestamp_ms);
    }
    return largest;
}

Verdict split_batches(std::span<const std::byte> records, PartialTail tail, IncomingBatches& into) {
    into.clear();
    while (into.bytes < records.size()) {
        const auto batch = wire::first_batch(records.subspan(into.bytes));
        if (!batch) {
            if (batch.error() == wire::BatchError::kPartial && tail == PartialTail::kDrop) break;
            const bool old = batch.error() == wire::BatchError::kBadMagic;
            return sim::Failure(old ? ErrorCode::kInvalidRecord : ErrorCode::kCorruptMessage);
        }
        const bool sound = batch->base_offset() >= Offset(0) && batch->last_offset_delta() >= 0 &&
                           batch->last_offset() >= batch->base_offset() &&
                           batch->last_offset() != Offset(std::numeric_limits<std::int64_t>::max());
        if (!sound || !wire::check_crc(*batch)) return sim::Failure(ErrorCode::kCorruptMessage);
        into.add(*batch);
    }
    return {};
}

void stamp(std::span<std::byte> batch, const StampingRules& rules, Offset offset,
           std::int64_t max_timestamp_ms) {
    wire::set_base_offset(batch, offset);
    wire::set_leader_epoch(batch, rules.epoch);
    if (rules.config.message_timestamp_type == TimestampPolicy::kLogAppendTime) {
        wire::set_max_timestamp(batch, wire::TimestampType::kLogAppendTime, rules.now_ms);
    } else {
        wire::set_max_timestamp(batch, wire::TimestampType::kCreateTime, max_timestamp_ms);
    }
}

Verdict check_and_stamp(std::span<std::byte> records, const StampingRules& rules,
                        IncomingBatches& batches) {
    Offset offset = rules.next_offset;
    for (std::size_t i = 0; i < batches.views.size(); ++i) {
        const RecordBatchView& batch = batches.views[i];
        const std::int64_t batch_bytes = static_cast<std::int64_t>(batch.size_bytes());
        if (batch_bytes > rules.config.max_message_bytes) {
            return sim::Failure(ErrorCode::kMessageTooLarge);
        }
        const auto bytes = records.subspan(batches.summaries[i].at, batches.summaries[i].size);
        if (rules.origin == AppendOrigin::kRaftLeader) {
            TRY(check_raft_batch(batch, offset, rules));
        } else {
            stamp(bytes, rules, offset, batch.max_timestamp_ms());
        }
        batches.summaries[i] = summary_of(batch, batches.summaries[i].at);
        offset = batch.next_offset();
    }
    return {};
}

Verdict check_order(const IncomingBatches& batches, Offset next_offset) {
    for (const BatchSummary& batch : batches.summaries) {
        if (batch.base_offset < next_offset) return sim::Failure(ErrorCode::kOffsetOutOfRange);
        next_offset = next(batch.last_offset);
    }
    return {};
}

ValidationResult take_client_batch(std::vector<std::byte>& records, const LogConfig& config,
                                   IncomingBatches& into) {
    into.clear();
    const auto entry = wire::first_entry(records);
    if (!entry) return reject(ErrorCode::kCorruptMessage);
    if (!*entry || (*entry)->magic != wire::layout::kMagic2) {
        return reject(ErrorCode::kInvalidRecord);
    }
    const std::size_t size = (*entry)->bytes.size();
    if (size < wire::layout::kHeaderSize) return reject(ErrorCode::kCorruptMessage);
    const auto another = wire::first_entry(std::span(records).subspan(size));
    if (!another) return reject(ErrorCode::kCorruptMessage);
    if (*another) return reject(ErrorCode::kInvalidRecord);
    records.resize(size);

    const RecordBatchView batch = wire::unchecked_batch(records);
    if (batch.base_offset() != Offset(0)) return reject(ErrorCode::kInvalidRecord);
    if (static_cast<std::int64_t>(size) > config.max_message_bytes) {
        return reject(ErrorCode::kMessageTooLarge);
    }
    if (!wire::check_crc(batch)) return reject(ErrorCode::kCorruptMessage);
    if (batch.compression() > Compression::kZstd) return reject(ErrorCode::kUnknownServerError);
    if (!is_consistent(batch)) return reject(ErrorCode::kInvalidRecord);
    into.add(batch);
    return {};
}

ValidationResult check_and_stamp_client_batch(std::vector<std::byte>& records,
                                              const StampingRules& rules,
                                              IncomingBatches& batches) {
    const RecordBatchView& batch = batches.views.front();
    auto reader = wire::RecordReader::open(batch);
    if (!reader) return reject(rejection_to_unpack(reader.error()));
    const auto checked = TRY(check_records(*reader, RecordRules(batch, rules)));

    const Compression codec = batch.compression();
    if (rules.config.compression.value_or(codec) != codec) {
        return recompress(records, *reader, rules, batches);
    }
    // Kafka tries to build such a batch again, and fails, since it has skipped keys and values.
    if (codec != Compression::kNone && !checked.offsets_ascend_by_one) {
        return reject(ErrorCode::kUnknownServerError);
    }
    stamp(records, rules, rules.next_offset, checked.max_timestamp_ms);
    refresh(batches, records);
    return {};
}

}  // namespace assize::model::log
