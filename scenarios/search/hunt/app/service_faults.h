#pragma once

#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/hunt/app/observed_requests.h"

namespace assize::scenarios {

/// Returns the plan with up to three optional faults that concern its services. Each one starts at
/// a message in `seen`, or at a time if the application has sent nothing to the service. Their
/// durations add up to at most `time`, but faults of one second are always allowed.
/// Requires: The plan has a service.
Plan with_service_faults(Plan plan, const std::vector<ServiceRequests>& seen, sim::Duration time);

}  // namespace assize::scenarios
