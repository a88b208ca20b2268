#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reports/story/story_events.h"

namespace assize::reports {

/// The log of one replica at a moment, as KIP-101 draws it.
struct ReplicaLog {
    /// The offsets [begin, end), which were written in one leader epoch.
    struct Range {
        std::int64_t begin;
        std::int64_t end;
        std::int64_t epoch;
    };
    std::vector<Range> ranges = {};  // In order. They include the offsets below `start`.
    std::int64_t start = 0;          // The log start offset.
    std::int64_t high_watermark = 0;
    bool is_leader = false;  // True for the broker that became the leader last.
    bool is_down = false;

    std::int64_t end() const { return ranges.empty() ? start : ranges.back().end; }
};

/// Returns the replicas of the story's partition after an event, by broker. A broker that is down
/// has the log that it had when it stopped. Returns nothing for the excerpt of a long run, because
/// that does not have all appends.
std::map<std::string, ReplicaLog> replica_logs_after(const StoryEvents& events, std::size_t last);

}  // namespace assize::reports
