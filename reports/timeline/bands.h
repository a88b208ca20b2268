#pragma once

#include <cstddef>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns a band (a range of rows) for each fault of the plan that is active during the timeline.
/// If the run has no plan, the bands show when the simulated network had a rule that disturbs
/// traffic. `last_of_row` holds the index of the last event in each row.
std::vector<Timeline::Band> bands_of(const EventLog& log, const Describer& describer,
                                     const std::vector<Timeline::Lane>& lanes,
                                     const std::vector<std::size_t>& last_of_row);

}  // namespace assize::reports
