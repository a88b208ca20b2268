#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios::confirm {

/// A plan that was derived from another plan.
struct ChangedPlan {
    Plan plan;
    std::vector<std::string> changes = {};  // One sentence for each change.
};

/// Some faults are triggered by an event that cannot be observed on a real node. This enum selects
/// what triggers such a fault instead.
enum class Substitute : bool {
    /// Use the node's last message before the event. If there is no such message, use the time of
    /// the event.
    kMessage,
    kTime,
};

/// Returns a copy of the plan in which all fault triggers can be observed on real nodes (see
/// real::is_visible()). If a trigger must be replaced, the model is run once to find the
/// replacement. If the trigger never fires in that run, its fault is removed.
/// Requires: no other simulation exists in this thread.
ChangedPlan with_visible_triggers(const Plan& plan, Substitute substitute = Substitute::kMessage);

/// Returns true if the fault terminates a node. On real Kafka, a new JVM then has to start.
bool restarts_node(FaultPlan fault);

/// Returns variants of the plan that allow for the slowness of JVMs. There is one variant for each
/// combination of these changes:
/// - All times and timeouts are multiplied.
/// - The warm-up is longer.
/// - Gaps are inserted between faults that are close together.
/// - A gap is inserted after each restart, or the restart happens earlier.
///
/// The first variant has none of these changes. If a node restarts, all variants have more time for
/// healing.
std::vector<ChangedPlan> stretchings_of(ChangedPlan original);

/// The minimum and the maximum time from the start of a JVM until its node opens its ports.
inline constexpr sim::Duration kJvmStartLeast = sim::Duration::seconds(3);
inline constexpr sim::Duration kJvmStartMost = sim::Duration::seconds(8);

}  // namespace assize::scenarios::confirm
