#pragma once

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

// These functions draw the random parts of a scenario.

/// Replaces the random targets of a fault by specific names or roles, and its random partitions by
/// specific partitions. The fault does not get the same target twice, unless there is no
/// alternative.
void draw_targets(FaultPlan& fault, const Scenario& scenario, sim::Random& random);

/// Draws the core, which is the set of nodes to heal at the end of a run. The core contains a
/// majority of the controllers, and enough brokers for writes with acks=all.
std::vector<Target> draw_core(const Scenario& scenario, sim::Random& random);

}  // namespace assize::scenarios::format
