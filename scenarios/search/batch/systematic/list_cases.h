#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/run/runner/outcome.h"
#include "scenarios/search/batch/systematic/cases.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/result.h"

namespace assize::scenarios {

struct ListedCases {
    FaultCases cases;
    Outcome without_faults;  // The run without an added fault.
};

/// Returns the producers that the scenario would have if its faults phase never ended.
std::vector<ProducerPlan> endless_producers(Scenario scenario, std::uint64_t seed);

/// Returns why no fault can be added at the steps of the plan, or std::nullopt if it can.
std::optional<std::string> why_not_systematic(const Plan& plan);

/// Runs a plan to find its steps, and returns the cases of a systematic hunt. With depth 2, it also
/// runs the first faults to find the steps of their recovery. The result depends only on the plan
/// and the depth, so that all shards of a hunt get the same cases.
///
/// The producers go on sending while a case lasts. `endless` is the result of endless_producers(),
/// or is empty if the plan comes from a plan file. If only one case is needed and it has one fault,
/// `only_index` saves the time for listing the cases with two.
/// Requires: why_not_systematic() accepts the plan.
/// Fails: A run was interrupted, or the run without an added fault is incomplete, has an idle fault
/// or sends nothing. The error is the outcome of that run.
sim::Result<ListedCases, Outcome> list_cases(
    const Plan& plan, const std::vector<ProducerPlan>& endless, int depth, RunPlansOptions options,
    std::optional<std::uint64_t> only_index = std::nullopt);

}  // namespace assize::scenarios
