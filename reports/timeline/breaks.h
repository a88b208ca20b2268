#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/messages.h"
#include "reports/trace/event_log.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the breaks of a timeline. A break counts the omitted events between two adjacent rows.
/// Only the events in [begin, begin + shown.size()) are considered. `last_of_row` holds the index
/// of the last event in each row.
std::vector<Timeline::Break> breaks_of(const EventLog& log, const Messages& messages,
                                       std::size_t begin, const std::vector<bool>& shown,
                                       const std::vector<std::size_t>& last_of_row);

/// Returns true if a break (the omitted events between two rows) is drawn as a bar across the
/// lanes. A break that is short or has few events gets no bar.
bool has_bar(const Timeline::Break& gap);

/// Turns a name such as batch_appended into "batch appended". Kafka's uppercase names are
/// unchanged.
std::string plain_name(std::string_view name);

/// Returns the counts sorted by frequency, with the most frequent kind first.
std::vector<Timeline::CountOfKind> by_frequency(const std::map<std::string, std::int64_t>& kinds);

}  // namespace assize::reports
