#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "model/types.h"
#include "model/wire/big_endian.h"
#include "model/wire/compression.h"
#include "model/wire/error_code.h"
#include "model/wire/record.h"
#include "model/wire/record_batch_layout.h"
#include "sim/result.h"

namespace assize::model::wire {

/// Reason why bytes are not a valid record batch.
enum class BatchError : std::uint8_t {
    kPartial,        // Shorter than the header, or than its length field: possibly truncated.
    kBadLength,      // The length field is too small for a batch.
    kBadMagic,       // Not version 2 of the format.
    kBadCrc,         // The checksum does not match the bytes.
    kBadAttributes,  // Undefined compression codec.
    kBadCount,       // Negative, or different from the number of records.
    kBadRecord,      // Invalid length or number in a record.
    kBadControl,     // A control batch without a valid control record.
    kBadPacking,     // The codec cannot decompress the records.
    kTooLarge,       // The decompressed records exceed the reader's limit.
};

std::string_view to_string(BatchError error);

/// Clock of the timestamps in a batch: that of its producer, or that of the broker at the append.
enum class TimestampType : std::uint8_t { kCreateTime, kLogAppendTime };

/// Producer fields of a batch. A transaction marker has no sequence.
struct ProducerStamp {
    ProducerId id;
    ProducerEpoch epoch;
    std::optional<Sequence> base_sequence;

    bool operator==(const ProducerStamp&) const = default;
};

/// A view of one record batch (version 2), valid as long as its bytes. Created by first_batch(), so
/// its lengths are valid; its checksum and records may be invalid. Source: Kafka,
/// DefaultRecordBatch.
class RecordBatchView {
public:
    std::span<const std::byte> bytes() const { return bytes_; }
    std::size_t size_bytes() const { return bytes_.size(); }

    Offset base_offset() const { return Offset(base_offset_value()); }
    Offset last_offset() const { return Offset(plus(base_offset_value(), last_offset_delta())); }
    /// Returns the offset after the batch.
    Offset next_offset() const { return Offset(plus(base_offset_value(), delta_to_next())); }
    /// Returns last_offset() minus base_offset(). Compaction keeps it when it removes records.
    std::int32_t last_offset_delta() const { return load<std::int32_t>(layout::kLastOffsetDelta); }
    /// Returns the number of records; after compaction, less than the number of offsets.
    std::int32_t record_count() const { return load<std::int32_t>(layout::kRecordCount); }
    /// Returns the epoch of the leader that appended the batch; none before the append.
    std::optional<LeaderEpoch> leader_epoch() const {
        return id_at<LeaderEpoch>(layout::kLeaderEpoch);
    }

    std::uint32_t crc() const { return load<std::uint32_t>(layout::kCrc); }
    Compression compression() const { return static_cast<Compression>(attributes() & 0x07); }
    TimestampType timestamp_type() const {
        return has(layout::kLogAppendTimeBit) ? TimestampType::kLogAppendTime
                                              : TimestampType::kCreateTime;
    }
    bool is_transactional() const { return has(layout::kTransactionalBit); }
    bool is_control() const { return has(layout::kControlBit); }
    /// True if base_timestamp_ms() is the time from which compaction may delete the tombstones.
    bool has_delete_horizon() const { return has(layout::kDeleteHorizonBit); }

    std::int64_t base_timestamp_ms() const { return load<std::int64_t>(layout::kBaseTimestamp); }
    std::int64_t max_timestamp_ms() const { return load<std::int64_t>(layout::kMaxTimestamp); }

    /// Returns none if the producer is not idempotent.
    std::optional<ProducerStamp> producer() const;
    std::optional<ProducerId> producer_id() const { return id_at<ProducerId>(layout::kProducerId); }
    std::optional<ProducerEpoch> producer_epoch() const {
        return id_at<ProducerEpoch>(layout::kProducerEpoch);
    }
    std::optional<Sequence> base_sequence() const { return id_at<Sequence>(layout::kBaseSequence); }
    /// Returns the sequence of the last offset. After 2147483647 comes 0.
    std::optional<Sequence> last_sequence() const;

    /// Returns the records as stored: compressed, unless compression() is kNone.
    std::span<const std::byte> packed_records() const {
        return bytes_.subspan(layout::kHeaderSize);
    }

    /// Returns all records, as slices of one copy. RecordReader does not copy.
    /// Fails: like RecordReader.
    sim::Result<std::vector<Record>, BatchError> records() const;
    /// Like records(), but without a copy if uncompressed: the records are slices of `owner`.
    /// Requires: `owner` contains the batch.
    sim::Result<std::vector<Record>, BatchError> records_sharing(const Bytes& owner) const;

private:
    friend sim::Result<RecordBatchView, BatchError> first_batch(std::span<const std::byte> bytes);
    friend RecordBatchView unchecked_batch(std::span<const std::byte> bytes);
    explicit RecordBatchView(std::span<const std::byte> bytes) : bytes_(bytes) {}

    template <class T>
    T load(std::size_t at) const {
        return load_big_endian<T>(bytes_.data() + at);
    }
    /// Returns none for a negative number.
    template <class Id>
    std::optional<Id> id_at(std::size_t at) const {
        const auto number = load<decltype(Id(0).value())>(at);
        return number < 0 ? std::nullopt : std::optional(Id(number));
    }
    static std::int64_t plus(std::int64_t base, std::int64_t delta) {  // Wraps on overflow.
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(base) +
                                         static_cast<std::uint64_t>(delta));
    }
    std::int64_t base_offset_value() const { return load<std::int64_t>(layout::kBaseOffset); }
    std::int64_t delta_to_next() const { return std::int64_t{last_offset_delta()} + 1; }
    unsigned attributes() const { return load<std::uint16_t>(layout::kAttributes); }
    bool has(unsigned bit) const { return (attributes() & bit) != 0; }

    std::span<const std::byte> bytes_;
};

/// Returns a view of the first batch in `bytes`; more may follow it. Checks only its header.
/// Fails: kPartial, kBadLength, kBadMagic, kBadAttributes, kBadCount.
sim::Result<RecordBatchView, BatchError> first_batch(std::span<const std::byte> bytes);

/// Returns a view of the batch in `bytes` without any check: counts and codec may be invalid.
/// Requires: `bytes` has at least a header.
RecordBatchView unchecked_batch(std::span<const std::byte> bytes);

/// Returns true if the checksum is valid. It covers the attributes and everything after them, but
/// neither base offset nor leader epoch.
bool check_crc(const RecordBatchView& batch);

}  // namespace assize::model::wire
