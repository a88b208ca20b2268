#pragma once

#include <cstdint>

#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Returns the plan with other random numbers from a time on. `seed` selects the future.
Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed);

}  // namespace assize::scenarios
