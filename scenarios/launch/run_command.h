#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/launch/live_run.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/experiments/reruns.h"

namespace assize::scenarios {

/// Finds the Kafka and the Java clients that the plan from the file `path` names, and makes the
/// folders in these names absolute. Sets `real_time` if this machine does not allow virtual time,
/// and says why.
/// Fails: find_kafka() fails, or the plan has parts that real processes do not support. In the
/// second case, the error is kBadInput and lists these parts.
using PrepareRealRun = sim::Result<void, LoadError>(Plan& plan, bool& real_time,
                                                    const std::string& path,
                                                    const CommonOptions& common);

/// The options of `assize run`.
struct RunCommandOptions : PlanOptions {
    std::optional<std::string> on = std::nullopt;
    std::optional<std::string> clients = std::nullopt;
    bool real_time = false;
    bool clients_only = false;
    bool check_determinism = false;
    Limits limits = {};
    std::int64_t max_rerun_events = kEventsOfReruns;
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
