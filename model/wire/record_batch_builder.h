#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/types.h"
#include "model/wire/compression.h"
#include "model/wire/record.h"
#include "model/wire/record_batch_view.h"

namespace assize::model::wire {

/// Fields of a batch's header, and the expected size.
struct BatchOptions {
    Offset base_offset{0};
    Compression compression = Compression::kNone;
    std::optional<std::int32_t> compression_level = {};  // None: the codec's default.
    std::optional<LeaderEpoch> leader_epoch = {};
    std::optional<ProducerStamp> producer = {};
    bool transactional = false;
    bool control = false;
    /// Time of the broker. If set, the timestamp type is LogAppendTime, with this maximum
    /// timestamp.
    std::optional<std::int64_t> log_append_time_ms = {};
    /// Time from which compaction may delete the tombstones, or the marker, in the batch.
    std::optional<std::int64_t> delete_horizon_ms = {};
    /// Number of bytes to reserve for records. Should be high: growing the buffer of a large batch
    /// costs more than writing the records.
    std::size_t expected_bytes = 0;
};

/// Writes one record batch, directly into the buffer that build() returns.
class RecordBatchBuilder {
public:
    using OptionalBytes = std::optional<std::span<const std::byte>>;

    explicit RecordBatchBuilder(const BatchOptions& options);

    /// Appends a record at the next offset. Copies its bytes.
    void append(std::int64_t timestamp_ms, OptionalBytes key, OptionalBytes value,
                std::span<const RecordHeader> headers = {});

    /// Appends a record of another batch and keeps its offset.
    /// Requires: `record.offset` is not below next_offset().
    void append(const RecordView& record);

    std::int32_t record_count() const { return record_count_; }
    bool empty() const { return record_count_ == 0; }
    /// Returns the offset of the next record.
    Offset next_offset() const;
    /// Returns the size of the batch without compression.
    std::size_t estimated_size() const { return size_; }
    /// Returns the maximum size of such a record in a batch.
    static std::size_t record_size_bound(OptionalBytes key, OptionalBytes value,
                                         std::span<const RecordHeader> headers = {});

    /// Sets the producer. Producers know its id and epoch only when they send the batch.
    void set_producer(const ProducerStamp& producer) { options_.producer = producer; }

    /// Returns the batch, compressed and with its checksum. The builder must not be used
    /// afterwards.
    /// Requires: at least one record.
    std::vector<std::byte> build();

private:
    /// Position of a record relative to its batch.
    struct Place {
        std::int64_t timestamp_delta;
        std::int64_t offset_delta;
    };

    Place place(std::int64_t timestamp_ms, std::int64_t offset_delta);
    std::byte* begin_record(const Place& at, std::size_t content_size);
    void end_record(const std::byte* end, const Place& at);
    void write_header();

    BatchOptions options_;
    std::vector<std::byte> buffer_;  // Larger than size_, to have space to write into.
    std::size_t size_;
    std::int32_t record_count_ = 0;
    std::int64_t last_delta_ = -1;  // Offset of the last record, relative to base_offset.
    std::int64_t base_timestamp_ms_ = -1;
    std::int64_t max_timestamp_ms_ = -1;
};

// Functions that change a finished batch in place. All require that `batch` is exactly one batch,
// which first_batch() accepts.

/// Sets a field that the checksum does not cover.
void set_base_offset(std::span<std::byte> batch, Offset offset);

/// Sets a field that the checksum does not cover.
void set_leader_epoch(std::span<std::byte> batch, LeaderEpoch epoch);

/// Sets the timestamp type and the maximum, and updates the checksum if they change. With
/// kLogAppendTime, `max_timestamp_ms` becomes the timestamp of every record.
void set_max_timestamp(std::span<std::byte> batch, TimestampType type,
                       std::int64_t max_timestamp_ms);

/// Sets the producer and updates the checksum. Called when a producer has to resend a batch in a
/// new epoch.
void set_producer(std::span<std::byte> batch, const ProducerStamp& producer);

/// Sets the last offset and updates the checksum: a batch that lost its last records to compaction
/// keeps their offsets. Requires: `last_offset` is not below that of its last record.
void set_last_offset(std::span<std::byte> batch, Offset last_offset);

}  // namespace assize::model::wire
