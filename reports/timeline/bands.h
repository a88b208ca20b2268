#pragma once

#include <cstddef>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns the faults that last during the rows: those of the plan or, without a plan, the rules of
/// the network. `last_of_row` has the place in the log where each row ends.
std::vector<Timeline::Band> bands_of(const EventLog& log, const Describer& describer,
                                     const std::vector<Timeline::Lane>& lanes,
                                     const std::vector<std::size_t>& last_of_row);

}  // namespace assize::reports
