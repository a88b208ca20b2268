#pragma once

#include <string_view>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the plan of incidents/NAME.toml.
Plan plan_of_incident(std::string_view name);

/// Returns a short plan with `lines` of a scenario file. Unless they say otherwise, it has the
/// topic t and a producer.
Plan short_plan_with(std::string_view lines);

}  // namespace assize::scenarios
