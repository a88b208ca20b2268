#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "model/wire/record_batch_view.h"
#include "model/wire/zigzag.h"
#include "sim/result.h"

namespace assize::model::wire {

/// Reads the records of one batch in order. Records of an uncompressed batch are read in place,
/// without allocation; a compressed batch is decompressed once into the reader, and the views refer
/// to that. Checks every length and number, and that no bytes follow the last record. As in Kafka,
/// record offsets are not checked: they can decrease, or lie outside the batch.
class RecordReader {
public:
    /// Fails: kBadPacking; kTooLarge if the decompressed records exceed `limit`.
    static sim::Result<RecordReader, BatchError> open(const RecordBatchView& batch,
                                                      std::size_t limit = kUnpackedSizeMax);

    /// Returns the next record; none at the end and after an error: see error().
    std::optional<RecordView> next();
    /// Goes back to the first record.
    void rewind();

    /// Returns kBadCount or kBadRecord, or nothing if all records read so far are valid.
    std::optional<BatchError> error() const { return error_; }

    /// Returns all records in encoded form, one after another.
    std::span<const std::byte> unpacked() const { return unpacked_; }
    /// Returns the memory with the decompressed records; unpacked() and all views are then valid as
    /// long as that.
    std::vector<std::byte> take_storage() { return std::move(storage_); }

private:
    RecordReader(const RecordBatchView& batch, std::vector<std::byte> storage,
                 std::span<const std::byte> unpacked);

    std::optional<RecordView> fail(BatchError error);
    static bool take_headers(ZigzagReader& in, RecordHeadersView& headers);
    std::int64_t timestamp_of(std::int64_t delta) const;

    std::vector<std::byte> storage_;  // Decompressed records; empty for an uncompressed batch.
    std::span<const std::byte> unpacked_;
    ZigzagReader in_;
    std::int64_t base_offset_;
    std::int64_t base_timestamp_ms_;
    std::optional<std::int64_t> append_time_ms_;  // LogAppendTime: timestamp of all records.
    std::int32_t record_count_;
    std::int32_t records_left_;
    std::optional<BatchError> error_;
};

/// Calls `visit(const RecordView&)` for each record and validates it.
/// Fails: like RecordReader; `visit` was then called for the records before the invalid one.
template <class Visit>
[[nodiscard]] sim::Result<void, BatchError> for_each_record(const RecordBatchView& batch,
                                                            Visit&& visit) {
    auto reader = TRY(RecordReader::open(batch));
    while (const auto record = reader.next()) visit(*record);
    if (reader.error()) return sim::Failure(*reader.error());
    return {};
}

}  // namespace assize::model::wire
