#pragma once

#include <cstddef>
#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize diff`.
struct DiffOptions {
    std::string one;
    std::string other;  // If empty, the most similar passing run is used.
    std::size_t rows = 24;
};

/// Prints the first difference between two runs, and the events that follow it.
ExitCode run_diff(const DiffOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
