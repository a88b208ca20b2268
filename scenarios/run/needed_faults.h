#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// faults_needed_for() starts its reruns only if it expects them to have at most this many events,
/// which take one or two seconds. It gives up after three times as many.
inline constexpr std::int64_t kEventsOfReruns = 1'500'000;

/// Returns a copy of the plan in which one fault never starts. The other faults keep their numbers,
/// so all events before the disabled fault stay the same.
Plan without_fault(const Plan& plan, std::size_t fault);

/// Finds the faults that cause the main effect that a run reports. It reruns the plan without
/// each fault in turn. If several faults can each cause the effect, the earliest of them counts as
/// needed. The returned faults together are therefore enough to cause the effect. Returns the
/// indexes of the faults in the plan, in ascending order. The list is empty if the effect occurs
/// without any fault.
///
/// Returns std::nullopt if the reruns would need more than `events_most` events in total, or if a
/// rerun has no verdict. The limit counts events instead of time, so that the output is the same on
/// every machine. `options` apply to the reruns, and should not write any files.
std::optional<std::vector<std::int64_t>> faults_needed_for(const Plan& plan,
                                                           const checkers::Verdict& verdict,
                                                           std::int64_t events,
                                                           std::int64_t events_most,
                                                           RunOptions options = {});

}  // namespace assize::scenarios
