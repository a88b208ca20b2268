#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/batch/outcome.h"
#include "scenarios/batch/shrink/shrink.h"
#include "scenarios/plan/plan.h"
#include "scenarios/tools/inspect/why/futures.h"
#include "sim/time.h"

namespace assize::scenarios {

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

}  // namespace assize::scenarios
