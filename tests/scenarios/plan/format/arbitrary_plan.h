#pragma once

#include <rapidcheck.h>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Generates valid plans with every type of fault and trigger, which read_plan() accepts.
rc::Gen<Plan> arbitrary_plan();

}  // namespace assize::scenarios
