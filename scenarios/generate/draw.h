#pragma once

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

// Functions that draw the random parts of a scenario.

/// Replaces random targets by names and roles, and random partitions by numbers. Within one fault
/// no target is drawn twice if there are others.
void draw_targets(FaultPlan& fault, const Scenario& scenario, sim::Random& random);

/// Draws a majority of the controllers, and enough brokers for writes with acks=all.
std::vector<Target> draw_core(const Scenario& scenario, sim::Random& random);

}  // namespace assize::scenarios::format
