#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios::confirm {

inline constexpr int kAttemptsMost = 1000;

/// The options of `assize confirm`.
struct ConfirmOptions : PlanOptions {
    /// The value of --on. If empty, the Kafka release that the model follows is used.
    std::string on = {};
    int attempts = 5;
    int jobs = 1;
};

/// Runs the plan of a simulated failure on a real Kafka, and reports whether Kafka fails as well.
ExitCode run_confirm(const ConfirmOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios::confirm
