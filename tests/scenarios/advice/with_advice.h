#pragma once

#include "checkers/core/advice.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the plan with the proposed value of an advice.
/// Throws std::invalid_argument if the plan has nothing of that name.
Plan with_advice(Plan plan, const checkers::Advice& advice);

}  // namespace assize::scenarios
