#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/tools/serve/gateway/real_clients.h"

namespace assize::scenarios::serve {

struct StandalonePlan {
    Plan plan;
    std::vector<std::string> notes = {};  // About the faults that it lacks.
};

/// Returns a plan in which simulated clients send records at the times of the real ones, with the
/// same partitions, keys and sizes, and read the same topics. It has the faults that began in the
/// session, also those that were added, and another trace.
/// Requires: `clients` have a run of `served` or had one, and Recorder::has_send_lists().
StandalonePlan standalone_plan(const Plan& served, const RealClients& clients);

}  // namespace assize::scenarios::serve
