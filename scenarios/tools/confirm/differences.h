#pragma once

#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios::confirm {

/// Compares a simulated and a real run of one plan, from the start of their faults: the leaders
/// that each partition had, and the errors that each client got, in the order of their first
/// occurrence. Returns a sentence for each sequence that differs, the earliest difference first and
/// at most four; or one that says that none differs. Leaders are equal if they differ only in their
/// ids.
std::vector<std::string> differences(const reports::EventLog& model, const reports::EventLog& real);

}  // namespace assize::scenarios::confirm
