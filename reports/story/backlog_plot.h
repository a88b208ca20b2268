#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "reports/story/story_events.h"

namespace assize::reports {

/// The number of records that one client is behind, over the time of a run.
struct BacklogPlot {
    std::string legend = {};
    /// The time of each change, on the clock of the steps in nanoseconds, and the new number.
    std::vector<std::pair<std::int64_t, std::int64_t>> points = {};
};

/// Returns the backlog of the client that lags or stalls in the story. The plot has no points if
/// the story has no such client, or if the log is only an excerpt.
BacklogPlot backlog_plot_of(const checkers::Verdict& verdict, const StoryEvents& events);

}  // namespace assize::reports
