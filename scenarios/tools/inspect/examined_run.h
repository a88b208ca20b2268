#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/plan/plan.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A run together with its plan. The commands that explain a run use this type.
struct ExaminedRun {
    std::string path;  // The folder or file that the user named.
    Plan plan;
    reports::RunSummary summary;
    reports::EventLog log;
};

/// Reads the folder of a run. If `path` is a file, or a folder that has a plan but no trace, runs
/// the plan or scenario instead.
/// Fails: the input is invalid (kBadInput), or the run has no verdict (the run's exit code).
sim::Result<ExaminedRun, LoadError> examine(const std::string& path, const CommonOptions& common);

/// Runs a plan. Fails: the run has no verdict.
sim::Result<ExaminedRun, LoadError> examine(const Plan& plan, const std::string& path,
                                            const CommonOptions& common);

/// A fault as it happened in a run.
struct BegunFault {
    std::size_t fault;  // Index in Plan::faults.
    sim::Instant at;
    std::string what;  // A description such as "crash broker-1".
};

/// Returns the faults that started, in chronological order.
std::vector<BegunFault> faults_in(const reports::EventLog& log);

/// Returns the start of the faults phase, or std::nullopt if the run ended before this phase.
std::optional<sim::Instant> start_of_faults(const reports::EventLog& log);

}  // namespace assize::scenarios
