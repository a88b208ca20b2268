#pragma once

#include <vector>

#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns for each outcome and error that clients received whether the requests took effect:
/// sends by the logs, ends of transactions by the markers of their records, commits of offsets by
/// what coordinators wrote. Sorted by request, outcome and error.
std::vector<ErrorSummary> errors_of(const state::Ledger& ledger);

}  // namespace assize::checkers
