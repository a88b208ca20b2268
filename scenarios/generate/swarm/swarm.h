#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/generate/swarm/features.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// The shortest faults phase of the swarm: clients start, join and leave within that time.
inline constexpr sim::Duration kShortestFaultsOfSwarm = sim::Duration::seconds(3);

struct SwarmSettings {
    /// The length of the faults phase, at least kShortestFaultsOfSwarm. A run exceeds it only if
    /// its first episode does.
    sim::Duration faults = sim::Duration::seconds(20);
    FeatureChances features = {};
    /// The size of the ensemble in all runs; 0 for KRaft. None: a fifth of the runs have one.
    std::optional<std::int32_t> zookeepers = std::nullopt;
    /// Planted in all runs. If it needs KRaft or ZooKeeper, all runs have that mode.
    /// Requires: `zookeepers` does not contradict it.
    std::optional<model::PlantedBug> bug = std::nullopt;
    std::int32_t first_broker_id = 1;  // 0 or 1.
};

/// Draws a random scenario: topology, configuration, topics, clients and kinds of faults. Each seed
/// uses only some of the features, and each of them with another intensity ("swarm testing",
/// Groce et al. 2012), because a run that does everything at once reaches few rare states.
/// The scenario contains everything that was drawn; plan_of() then draws its records and faults.
Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings = {});
/// The same with the choices of `source`. The seed is only stored.
Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings, const Draws& source);

/// Draws topics and clients for a cluster, without faults. Transactions need three brokers; groups
/// also need group.min.session.timeout.ms <= 500.
Scenario draw_workload_for(const ClusterScenario& cluster, const Draws& source);

/// Returns the plan of a seed in the default hunt.
Plan draw_plan(std::uint64_t seed, const SwarmSettings& settings = {});

// The hunt of a scenario file, with the bounds of its [hunt] table (docs/scenarios.md).

/// Returns the settings that a seed draws from HuntScenario::vary, in the form of `--set`. The file
/// has to be read again with them.
std::vector<std::string> draw_settings(const Scenario& scenario, std::uint64_t seed);

/// Returns the plan of a seed: the random parts of the scenario itself, and those that its [hunt]
/// table adds. Without that table this is plan_of().
Plan draw_plan(const Scenario& scenario, std::uint64_t seed);
/// The same, but `source` chooses what the [hunt] table adds.
Plan draw_plan(const Scenario& scenario, std::uint64_t seed, const Draws& source);

/// Returns the plan of a seed outside of a hunt: see HuntScenario::in_runs.
Plan plan_of_single_run(const Scenario& scenario, std::uint64_t seed);

}  // namespace assize::scenarios
