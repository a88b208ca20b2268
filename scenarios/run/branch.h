#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns true if a run can start with the plan `trunk` and continue with the plan `branch`. The
/// time of this switch is called the branch point (see RunOptions::branch). The resulting trace is
/// the same as if `branch` had run from the start.
///
/// If the plans have Plan::reseed, the branch point is the time of the reseeding, and the plans may
/// differ in the new seed. Otherwise the branch point is the end of the warm-up, and the plans may
/// differ in their faults. Faults that change topics must be equal, because they affect the setup.
bool can_branch(const Plan& trunk, const Plan& branch);

}  // namespace assize::scenarios
