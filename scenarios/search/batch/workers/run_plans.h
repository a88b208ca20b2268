#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/outcome.h"
#include "scenarios/search/batch/workers/workers.h"

namespace assize::scenarios {

/// Receives the outcome of the plan with the given index. The function returns a number n, which
/// means that only the first n plans are still needed.
using OnOutcome = std::function<std::size_t(std::size_t index, const Outcome& outcome)>;

/// Runs plans in parallel until all needed plans have finished or `interrupted` returns true.
/// Outcomes arrive in any order, and may belong to plans that are no longer needed. If many plans
/// start with the same events, each worker runs that common part once and then forks for each plan.
void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome);

/// Like the overload above, but the workers create each plan from its index. Each plan runs from
/// `options.start`.
void run_plans(std::size_t count, const std::function<Plan(std::uint64_t index)>& make_plan,
               const RunPlansOptions& options, const OnOutcome& on_outcome);

/// Runs one plan in another process. The outcome is kNoVerdict if the run was interrupted.
Outcome run_in_worker(const Plan& plan, const RunPlansOptions& options);

}  // namespace assize::scenarios
