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

/// Measures how likely a failure is at one point of a run, by counting the futures that fail. A
/// future is a rerun that is identical to the original run until `from`. After that time, it has
/// the same faults, but different random latencies, timeouts and torn pages.
struct Likelihood {
    sim::Instant from;
    int futures = 0;  // The number of reruns that reached a verdict.
    int failed = 0;
    bool is_certain() const { return futures > 0 && failed == futures; }
};

/// The causes of a failure, found by running variations of its plan.
struct Explanation {
    Failure failure = {};
    /// The faults that the failure needs. Removing any one of them prevents the failure.
    std::vector<NeededFault> needed = {};

    /// The likelihood of the failure before and after one step of the witness. The witness is the
    /// short list of events that shows how the violation happened.
    struct Step {
        Likelihood before;  // For reruns that diverge shortly before the step.
        Likelihood after;   // For reruns that diverge right after the step.
    };
    std::vector<Step> steps = {};  // One entry for each step, in chronological order.

    /// Returns the index of the step that made the failure certain. All reruns fail if they diverge
    /// from the original run after this step or after any later step. Returns std::nullopt if there
    /// is no such step, or if the failure was already certain before the first step.
    std::optional<std::size_t> point_of_no_return() const;
};

struct ExplainOptions {
    Judged judged = Judged::kPromises;
    int workers = 1;
    /// The number of reruns with different random numbers for each point in time (see Likelihood).
    /// The value 0 disables these reruns.
    int futures = 8;
    int wall_seconds = 60;  // The real-time limit for finding the faults that the failure needs.
    std::function<bool()> interrupted = {};
};

/// Estimates how likely the failure is if the run continues from just before a step, and from just
/// after it. `steps` has the times of the steps, in ascending order.
std::vector<Explanation::Step> likelihoods_around(const Plan& plan, const std::string& property,
                                                  const std::vector<sim::Instant>& steps,
                                                  const ExplainOptions& options);

/// Explains why a guarantee is violated in the run of a plan. `steps` contains the times of the
/// events that led to the violation. Returns std::nullopt if running the plan again does not
/// violate the guarantee. This happens if another version of Assize made the original run.
std::optional<Explanation> explain(const Plan& plan, const std::string& property,
                                   const std::vector<sim::Instant>& steps,
                                   const ExplainOptions& options);

/// Returns a plan that uses different random numbers after the time `from`. `seed` selects these
/// numbers.
Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed);

}  // namespace assize::scenarios
