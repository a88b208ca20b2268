#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// Returns the content of report.html, a self-contained page that also works from file://. The page
/// shows the explanation, the impact, a searchable timeline, the guarantees, plots, the
/// configuration and commands.
///
/// The page template (page.html, the CSS and JavaScript files, and dygraphs) is compiled into
/// Assize. The run is embedded as JSON. Its events are stored as compressed columns, which take
/// about 8 bytes per event. `plan` is the text of plan.toml, and is shown unchanged. The report
/// follows the things in `about` when it opens.
std::string html_report(const RunSummary& run, const EventLog& log, std::string_view plan,
                        const std::vector<std::string>& about = {});
struct RunViews;
std::string html_report(const RunViews& views, std::string_view plan);

}  // namespace assize::reports
