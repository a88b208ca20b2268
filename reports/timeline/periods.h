#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "reports/timeline/sources.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Returns the periods of groups in focus, of their consumers, of transactions in focus, and of
/// controllers with ZooKeeper that touch the rows. `last_of_row` says where in the log each row
/// ends.
std::vector<Timeline::Period> periods_of(const TimelineSources& sources,
                                         const std::vector<Timeline::Lane>& lanes,
                                         const std::vector<std::size_t>& last_of_row);

/// Returns the state of a group in words: "generation 5", "rebalance, 3.2 s", "no members".
std::string period_in_words(const EventLog& log, const GroupHistory::Period& period);

/// Returns the state of a transaction in words: "transaction 7", "open", "committing".
std::string period_in_words(const TransactionHistory::Period& period);
/// Returns the lane that a transaction has a period on.
std::string lane_of(const TransactionHistory::Period& period);
Timeline::PeriodKind kind_of(TransactionHistory::Phase phase);

/// Returns the text of a period in which a timeline begins, in its shortest form.
std::string text_below_head(const Timeline::Period& period);

/// Gives each period of groups and consumers a mark that names it, in the row where it begins, and
/// lanes the names of all those that began before.
void name_periods(Timeline& timeline);

}  // namespace assize::reports
