#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "reports/story/story_events.h"
#include "reports/trace/held_offsets.h"

namespace assize::reports {

/// The log and the role of one replica at one point in time.
struct ReplicaLog : HeldOffsets {
    bool is_leader = false;       // True for the broker that most recently became the leader.
    bool acts_as_leader = false;  // A replaced leader does so until it learns of its successor.
    bool is_down = false;
};

/// Returns each broker's replica of the story's partition, as it was after the event `last`. A
/// broker that is down keeps the log that it had when it stopped. The result is empty for an
/// excerpt of a long run, and for real nodes, because their events are missing appends.
std::map<std::string, ReplicaLog> replica_logs_after(const StoryEvents& events, std::size_t last);

}  // namespace assize::reports
