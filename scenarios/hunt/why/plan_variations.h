#pragma once

#include <cstddef>
#include <cstdint>

#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns the plan with one fault that never begins. All events before that fault are the same,
/// because the other faults keep their numbers.
Plan without_fault(const Plan& plan, std::size_t fault);

/// Returns the plan with other random numbers from a time on. `seed` selects the future.
Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed);

}  // namespace assize::scenarios
