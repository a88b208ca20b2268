#pragma once

#include <string>
#include <string_view>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns the data of a run for report.html, without its events, as JSON that is safe in a script
/// tag.
std::string run_data(const RunSummary& run, const EventLog& log, const Describer& describer,
                     std::string_view plan);

}  // namespace assize::reports
