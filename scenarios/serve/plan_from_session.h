#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/serve/gateway/real_clients.h"

namespace assize::scenarios::serve {

struct StandalonePlan {
    Plan plan;
    std::vector<std::string> notes = {};  // Notes about the faults that were left out of the plan.
};

/// Converts a session to a plan that needs no real clients. Simulated producers send records at the
/// same times as the real producers did, with the same partitions, keys and sizes. Simulated
/// consumers read the same topics. The plan has all faults that started in the session, including
/// faults that the user added. Its trace differs from the session's trace.
/// Requires: `clients` belongs to a current or finished run of `served`, and
/// Recorder::has_send_lists() is true.
StandalonePlan standalone_plan(const Plan& served, const RealClients& clients);

}  // namespace assize::scenarios::serve
