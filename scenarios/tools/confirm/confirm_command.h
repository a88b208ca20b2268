#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios::confirm {

inline constexpr int kAttemptsMost = 1000;

/// The options of `assize confirm`.
struct ConfirmOptions : PlanOptions {
    std::string on = {};  // Empty: the release that the model follows.
    int attempts = 5;
    int jobs = 1;
};

/// Runs the plan of a simulated failure on a real Kafka, and reports whether Kafka fails as well.
ExitCode run_confirm(const ConfirmOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios::confirm
