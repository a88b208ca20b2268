#pragma once

#include <vector>

#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// For each outcome and error that clients received, reports whether the requests took effect. A
/// send is checked against the logs. The end of a transaction is checked against the markers for
/// its records. An offset commit is checked against the coordinator's writes. The result is sorted
/// by request, outcome and error.
std::vector<ErrorSummary> errors_of(const state::Ledger& ledger);

}  // namespace assize::checkers
