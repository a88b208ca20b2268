#pragma once

#include <vector>

#include "scenarios/tools/confirm/visible_triggers.h"

namespace assize::scenarios::confirm {

/// Returns true if the fault ends a JVM, so that another one has to start.
bool restarts_node(FaultPlan fault);

/// Returns the plan with each combination of the changes that can make room for the times of JVMs:
/// all times and timeouts multiplied, a longer warm-up, gaps between close faults, and a gap after
/// each restart or an earlier restart. The first result has none of these.
/// If a node restarts, all have more time for healing.
std::vector<ChangedPlan> stretchings_of(ChangedPlan original);

}  // namespace assize::scenarios::confirm
