#pragma once

#include <cstddef>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns a band for each fault that is active during the rows. The faults come from the plan. If
/// the run has no plan, the network rules are used instead. `last_of_row` holds the index of the
/// last event in each row.
std::vector<Timeline::Band> bands_of(const EventLog& log, const Describer& describer,
                                     const std::vector<Timeline::Lane>& lanes,
                                     const std::vector<std::size_t>& last_of_row);

}  // namespace assize::reports
