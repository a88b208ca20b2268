#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/group_history.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns the state of each lane's process from row to row, with its role for a partition
/// ("orders-0"; empty: none): up or down, leader in its own view, in the ISR of the controller,
/// reader for its consumer group. `last_of_row` has the place in the log where each row ends.
std::vector<Timeline::LaneState> lane_states(const EventLog& log, const Describer& describer,
                                             const GroupHistory& groups,
                                             const std::vector<Timeline::Lane>& lanes,
                                             const std::vector<std::size_t>& last_of_row,
                                             std::string_view partition);

}  // namespace assize::reports
