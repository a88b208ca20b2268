#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "scenarios/launch/load_plan.h"
#include "scenarios/search/batch/results/case_results.h"
#include "scenarios/search/batch/systematic/cases.h"
#include "scenarios/search/hunt/hunt.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Lists the cases of the plan of the first seed, and makes them the plans of the hunt. The time
/// that this takes is subtracted from the budget, and `on_wait` is called often meanwhile. If the
/// plan fails or has no verdict without an added fault, the hunt has only that run, and no cases.
/// Requires: `options.systematic` is set.
/// Fails: The plan has no steps, --case names a case that cannot be listed, or the budget ends.
sim::Result<HuntOptions, LoadError> with_systematic_source(HuntOptions options,
                                                           const std::function<void()>& on_wait);

/// Appends the cases that `results` does not have yet, and states what they do not vary.
void describe_cases(const FaultCases& cases, const HuntOptions& options, CaseResults& results);

/// Returns the command that runs the case with this index alone, and draws its timeline.
std::string command_of_case(const CaseResults& results, std::uint64_t index);

}  // namespace assize::scenarios
