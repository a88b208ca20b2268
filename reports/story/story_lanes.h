#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/story/state_panel.h"

namespace assize::reports {

/// One row of the story picture. It shows the roles of a process over time, or when faults were
/// active.
struct StoryLane {
    /// The time range [from, to), in nanoseconds since the start of the faults phase.
    struct Span {
        std::int64_t from;
        std::int64_t to;
        std::string text;
        Look look;
    };
    std::string name;
    std::vector<Span> spans = {};  // Sorted by time. Spans do not overlap.
    /// The zero-based indexes of the steps that are marked on this lane.
    std::vector<std::size_t> steps = {};
};

/// Returns the lanes of the story picture. The faults and the processes that appear in the steps
/// get lanes. The replicas and the consumers of the story's partition also get lanes. Each step is
/// marked on exactly one lane.
std::vector<StoryLane> lanes_of(const Story& story, const checkers::Verdict& verdict,
                                const StoryEvents& events);

}  // namespace assize::reports
