#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Removes all references to clients, nodes, groups, topics and partitions that the plan does not
/// have (any more): sends, subscriptions, replicas, and the faults that would have no target.
void drop_dangling(Plan& plan);

}  // namespace assize::scenarios
