#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/batch/outcome.h"
#include "scenarios/batch/shrink/shrink.h"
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

/// The causes of a failure, found by running variations of its plan.
struct Explanation {
    Failure failure = {};
    std::vector<NeededFault> needed = {};  // Without any one of them the failure does not happen.

    /// The likelihood of the failure around a step of the witness.
    struct Step {
        Likelihood before;  // Shortly before the step.
        Likelihood after;   // Right after it.
    };
    std::vector<Step> steps = {};  // In the order of the witness.

    /// Returns the first step after which all futures fail, from this and each later step on. None
    /// if no step is like that, or if they already fail before the first one.
    std::optional<std::size_t> point_of_no_return() const;
};

struct ExplainOptions {
    Judged judged = Judged::kPromises;
    int workers = 1;
    int futures = 8;        // For each time. 0: none.
    int wall_seconds = 60;  // For the search of the needed faults.
    std::function<bool()> interrupted = {};
};

/// Returns the likelihood of the failure around each of these times, which must be ascending.
std::vector<Explanation::Step> likelihoods_around(const Plan& plan, const std::string& property,
                                                  const std::vector<sim::Instant>& steps,
                                                  const ExplainOptions& options);

/// Explains why a property breaks in the run of a plan. `steps`: the times of the witness.
/// Returns none if the property does not break: the run was made by another version.
std::optional<Explanation> explain(const Plan& plan, const std::string& property,
                                   const std::vector<sim::Instant>& steps,
                                   const ExplainOptions& options);

/// Returns the plan with other random numbers from a time on. `seed` selects the future.
Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed);

}  // namespace assize::scenarios
