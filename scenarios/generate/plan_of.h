#pragma once

#include <cstdint>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// Draws all random parts of the scenario: times and keys of records, targets such as "random
/// broker", random faults, and the core that is healed. Each part has its own random stream, so
/// that a change to one does not affect the others.
/// Requires: read_scenario() returned the scenario without an error.
Plan plan_of(const Scenario& scenario, std::uint64_t seed);

}  // namespace assize::scenarios
