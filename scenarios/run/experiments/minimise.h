#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Indexes into Plan::faults.
using FaultSet = std::vector<std::size_t>;

/// Whether a plan has the effect that is being explained.
enum class Shows : std::uint8_t { kUnknown, kNo, kYes };

/// Runs a plan with each set of faults, and returns the results in the same order. The list may end
/// after the first kYes. If it ends otherwise, the remaining results are unknown.
using TryFaults = std::function<std::vector<Shows>(const std::vector<FaultSet>&)>;

struct MinimisedFaults {
    /// These faults have shown the effect in a run, unless they are the original set.
    FaultSet faults;
    /// True if runs have shown that the effect disappears without any one of these faults.
    bool is_minimal;
};

/// Returns all faults of a plan in the order of their times. Those that an event triggers come
/// last.
FaultSet faults_by_time(const Plan& plan);

/// Finds the faults that an effect needs. If several faults can each cause it, prefers the one that
/// comes first in `faults`. No set is tried twice.
/// Requires: The effect occurs with `faults`.
/// Source: ddmin, in Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input"
/// (2002). Departs: A part is tried alone only if there are at most three parts.
MinimisedFaults minimise_faults(FaultSet faults, const TryFaults& try_faults);

/// Returns a copy of the plan in which only these faults can start. All faults keep their numbers,
/// so the events before the first disabled fault stay the same.
Plan with_only(Plan plan, const FaultSet& faults);

}  // namespace assize::scenarios
