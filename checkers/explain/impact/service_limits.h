#pragma once

#include <vector>

#include "checkers/core/service_limit.h"
#include "checkers/explain/impact/flow.h"
#include "checkers/explain/impact/latencies.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

/// The measurements of a run.
struct ServiceEvidence : OutageEvidence {
    const Latencies& latencies;
    const Flow& flow;
};

/// Returns a verdict for each of RunConfig::limits. While the ledger is provisional, a send that
/// has not ended has not failed, and an outage that goes on counts up to the present.
std::vector<LimitVerdict> check_service_limits(const ServiceEvidence& evidence);

}  // namespace assize::checkers
