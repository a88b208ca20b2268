#pragma once

#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios::confirm {

/// Says how a real run differs from the simulated run of its plan, from the start of the faults.
///
/// There is a sentence for each partition whose sequence of leaders differs in more than the broker
/// ids, with the earliest difference first. Then there is a sentence for each run whose clients got
/// errors that the other run does not have. If nothing differs, one sentence says so.
std::vector<std::string> hints_from(const reports::EventLog& model, const reports::EventLog& real);

}  // namespace assize::scenarios::confirm
