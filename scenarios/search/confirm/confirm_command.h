#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/launch/load_plan.h"

namespace assize::scenarios::confirm {

inline constexpr int kMaxAttempts = 1000;

/// The options of `assize confirm`.
struct ConfirmOptions : PlanOptions {
    /// The values of --on. If there is none, Plan::on is used, or else the release that the model
    /// follows.
    std::vector<std::string> releases = {};
    std::string on = {};  // The release that is being tried. run_confirm() sets it.
    /// The value of --clients. If empty, Plan::clients is used, or else the Java clients of `on`.
    std::string clients = {};
    bool real_time = false;
    int attempts = 5;  // The most seeds to try.
    int jobs = 1;
};

/// Runs the plan of a simulated failure on a real Kafka, and reports whether Kafka fails as well.
ExitCode run_confirm(const ConfirmOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios::confirm
