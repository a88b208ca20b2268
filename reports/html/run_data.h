#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "reports/html/run_views.h"
#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "reports/words/describe.h"

namespace assize::reports {

/// Returns a part of run_data(): the page header, the story and the guarantees. For this part, the
/// log only needs to contain the events of the witness.
nlohmann::ordered_json summary_data(const RunSummary& run, const EventLog& log,
                                    const Describer& describer);
/// Returns the `properties` member of summary_data().
nlohmann::ordered_json properties_data(const checkers::Verdict& verdict);

/// Returns the run's data for report.html, excluding the events. The JSON is safe to embed in a
/// script element.
std::string run_data(const RunViews& views, std::string_view plan);

}  // namespace assize::reports
