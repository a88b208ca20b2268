#pragma once

// Translates a plan and the options of its run into what the run has to show in order to pass.

#include "checkers/verdict_inputs.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// Combines the plan's [expect] with the options. Where they disagree, the options count.
checkers::Requirements requirements_of(const Plan& plan, const RunOptions& options);

/// Returns true if the run had nothing to check. See RunResult::is_empty.
bool is_empty_run(const Plan& plan, const RunResult& result);

}  // namespace assize::scenarios
