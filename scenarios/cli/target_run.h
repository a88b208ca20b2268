#pragma once

#include <filesystem>
#include <string>

#include "reports/trace/run_summary.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/live_run.h"
#include "scenarios/cli/options/load_plan.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"

namespace assize::scenarios {

struct TargetOptions {
    std::string on = {};           // "kafka:4.4.0" or "kafka:FOLDER". Empty: the model.
    std::string path;              // Of the scenario or plan, for messages and for the page.
    std::string reproduce;         // The command that repeats the run or the attempt.
    std::filesystem::path folder;  // The run folder. The files of an earlier run are replaced.
    bool sees_nodes = true;        // See RunOptions. A real Kafka ignores it.
    Limits limits = {};
    checkers::CaveatPolicy caveats = {};
};

/// A run with a verdict, whose folder is complete.
struct TargetRun {
    reports::RunSummary summary;
    LiveRun live;  // For print_report(), and exit_code_of(plan, live.result, ...).
};

/// Runs a plan on the model or on a real Kafka, and writes its run folder. Prints only progress.
/// Fails: with the exit code of `assize run` and its message. kUsage: `on` is invalid. kBadInput:
/// real nodes cannot be given the plan, or the run has no verdict. kInternal: Java or the jars are
/// missing. Also kInterrupted, kCannotWrite, kCrashed and kNothingRan.
sim::Result<TargetRun, LoadError> run_on_target(const Plan& plan, const TargetOptions& options,
                                                const CommonOptions& common);

}  // namespace assize::scenarios
