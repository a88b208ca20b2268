#pragma once

#include <string>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "scenarios/run/run_folder.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Writes the story picture as timeline.svg, and the message diagram as timeline.txt.
sim::Result<void, std::string> write_timelines(RunFolder& folder,
                                               const reports::RunSummary& summary,
                                               const reports::EventLog& log);

}  // namespace assize::scenarios
