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

/// A real Kafka installation that is ready to run a plan. No node has been started yet.
struct RealRun {
    std::string on;  // The value of --on that selects this installation.
    /// Describes this Kafka installation for the reports. The CPU times in it are not set yet.
    reports::RealTarget target;
    /// Called instead of the model's run(). The logs and settings of the nodes remain in the
    /// folder.
    std::function<RunResult(const Plan&, const std::filesystem::path&, RunOptions)> run;
};

/// Finds the Kafka installation that `on` names, and prepares it for the plan from the file `path`.
/// Fails: find_kafka() fails, or the plan has parts that cannot run on real nodes. In the second
/// case, the error is kBadInput and lists these parts.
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

/// Compares two runs of the same plan. Returns kHeld (success) if all events are equal, and
/// kNonDeterminism otherwise. If the runs differ, prints the first differing event to standard
/// error, with a command that reproduces the difference. `reproduce` is the command for a single
/// run.
ExitCode compare_runs(const Plan& plan, const LiveRun& first, const LiveRun& second,
                      const std::string& reproduce);

}  // namespace assize::scenarios
