#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "reports/timeline/lane_names.h"
#include "reports/timeline/rows.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The lanes of a timeline, and the processes that have none for lack of room.
struct Lanes {
    std::vector<Timeline::Lane> lanes;  // From producers to consumers.
    std::vector<std::string> left_out;  // Processes.
};

/// Returns lanes for all processes that have rows, at most `most`. Processes with the fewest rows
/// are left out first; those with an event of Weight::kMust never are.
Lanes lanes_for(const EventLog& log, const LaneNames& names, const std::vector<RowParts>& rows,
                std::size_t most);

}  // namespace assize::reports
