#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The share of the futures of a run in which a property still breaks. A future is the same run up
/// to `from`, and then has other latencies, timeouts and torn pages. The faults of the plan remain.
struct Likelihood {
    sim::Instant from;
    int futures = 0;  // Runs that came to a verdict.
    int failed = 0;
    bool is_certain() const { return futures > 0 && failed == futures; }
};

struct FuturesOptions {
    int futures = 8;  // For each time.
    int workers = 1;
    Judged judged = Judged::kPromises;
    std::function<bool()> interrupted = {};
};

/// Returns the likelihood from each of these times on, in the same order. If interrupted, some have
/// fewer futures.
std::vector<Likelihood> likelihoods(const Plan& plan, const std::string& property,
                                    const std::vector<sim::Instant>& times,
                                    const FuturesOptions& options);

}  // namespace assize::scenarios
