#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "reports/trace/run_summary.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/tools/run/live_run.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios {

/// A real Kafka that can be given a plan. No node has started yet.
struct RealRun {
    std::string on;              // The value of --on that finds it again.
    reports::RealTarget target;  // Without the times.
    /// Takes the place of run(). The logs and settings of the nodes stay in the folder.
    std::function<RunResult(const Plan&, const std::filesystem::path&, RunOptions)> run;
};

/// Finds the Kafka that `on` names, for the plan in the file `path`.
/// Fails: as find_kafka(), or kBadInput with each part of the plan that real nodes cannot be given.
using PrepareRealRun = sim::Result<RealRun, LoadError>(const std::string& on, const Plan& plan,
                                                       const std::string& path,
                                                       const CommonOptions& common);

/// The options of `assize run`.
struct RunCommandOptions : PlanOptions {
    std::optional<std::string> on = std::nullopt;
    bool clients_only = false;
    bool check_determinism = false;
    Limits limits = {};
    MetricsOption metrics = {};
    PrepareRealRun* prepare_real_run = nullptr;  // Null in a program that cannot start Kafka.
};

/// Runs a scenario or a plan, writes its run folder, and prints its report.
ExitCode run_scenario(const RunCommandOptions& options, const CommonOptions& common);

/// Compares two runs of the same plan. Returns kHeld if all events are equal. Otherwise prints the
/// first different event and the command to repeat it to standard error, and returns
/// kNonDeterminism. `reproduce`: the command for one run.
ExitCode compare_runs(const Plan& plan, const LiveRun& first, const LiveRun& second,
                      const std::string& reproduce);

}  // namespace assize::scenarios
