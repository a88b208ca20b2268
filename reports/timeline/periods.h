#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the periods that overlap the rows. Groups in focus, their consumers, transactions in
/// focus, and ZooKeeper-mode controllers have periods (see Timeline::PeriodKind). `last_of_row`
/// holds the index of the last event in each row.
std::vector<Timeline::Period> periods_of(const TimelineSources& sources,
                                         const std::vector<Timeline::Lane>& lanes,
                                         const std::vector<std::size_t>& last_of_row);

/// Returns the state of a group in words: "generation 5", "rebalance, 3.2 s", "no members".
std::string period_in_words(const EventLog& log, const GroupHistory::Period& period);

/// Returns the state of a transaction in words: "transaction 7", "open", "committing".
std::string period_in_words(const TransactionHistory::Period& period);
/// Returns the name of the lane on which a transaction period is drawn.
std::string lane_of(const TransactionHistory::Period& period);

/// Returns a period's text in its shortest form, for display below the lane heading.
std::string text_below_head(const Timeline::Period& period);

/// Labels the periods. Each group or consumer period gets a mark in the row where it starts. A
/// period that started before the timeline is named in Lane::first instead. Finally, all marks are
/// sorted.
void name_periods(Timeline& timeline, const EventLog& log);

}  // namespace assize::reports
