#pragma once

#include "scenarios/console/common_options.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Returns the run that is most like a failed one but does not fail: the same plan with one fault
/// left out. It is the latest possible fault, because both runs are the same until it begins.
/// Fails: kUsage if the run has not failed, or fails without any of its faults, too.
sim::Result<ExaminedRun, LoadError> nearest_passing_run(const ExaminedRun& failed,
                                                        const CommonOptions& common);

}  // namespace assize::scenarios
