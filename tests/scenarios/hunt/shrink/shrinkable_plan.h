#pragma once

#include <rapidcheck.h>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns smaller variations of a plan, the smallest first, without running it. All of them can be
/// written into a plan file: that is checked when an element is asked for.
rc::Seq<Plan> smaller_plans(const Plan& plan);

/// Lets RapidCheck shrink the plans of a generator, so that a property over plans reports a small
/// counterexample.
rc::Gen<Plan> shrinkable(rc::Gen<Plan> plans);

}  // namespace assize::scenarios
