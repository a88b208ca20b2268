#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/os/cores.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize why`.
struct WhyOptions {
    std::string run;
    /// The number of reruns with different random numbers for each step of the failure.
    int futures = 8;
    int workers = number_of_cores();
};

/// Prints which faults are needed for the failure of a run, and when the failure became certain.
ExitCode run_why(const WhyOptions& command, const CommonOptions& common);

}  // namespace assize::scenarios
