#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/lane_names.h"
#include "reports/timeline/rows.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The lanes of a timeline, and the processes that did not get a lane because there was no room.
struct Lanes {
    std::vector<Timeline::Lane> lanes;  // Ordered from producers to consumers.
    std::vector<std::string> left_out;  // The names of the processes without a lane.
};

/// Returns at most `most` lanes for the processes that appear in the rows. Processes with the
/// fewest rows are dropped first. A process that has an event of Weight::kMust is never dropped.
Lanes lanes_for(const EventLog& log, const LaneNames& names, const std::vector<RowParts>& rows,
                std::size_t most);

/// Returns the index of the process's lane, or std::nullopt if the process has no lane.
std::optional<std::size_t> find_lane(const std::vector<Timeline::Lane>& lanes,
                                     std::string_view process);

}  // namespace assize::reports
