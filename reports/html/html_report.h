#pragma once

#include <string>
#include <string_view>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// Returns report.html: one file that needs no network and works from file://. It has the
/// explanation, the impact, a searchable timeline, properties, plots, configuration and commands.
///
/// The page (page.html, *.css, *.js in this folder, and dygraphs) is fixed when Assize is built;
/// the run is data in it: JSON, and the events as compressed columns, about 8 bytes an event.
/// `plan` is the text of plan.toml, shown as it is.
std::string html_report(const RunSummary& run, const EventLog& log, std::string_view plan);

}  // namespace assize::reports
