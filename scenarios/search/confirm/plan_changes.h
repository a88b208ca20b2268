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

}  // namespace assize::scenarios::confirm
