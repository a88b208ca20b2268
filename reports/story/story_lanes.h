#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/story/state_panel.h"

namespace assize::reports {

/// One row of the story picture: the roles of a process over time, or the duration of faults.
struct StoryLane {
    /// Units: nanoseconds on the clock of the story, [from, to).
    struct Span {
        std::int64_t from;
        std::int64_t to;
        std::string text;
        Look look;
    };
    std::string name;
    std::vector<Span> spans = {};         // In order, without overlaps.
    std::vector<std::size_t> steps = {};  // The steps that are marked on it, from 0.
};

/// Returns the lanes of the faults in the steps, of the processes that act in them, and of the
/// replicas and the owners of the story's partition. Each step is marked on exactly one lane.
std::vector<StoryLane> lanes_of(const Story& story, const checkers::Verdict& verdict,
                                const StoryEvents& events);

}  // namespace assize::reports
