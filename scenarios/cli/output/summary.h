#pragma once

#include <string>

#include "reports/story/run_document.h"
#include "reports/trace/run_summary.h"
#include "scenarios/cli/command.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// Returns the data of a run for reports, except its events and its folder.
reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce);

/// Returns the options for output on the terminal.
reports::TerminalOptions terminal_options(const CommonOptions& common);

}  // namespace assize::scenarios
