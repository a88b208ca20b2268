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
    kClusterAndClients,  // Also the topics. The records that producers send can change.
};

/// The lazy sequence of simpler variations of a plan, for shrink() and for RapidCheck. Each
/// differs from the plan, and can be invalid. Parts are removed all at once, then in halves,
/// quarters and so on down to single ones.
/// Source: Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input" (2002).
class Candidates {
public:
    struct Options {
        Fixed fixed = Fixed::kNothing;
        bool may_run_plan = false;  // In this process: see Simplification::runs_plan.
    };

    Candidates(Plan plan, Options options);

    /// Returns the next candidates, at most `most` and all of one kind. Empty at the end.
    std::vector<Plan> next(std::size_t most);
    /// Continues with variations of `plan`, which had that index in the last result of next().
    /// The kinds of candidates before it are not repeated.
    void accept(Plan plan, std::size_t index);

private:
    /// Returns the candidate at `position_` and advances. None at the end of its kind.
    std::optional<Plan> generate();

    Plan plan_;
    Options options_;
    std::size_t step_ = 0;      // Index in kShortenings, all_parts() and kClarifications, joined.
    std::size_t chunk_ = 0;     // Number of parts to remove at once. 0: not set yet, or no parts.
    std::size_t position_ = 0;  // The first part to remove, or the index in `simplified_`.
    std::optional<std::vector<Plan>> simplified_;
    std::vector<std::size_t> positions_;  // Of the last result of next().
};

}  // namespace assize::scenarios
