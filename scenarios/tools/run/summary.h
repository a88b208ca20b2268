#pragma once

#include <string>

#include "reports/story/run_document.h"
#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// Returns the data of a run for reports, except its events and its folder.
reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce);

/// Sets `needed_faults` of a run that did not simply pass, by running its plan again without each
/// fault. It does nothing if that would take more than a second or two, or after Ctrl-C.
/// Requires: `summary` is the result of `plan` on the model, with the clients of the plan.
void find_needed_faults(const Plan& plan, reports::RunSummary& summary);

}  // namespace assize::scenarios
