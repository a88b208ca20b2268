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

/// Returns the events of the window [begin, begin + shown.size()) of the log that are not shown, by
/// the rows between which they lie. `last_of_row` has the place in the log where each row ends.
std::vector<Timeline::Break> breaks_of(const EventLog& log, const Messages& messages,
                                       std::size_t begin, const std::vector<bool>& shown,
                                       const std::vector<std::size_t>& last_of_row);

/// Returns true if a break is drawn as a bar. A short break, or one of few events, is only counted.
bool has_bar(const Timeline::Break& gap);

/// Returns "batch appended" for batch_appended. Kafka's names in capitals stay as they are.
std::string plain_name(std::string_view name);

/// Returns the counts of kinds, the most frequent kind first.
std::vector<Timeline::CountOfKind> by_frequency(const std::map<std::string, std::int64_t>& kinds);

/// Adds up the counts of several breaks. The most frequent kind comes first.
std::vector<Timeline::CountOfKind> sum_of(const std::vector<Timeline::Break>& breaks);

}  // namespace assize::reports
