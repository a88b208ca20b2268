#pragma once

#include <vector>

#include "checkers/verdict.h"
#include "reports/story/summary_text.h"

namespace assize::reports {

/// Returns the account of real clients: the outcomes of all transactions, the first warnings, and
/// the groups with the most lag. Further warnings and groups are counted.
std::vector<SummaryText> in_words(const checkers::ClientsSummary& clients);

}  // namespace assize::reports
