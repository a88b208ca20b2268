#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// Prints the reason why a run has no verdict to standard error. Returns the exit code.
ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce);

/// Prints the errors of the plan (faults without effect), and a file that could not be written, to
/// standard error.
void print_plan_errors(const std::string& path, const RunResult& result);

/// Returns the errors of the plan with their positions in the file: "x.toml:35: fault 1 ...".
std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result);

}  // namespace assize::scenarios
