#pragma once

#include <cstdint>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// Turns a scenario into a plan by drawing all of its random parts. These are the times and keys of
/// records, targets such as "random broker", the random faults, and the nodes to heal. Each part
/// has its own random stream, so a change to one part does not affect the others.
/// Requires: read_scenario() returned the scenario without an error.
Plan plan_of(const Scenario& scenario, std::uint64_t seed);

}  // namespace assize::scenarios
