#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/story/story_events.h"

namespace assize::reports {

/// The log of one replica at one point in time, in the style of the diagrams in KIP-101.
struct ReplicaLog {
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
    bool is_leader = false;       // True for the broker that most recently became the leader.
    bool acts_as_leader = false;  // A replaced leader does so until it learns of its successor.
    bool is_down = false;

    std::int64_t end() const { return ranges.empty() ? start : ranges.back().end; }
};

/// Returns each broker's replica of the story's partition, as it was after the event `last`. A
/// broker that is down keeps the log that it had when it stopped. The result is empty for an
/// excerpt of a long run, and for real nodes, because their events are missing appends.
std::map<std::string, ReplicaLog> replica_logs_after(const StoryEvents& events, std::size_t last);

}  // namespace assize::reports
