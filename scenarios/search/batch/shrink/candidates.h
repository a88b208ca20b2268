#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// The parts of a plan that shrinking must not change.
enum class Fixed : std::uint8_t {
    kNothing,
    kCluster,
    kClusterAndClients,  // The topics are also fixed. The records that producers send can change.
};

/// Returns true if the parts that `fixed` names are the same in both plans.
bool keeps_fixed_parts(const Plan& plan, const Plan& candidate, Fixed fixed);

/// A lazy sequence of simpler variations of a plan, used by shrink() and by RapidCheck. Each
/// candidate differs from the plan, and may be invalid. To remove the faults, for example, the
/// sequence first tries to remove all of them. It then tries each half, each quarter, and so on
/// down to single faults.
/// Source: Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input" (2002).
class Candidates {
public:
    struct Options {
        Fixed fixed = Fixed::kNothing;
        /// True if the plan is safe to run in this process. Some simplifications need such a run
        /// (see Simplification::runs_plan).
        bool may_run_plan = false;
    };

    Candidates(Plan plan, Options options);

    /// Returns up to `most` further candidates, all of the same kind. Returns an empty list when no
    /// candidates are left.
    std::vector<Plan> next(std::size_t most);
    /// Makes `plan` the plan from which further candidates are derived. `index` is the position of
    /// `plan` in the last result of next(). The kinds of candidates that have already been tried
    /// are not repeated.
    void accept(Plan plan, std::size_t index);

private:
    /// Returns the candidate at `position_` and advances. Returns std::nullopt if the current kind
    /// has no more candidates.
    std::optional<Plan> generate();

    Plan plan_;
    Options options_;
    /// The number of the step that currently generates candidates. The steps are the entries of
    /// kShortenings, then those of all_parts(), and then those of kClarifications.
    std::size_t step_ = 0;
    /// The number of parts to remove at once. 0 if it is not set yet or there are no parts.
    std::size_t chunk_ = 0;
    /// Where the next candidate comes from. In a step that removes parts, this is the index of the
    /// first part to remove. In other steps, it is an index in `simplified_`.
    std::size_t position_ = 0;
    std::optional<std::vector<Plan>> simplified_;
    /// For each candidate that next() last returned, the value of `position_` that generated it.
    std::vector<std::size_t> positions_;
};

}  // namespace assize::scenarios
