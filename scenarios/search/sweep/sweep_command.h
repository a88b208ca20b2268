#pragma once

#include <string>
#include <vector>

#include "scenarios/console/common_options.h"
#include "scenarios/launch/load_plan.h"
#include "sim/native/os/cores.h"

namespace assize::scenarios {

/// The options of `assize sweep`.
struct SweepOptions : PlanOptions {
    std::vector<std::string> varied;
    int workers = os::number_of_cores();
    std::string max_wall = "1h";
};

/// Runs a scenario with all combinations of the varied settings, and writes and prints the results.
ExitCode run_sweep_command(const SweepOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
