#include "model/wire/retained_batch.h"

#include "model/wire/big_endian.h"
#include "model/wire/record_batch_builder.h"
#include "model/wire/record_batch_layout.h"

namespace assize::model::wire {

std::vector<std::byte> retained_batch(const RecordBatchView& batch,
                                      std::span<const RecordView> records,
                                      std::optional<std::int64_t> delete_horizon_ms) {
    const bool append_time = batch.timestamp_type() == TimestampType::kLogAppendTime;
    RecordBatchBuilder builder(
        {.base_offset = batch.base_offset(),
         .compression = batch.compression(),
         .leader_epoch = batch.leader_epoch(),
         .producer = batch.producer(),
         .transactional = batch.is_transactional(),
         .control = batch.is_control(),
         .log_append_time_ms = append_time ? std::optional(batch.max_timestamp_ms()) : std::nullopt,
         .delete_horizon_ms = delete_horizon_ms,
         .expected_bytes = batch.size_bytes()});
    for (const RecordView& record : records) builder.append(record);
    std::vector<std::byte> bytes = builder.build();
    set_last_offset(bytes, batch.last_offset());
    return bytes;
}

std::vector<std::byte> emptied_batch(const RecordBatchView& batch) {
    constexpr unsigned kKeptBits =
        layout::kLogAppendTimeBit | layout::kTransactionalBit | layout::kControlBit;
    constexpr std::int64_t kNoTimestamp = -1;
    const auto header = batch.bytes().first(layout::kHeaderSize);
    std::vector<std::byte> bytes(header.begin(), header.end());
    const auto put = [&](std::size_t at, auto value) {
        store_big_endian(bytes.data() + at, value);
    };
    const unsigned attributes = load_big_endian<std::uint16_t>(bytes.data() + layout::kAttributes);
    put(layout::kBatchLength, static_cast<std::int32_t>(layout::kHeaderSize - layout::kLengthEnd));
    put(layout::kAttributes, static_cast<std::uint16_t>(attributes & kKeptBits));
    put(layout::kBaseTimestamp, kNoTimestamp);
    put(layout::kRecordCount, std::int32_t{0});
    set_last_offset(bytes, batch.last_offset());  // Also updates the checksum.
    return bytes;
}

}  // namespace assize::model::wire
