#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

struct RunPlansOptions {
    int workers = 1;
    AttemptLimits limits = {};
    std::function<bool()> interrupted = {};
    int wall_seconds = 60;  // A run that takes longer is stopped: kOverLimit.
};

/// Receives the outcome of the plan with that index. Returns how many plans are still needed,
/// counted from the first one.
using OnOutcome = std::function<std::size_t(std::size_t index, const Outcome& outcome)>;

/// Runs plans, several at once, until all that are needed have ended or `interrupted` returns true.
/// Outcomes arrive in any order; some can be of plans that are not needed any more.
/// If many plans have the same past, each worker runs it once and forks it for each plan.
void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome);

/// The same for plans that are made in the workers, from their index. Each runs from its beginning.
void run_plans(std::size_t count, const std::function<Plan(std::uint64_t index)>& make_plan,
               const RunPlansOptions& options, const OnOutcome& on_outcome);

/// Runs one plan in another process. The outcome is kNoVerdict if it was interrupted.
Outcome run_in_worker(const Plan& plan, const RunPlansOptions& options);

}  // namespace assize::scenarios
