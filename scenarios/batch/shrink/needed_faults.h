#pragma once

#include <vector>

#include "scenarios/batch/shrink/shrink.h"
#include "scenarios/batch/shrink/trials.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the faults that the failure needs, each with the range of its start, found by bisection.
/// Requires: the plan fails.
std::vector<NeededFault> needed_faults(const Plan& plan, Trials& trials);

}  // namespace assize::scenarios
