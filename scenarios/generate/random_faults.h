#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

/// Maximum for the average number of random faults.
inline constexpr std::int64_t kRandomFaultsMost = 10'000;

/// Returns the types of faults that [[random_faults]] can draw, as in name_of().
const std::vector<std::string>& random_fault_kinds();
/// Returns the moments at which random faults can begin.
const std::vector<std::string>& random_moment_names();
bool need_a_topic(const std::vector<std::string>& kinds);
/// Returns an error message if one of these kinds or moments needs the other mode of the cluster.
std::string validate_mode_of(const std::vector<std::string>& names, const ClusterScenario& cluster);

/// Draws the faults of one [[random_faults]] table, ordered by time. Their targets can still be
/// random.
std::vector<FaultPlan> draw_faults(const RandomFaults& process, const Scenario& scenario,
                                   sim::Random& random);

}  // namespace assize::scenarios::format
