#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the state of each lane's process from row to row, with its role for the first partition
/// in focus: up or down, leader in its own view, in the ISR of the controller,
/// reader for its consumer group. `last_of_row` has the place in the log where each row ends.
std::vector<Timeline::LaneState> lane_states(const TimelineSources& sources,
                                             const std::vector<Timeline::Lane>& lanes,
                                             const std::vector<std::size_t>& last_of_row);

}  // namespace assize::reports
