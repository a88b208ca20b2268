#pragma once

#include <string>

#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/tools/run/live_run.h"

namespace assize::scenarios {

/// Compares two runs of the same plan. Returns kHeld if all events are equal. Otherwise prints the
/// first different event and the command to repeat it to standard error, and returns
/// kNonDeterminism. `reproduce`: the command for one run.
ExitCode compare_runs(const Plan& plan, const LiveRun& first, const LiveRun& second,
                      const std::string& reproduce);

}  // namespace assize::scenarios
