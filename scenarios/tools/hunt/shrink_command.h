#pragma once

#include <string>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/console/common_options.h"
#include "scenarios/os/cores.h"
#include "scenarios/plan/plan.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// A plan whose run fails.
struct FailingPlan {
    std::string path;  // Of the plan file.
    Plan plan;
    Failure failure;
};

/// Reads a plan, or that of a run folder, and runs it in another process. `property`: the failure
/// to return; if it is empty, the leading one.
/// Fails: kBadInput if there is no such plan, or its run has no verdict; kNothingRan if it has no
/// such failure.
sim::Result<FailingPlan, LoadError> find_failing_plan(const std::string& run_or_plan,
                                                      const std::string& property,
                                                      const AttemptLimits& limits);

/// The options of `assize shrink`.
struct ShrinkCommandOptions {
    std::string path;
    std::string out;
    std::string property;
    int workers = number_of_cores();
    int seconds = 60;
    AttemptLimits limits = {.caveats = {}};  // A bug of Kafka is a failure, as for `assize run`.
};

/// Reduces a failing run to the smallest plan that still fails, and writes that plan.
ExitCode run_shrink(const ShrinkCommandOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
