#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::reports {

/// The offsets that one replica holds, in the style of the diagrams in KIP-101.
struct HeldOffsets {
    /// The offsets [begin, end), which were written in one leader epoch.
    struct Range {
        std::int64_t begin;
        std::int64_t end;
        std::int64_t epoch;
    };
    /// Sorted by offset. The ranges also cover deleted records, whose offsets are below `start`.
    std::vector<Range> ranges = {};
    std::int64_t start = 0;  // The log start offset.
    std::int64_t high_watermark = 0;

    std::int64_t end() const { return ranges.empty() ? start : ranges.back().end; }
    /// Adds the range, in place of all offsets from its start on.
    void append(const Range& range);
    /// Applies an event of this replica. An event that changes no offsets has no effect.
    void take(const EventLog& log, std::size_t index);

private:
    void truncate_to(std::int64_t offset);
};

}  // namespace assize::reports
