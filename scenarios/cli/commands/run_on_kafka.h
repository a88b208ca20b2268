#pragma once

// The option --on. The program of the first verdict links nothing of run_on_kafka.cpp
// (docs/adr/0020).

#include <filesystem>
#include <functional>
#include <string>

#include "reports/trace/run_summary.h"
#include "scenarios/cli/command.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/run/run.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Finds Java and the Kafka that `on` names, and says so before a download.
/// Fails: kUsage if `on` is invalid; kInternal if Java, Maven or the jars are missing.
sim::Result<real::Distribution, LoadError> find_kafka(const std::string& on, const Plan& plan,
                                                      const CommonOptions& common);

/// A real Kafka that can be given a plan. No node has started yet.
struct RealRun {
    std::string on;              // The value of --on that finds it again.
    reports::RealTarget target;  // Without the times.
    /// Takes the place of run(). The logs and settings of the nodes stay in the folder.
    std::function<RunResult(const Plan&, const std::filesystem::path&, RunOptions)> run;
};

/// Fails: as find_kafka(), or kBadInput with each part of the plan that real nodes cannot be given.
using PrepareRealRun = sim::Result<RealRun, LoadError>(const std::string& on, const Plan& plan,
                                                       const std::string& path,
                                                       const CommonOptions& common);

/// Adds the command `run`. With a null `prepare` it has the same help, but refuses --on.
Command add_run_with(CLI::App& line, const CommonOptions& common, PrepareRealRun* prepare);

}  // namespace assize::scenarios
