#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/serve/real_clients.h"

namespace assize::scenarios::serve {

struct StandalonePlan {
    Plan plan;
    std::vector<std::string> notes = {};  // About the faults that it lacks.
};

/// Returns a plan in which simulated clients send records at the times of the real ones, with the
/// same partitions, keys and sizes, and read the same topics. It has another trace.
/// Requires: `clients` have had a run of `served`, with SendList::kKept.
StandalonePlan standalone_plan(const Plan& served, const RealClients& clients);

}  // namespace assize::scenarios::serve
