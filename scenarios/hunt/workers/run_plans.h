#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "scenarios/hunt/attempt.h"
#include "scenarios/hunt/outcome.h"
#include "scenarios/plan.h"

namespace assize::scenarios {

struct RunPlansOptions {
    int workers = 1;
    AttemptLimits limits = {};
    std::function<bool()> interrupted = {};
};

/// Receives the outcome of the plan with that index. Returns how many plans are still needed,
/// counted from the first one.
using OnOutcome = std::function<std::size_t(std::size_t index, const Outcome& outcome)>;

/// Runs plans, several at once, until all that are needed have ended or `interrupted` returns true.
/// Outcomes arrive in any order; some can be of plans that are not needed any more.
void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome);

}  // namespace assize::scenarios
