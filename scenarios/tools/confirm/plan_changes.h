#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios::confirm {

/// A plan that was derived from another one.
struct ChangedPlan {
    Plan plan;
    std::vector<std::string> changes = {};  // A sentence for each.
};

/// The event at which a fault begins in place of one that real nodes do not show.
enum class Substitute : bool {
    kMessage,  // The last message of that node before it; its time if there is none.
    kTime,
};

/// Returns the plan with only such triggers as real::is_visible() accepts. Runs the model once if
/// it has others. A fault that never began in that run is left out.
/// Requires: no other simulation exists in this thread.
ChangedPlan with_visible_triggers(const Plan& plan, Substitute substitute = Substitute::kMessage);

/// Returns true if the fault ends a JVM, so that another one has to start.
bool restarts_node(FaultPlan fault);

/// Returns the plan with each combination of the changes that can make room for the times of JVMs:
/// all times and timeouts multiplied, a longer warm-up, gaps between close faults, and a gap after
/// each restart or an earlier restart. The first result has none of these.
/// If a node restarts, all have more time for healing.
std::vector<ChangedPlan> stretchings_of(ChangedPlan original);

/// The range of the time from the start of a JVM until its node opens its ports.
inline constexpr sim::Duration kJvmStartLeast = sim::Duration::seconds(3);
inline constexpr sim::Duration kJvmStartMost = sim::Duration::seconds(8);

}  // namespace assize::scenarios::confirm
