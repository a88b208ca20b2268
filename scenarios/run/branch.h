#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns true if a run of `trunk` can continue as a run of `branch` at its branch point: see
/// RunOptions::branch. The trace is then that of a run of `branch` from the beginning.
///
/// Plans with Plan::reseed branch at its time, and can differ in its seed. Other plans branch at
/// the end of the warm-up, and can differ in their faults, except those that the run prepares for.
bool can_branch(const Plan& trunk, const Plan& branch);

}  // namespace assize::scenarios
