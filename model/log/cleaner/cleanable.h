#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "model/log/log_config.h"
#include "model/types.h"

namespace assize::model::log {

/// The state of a compacted log that determines whether it is cleaned.
struct CleaningStats {
    struct Segment {
        Offset base;
        std::int64_t bytes;
        std::int64_t largest_timestamp_ms;
        std::optional<std::int64_t> first_timestamp_ms = std::nullopt;  // For the maximum lag.
    };
    std::vector<Segment> segments;  // By base offset; the last one is active. Not empty.
    Offset log_start{0};
    Offset log_end{0};
    Offset last_stable_offset{0};
    std::optional<Offset> clean_end = std::nullopt;  // From the checkpoint of the last cleaning.
};

/// The part of a log that can be cleaned: whole segments below `end`. Those below `first_dirty`
/// were cleaned before.
struct Cleanable {
    Offset first_dirty{0};
    Offset end{0};
    std::int64_t clean_bytes = 0;
    std::int64_t dirty_bytes = 0;
    bool is_overdue = false;  // A record is older than max.compaction.lag.ms.

    /// Returns the ratio of dirty bytes to all bytes.
    std::int64_t dirty_per_million() const;
    bool is_due(const LogConfig& config) const;
};

/// Source: LogCleanerManager.cleanableOffsets, LogToClean; docs/internals/rules.md#compaction.
Cleanable find_cleanable(const CleaningStats& log, const LogConfig& config, std::int64_t now_ms);

/// The size of a segment, which determines whether it can be merged with its neighbours.
struct SegmentExtent {
    Offset base;
    Offset end;
    std::int64_t bytes;
    std::int64_t offset_index_bytes;
    std::int64_t time_index_bytes;
};

/// Groups neighbouring segments that fit into one. Returns the number of segments in each group.
/// Source: Cleaner.groupSegmentsBySize.
std::vector<std::size_t> group_segments(std::span<const SegmentExtent> segments,
                                        const LogConfig& config);

}  // namespace assize::model::log
