#include "model/wire/batch_range.h"

#include "model/wire/big_endian.h"
#include "model/wire/record_batch_layout.h"

namespace assize::model::wire {

BatchRange::Iterator& BatchRange::Iterator::operator++() {
    rest_ = rest_.subspan(batch_->size_bytes());
    batch_ = next();
    return *this;
}

std::optional<RecordBatchView> BatchRange::Iterator::next() const {
    const auto batch = first_batch(rest_);
    if (!batch) return std::nullopt;
    return *batch;
}

std::size_t BatchRange::whole_bytes() const {
    std::size_t size = 0;
    for (const RecordBatchView& batch : *this) size += batch.size_bytes();
    return size;
}

sim::Result<std::optional<RecordSetEntry>, BatchError> first_entry(
    std::span<const std::byte> records) {
    constexpr std::int32_t kLengthMin = 14;  // Size of an empty message in format 0, the minimum.
    if (records.size() < layout::kLengthEnd) return std::nullopt;
    const auto length = load_big_endian<std::int32_t>(records.data() + layout::kBatchLength);
    if (length < kLengthMin) return sim::Failure(BatchError::kBadLength);
    if (records.size() <= layout::kMagic) return std::nullopt;
    const auto magic = load_big_endian<std::int8_t>(records.data() + layout::kMagic);
    if (magic < 0 || magic > layout::kMagic2) return sim::Failure(BatchError::kBadMagic);
    const std::size_t size = layout::kLengthEnd + static_cast<std::size_t>(length);
    if (records.size() < size) return std::nullopt;
    return RecordSetEntry{.bytes = records.first(size), .magic = magic};
}

}  // namespace assize::model::wire
