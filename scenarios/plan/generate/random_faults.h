#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

/// The upper limit for the expected number of random faults.
inline constexpr std::int64_t kMaxRandomFaults = 10'000;

/// Returns the names of the kinds of faults that [[random_faults]] can draw.
const std::vector<std::string>& random_fault_kinds();
/// Returns the names of the protocol steps ("moments") at which random faults can start.
const std::vector<std::string>& random_moment_names();
bool need_a_topic(const std::vector<std::string>& kinds);
/// Returns an error message if one of the named kinds or moments does not exist in the cluster's
/// mode (KRaft or ZooKeeper).
std::string validate_mode_of(const std::vector<std::string>& names, const ClusterScenario& cluster);

/// Draws the faults of one [[random_faults]] table, ordered by time. The faults may still contain
/// random targets, such as "random broker".
std::vector<FaultPlan> draw_faults(const RandomFaults& process, const Scenario& scenario,
                                   sim::Random& random);

}  // namespace assize::scenarios::format
