#pragma once

#include <cstddef>
#include <vector>

#include "reports/timeline/messages.h"
#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the events of the window [begin, begin + shown.size()) of the log that are not shown, by
/// the rows between which they lie. `last_of_row` has the place in the log where each row ends.
std::vector<Timeline::Break> breaks_of(const EventLog& log, const Messages& messages,
                                       std::size_t begin, const std::vector<bool>& shown,
                                       const std::vector<std::size_t>& last_of_row);

/// Adds up the counts of several breaks. The most frequent kind comes first.
std::vector<Timeline::CountOfKind> sum_of(const std::vector<Timeline::Break>& breaks);

}  // namespace assize::reports
