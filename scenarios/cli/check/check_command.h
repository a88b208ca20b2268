#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize check`.
struct CheckOptions {
    std::string history;
    std::string sub_via = "assign";
    bool ww_deps = false;
    std::string contract;  // Empty if no contract was given.
};

/// Checks the history in a file, and prints its anomalies.
ExitCode run_check(const CheckOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
