#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// The number of events that the runs without each fault may have in all. They take a second or
/// two.
inline constexpr std::int64_t kEventsOfReruns = 1'500'000;

/// Returns the plan with one fault that never begins. All events before that fault are the same,
/// because the other faults keep their numbers.
Plan without_fault(const Plan& plan, std::size_t fault);

/// Finds the faults without which the headline of a run does not occur: it runs the plan again
/// without each fault. Of several faults that can stand in for one another, it keeps the earliest,
/// so the result is also sufficient. Returns their places in the plan, in order. The list is empty
/// if the headline occurs without any fault.
///
/// Returns none if the runs would need more than `events_most` events in all, or if one of them has
/// no verdict. The limit counts events and not time, so the output is the same on every machine.
/// `options` apply to the further runs, which should write no files.
std::optional<std::vector<std::int64_t>> faults_needed_for(const Plan& plan,
                                                           const checkers::Verdict& verdict,
                                                           std::int64_t events,
                                                           std::int64_t events_most,
                                                           RunOptions options = {});

}  // namespace assize::scenarios
