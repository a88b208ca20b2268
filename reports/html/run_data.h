#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns the members of run_data() that need only the events of the witness: the head of the
/// page, the story and the properties.
nlohmann::ordered_json summary_data(const RunSummary& run, const EventLog& log,
                                    const Describer& describer);
/// Returns its member `properties`.
nlohmann::ordered_json properties_data(const checkers::Verdict& verdict);

/// Returns the data of a run for report.html, without its events, as JSON that is safe in a script
/// tag.
std::string run_data(const RunSummary& run, const EventLog& log, const Describer& describer,
                     std::string_view plan);

}  // namespace assize::reports
