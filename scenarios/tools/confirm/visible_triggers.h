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

}  // namespace assize::scenarios::confirm
