#pragma once

#include <cstddef>
#include <vector>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the states of each lane over the rows. The state says whether the process is up, and
/// gives its role for the first partition in focus. For example, the process may consider itself
/// the leader, be in the controller's ISR, or read the partition for its consumer group.
/// `last_of_row` holds the index of the last event in each row.
std::vector<Timeline::LaneState> lane_states(const TimelineSources& sources,
                                             const std::vector<Timeline::Lane>& lanes,
                                             const std::vector<std::size_t>& last_of_row);

}  // namespace assize::reports
