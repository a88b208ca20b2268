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

/// A run with its plan, for commands that explain it.
struct ExaminedRun {
    std::string path;  // The folder or file that the user named.
    Plan plan;
    reports::RunSummary summary;
    reports::EventLog log;
};

/// Reads the folder of a run. Runs the plan or scenario if `path` is a file, or if the folder has a
/// plan but no trace.
/// Fails: kBadInput, or the exit code of a run without a verdict.
sim::Result<ExaminedRun, LoadError> examine(const std::string& path, const CommonOptions& common);

/// Runs a plan. Fails: the run has no verdict.
sim::Result<ExaminedRun, LoadError> examine(const Plan& plan, const std::string& path,
                                            const CommonOptions& common);

/// A fault as it happened in a run.
struct BegunFault {
    std::size_t fault;  // Index in Plan::faults.
    sim::Instant at;
    std::string what;  // "crash broker-1"
};

/// Returns the faults that began, in the order of time.
std::vector<BegunFault> faults_in(const reports::EventLog& log);

/// Returns the start of the faults phase. None if the run ended before.
std::optional<sim::Instant> start_of_faults(const reports::EventLog& log);

}  // namespace assize::scenarios
