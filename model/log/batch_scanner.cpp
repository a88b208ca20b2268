#include "model/log/batch_scanner.h"

#include <algorithm>
#include <span>

#include "model/wire/record_batch_layout.h"

namespace assize::model::log {
namespace layout = wire::layout;

DiskResult<std::optional<wire::RecordBatchView>> BatchScanner::next(sim::Fiber& fiber) {
    position_ = next_;
    constexpr auto kHeader = static_cast<std::int64_t>(layout::kHeaderSize);
    if (end_ - next_ < kHeader) return std::nullopt;
    TRY(fill(fiber, kHeader));
    if (buffered() < kHeader) return std::nullopt;

    const std::byte* header = buffer_.data() + (next_ - buffer_at_);
    const std::int64_t size = wire::load_big_endian<std::int32_t>(header + layout::kBatchLength) +
                              static_cast<std::int64_t>(layout::kLengthEnd);
    if (size < kHeader || size > end_ - next_) return std::nullopt;
    TRY(fill(fiber, size));
    if (buffered() < size) return std::nullopt;

    const auto batch = wire::first_batch(std::span<const std::byte>(buffer_).subspan(
        static_cast<std::size_t>(next_ - buffer_at_), static_cast<std::size_t>(size)));
    if (!batch) return std::nullopt;
    next_ += size;
    return *batch;
}

std::int64_t BatchScanner::buffered() const {
    return buffer_at_ + static_cast<std::int64_t>(buffer_.size()) - next_;
}

/// Fills the buffer with at least that many bytes from next_ on, if the file has them.
DiskResult<void> BatchScanner::fill(sim::Fiber& fiber, std::int64_t at_least) {
    if (buffered() >= at_least) return {};
    const std::int64_t bytes =
        std::min(std::max(at_least, static_cast<std::int64_t>(chunk_)), end_ - next_);
    buffer_.resize(static_cast<std::size_t>(bytes));
    buffer_at_ = next_;
    const auto read = TRY(file_.pread(fiber, next_, buffer_));
    buffer_.resize(read);
    return {};
}

}  // namespace assize::model::log
