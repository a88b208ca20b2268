#pragma once

// A saved failure is a plan that fails without any option, and that passes once it is fixed.

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"

namespace assize::scenarios {

/// Removes the expectations that require a violation. Returns true if there were any.
bool drop_expected_violations(Plan& plan);

/// Returns a plan that allows the violations which `plan` expects, but does not require them. It is
/// the basis of variations, which need not have them. `outcome` is the run of `plan`.
Plan with_allowed_violations(Plan plan, const Outcome& outcome);

/// Marks the faults that had an effect in the plan's run as FaultPlan::saved, and lets the others
/// have none. This changes no event.
void mark_saved_faults(Plan& plan, const Outcome& outcome);

/// Returns the plan of a run that has failed under `limits`, as it is saved.
Plan plan_to_save(Plan plan, const AttemptLimits& limits, const Outcome& outcome);

}  // namespace assize::scenarios
