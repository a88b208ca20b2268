#pragma once

#include <optional>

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

/// Returns the start time of the plan's last fault, if a run can withhold that fault until then
/// (see RunOptions::late_branch).
std::optional<sim::Duration> late_branch_point(const Plan& plan);
/// Returns true if both plans have a late branch point, and differ only in their last fault.
bool can_branch_late(const Plan& trunk, const Plan& branch);

}  // namespace assize::scenarios
