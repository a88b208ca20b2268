#include "model/log/cleaner/cleanable.h"

#include <algorithm>
#include <limits>

namespace assize::model::log {
namespace {

using Segments = std::vector<CleaningStats::Segment>;

/// Returns the segment that contains the offset, or the first one if none does.
Segments::const_iterator segment_at(const Segments& segments, Offset offset) {
    const auto above =
        std::ranges::upper_bound(segments, offset, {}, &CleaningStats::Segment::base);
    return above == segments.begin() ? above : std::prev(above);
}

/// Returns the first dirty offset. A checkpoint outside the log is invalid: the log was truncated,
/// or its first records were deleted.
Offset first_dirty_of(const CleaningStats& log) {
    const Offset clean_end = log.clean_end.value_or(log.log_start);
    const bool is_inside = clean_end >= log.log_start && clean_end <= log.log_end;
    return is_inside ? clean_end : log.log_start;
}

/// Returns the first segment that cannot be cleaned: it is active, has records above the last
/// stable offset, or a record younger than min.compaction.lag.ms.
Segments::const_iterator first_uncleanable(const CleaningStats& log, Offset first_dirty,
                                           const LogConfig& config, std::int64_t now_ms) {
    const auto active = std::prev(log.segments.end());
    const auto unstable = std::min(segment_at(log.segments, log.last_stable_offset), active);
    const std::int64_t lag_ms = config.min_compaction_lag / sim::Duration::milliseconds(1);
    // After a restart, the high watermark and the last stable offset may be below the cleaned part.
    const auto dirty = std::min(segment_at(log.segments, first_dirty), unstable);
    if (lag_ms <= 0) return unstable;
    return std::find_if(dirty, unstable, [&](const auto& each) {
        return each.largest_timestamp_ms > now_ms - lag_ms;
    });
}

std::int64_t bytes_of(Segments::const_iterator begin, Segments::const_iterator end) {
    std::int64_t bytes = 0;
    for (auto each = begin; each < end; ++each) bytes += each->bytes;
    return bytes;
}

}  // namespace

std::int64_t Cleanable::dirty_per_million() const {
    const std::int64_t total = clean_bytes + dirty_bytes;
    return total == 0 ? 0 : dirty_bytes * 1'000'000 / total;
}

bool Cleanable::is_due(const LogConfig& config) const {
    if (dirty_bytes == 0) return false;
    return is_overdue || dirty_per_million() > config.min_cleanable_dirty_per_million;
}

Cleanable find_cleanable(const CleaningStats& log, const LogConfig& config, std::int64_t now_ms) {
    const Offset first_dirty = first_dirty_of(log);
    const auto dirty = segment_at(log.segments, first_dirty);
    const auto end = first_uncleanable(log, first_dirty, config, now_ms);
    const auto clean_end =
        std::ranges::lower_bound(log.segments, first_dirty, {}, &CleaningStats::Segment::base);
    Cleanable found{.first_dirty = first_dirty,
                    .end = end->base,
                    .clean_bytes = bytes_of(log.segments.begin(), clean_end)};
    if (first_dirty < end->base) found.dirty_bytes = bytes_of(dirty, end);
    if (config.max_compaction_lag == sim::Duration::max()) return found;
    const std::int64_t oldest_ms =
        now_ms - config.max_compaction_lag / sim::Duration::milliseconds(1);
    found.is_overdue = std::any_of(dirty, std::prev(log.segments.end()), [&](const auto& each) {
        return each.first_timestamp_ms.value_or(0) > 0 && *each.first_timestamp_ms < oldest_ms;
    });
    return found;
}

std::vector<std::size_t> group_segments(std::span<const SegmentExtent> segments,
                                        const LogConfig& config) {
    std::vector<std::size_t> groups;
    SegmentExtent group{Offset(0), Offset(0), 0, 0, 0};
    for (const SegmentExtent& next : segments) {
        const bool fits =
            !groups.empty() && group.bytes + next.bytes <= config.segment_bytes &&
            group.offset_index_bytes + next.offset_index_bytes <= config.segment_index_bytes &&
            group.time_index_bytes + next.time_index_bytes <= config.segment_index_bytes &&
            (next.end - group.base).value() <= std::numeric_limits<std::int32_t>::max();
        if (!fits) {
            groups.push_back(1);
            group = next;
            continue;
        }
        ++groups.back();
        group.bytes += next.bytes;
        group.offset_index_bytes += next.offset_index_bytes;
        group.time_index_bytes += next.time_index_bytes;
    }
    return groups;
}

}  // namespace assize::model::log
