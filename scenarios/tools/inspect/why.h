#pragma once

#include <optional>
#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/os/cores.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize why`.
struct WhyOptions {
    std::string run;
    /// The number of reruns with different random numbers for each step of the failure. The
    /// default is 8 on the model, and 0 on a real Kafka.
    std::optional<int> futures = std::nullopt;
    int workers = number_of_cores();
};

/// Prints which faults are needed for the failure of a run, and when the failure became certain.
ExitCode run_why(const WhyOptions& command, const CommonOptions& common);

}  // namespace assize::scenarios
