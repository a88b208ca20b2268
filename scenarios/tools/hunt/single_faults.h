#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/batch/workers/workers.h"

namespace assize::scenarios {

/// The number of runs for each kind of fault.
inline constexpr std::size_t kRunsOfSingleFault = 8;

/// Finds the kinds of faults that lose acknowledged records by themselves. A run has several kinds,
/// so each is tried alone: in the first plans of `seeds` that have it, without their other faults.
/// Returns the results by the name of the kind; those so far once `has_to_stop` returns true.
std::map<std::string, SingleFault> try_single_faults(const Workers::MakePlan& plan_of,
                                                     const std::vector<std::uint64_t>& seeds,
                                                     const Workers::Options& options,
                                                     const std::function<bool()>& has_to_stop);

}  // namespace assize::scenarios
