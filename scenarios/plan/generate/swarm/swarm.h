#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// The shortest faults phase that a scenario from draw_swarm() can have. The generated clients
/// start, join and leave within this time.
inline constexpr sim::Duration kShortestFaultsOfSwarm = sim::Duration::seconds(3);

struct SwarmSettings {
    /// The length of the faults phase, which must be at least kShortestFaultsOfSwarm. The phase is
    /// extended only if the run's first Episode (a sequence of related faults) needs more time.
    sim::Duration faults = sim::Duration::seconds(20);
    FeatureChances features = {};
    /// The number of ZooKeeper servers in every run, or 0 for KRaft. If this is empty, one run in
    /// five uses ZooKeeper.
    std::optional<std::int32_t> zookeepers = std::nullopt;
    /// A bug to plant in every run. If the bug needs KRaft or ZooKeeper, every run uses that mode.
    /// Requires: `zookeepers` does not select the other mode.
    std::optional<model::PlantedBug> bug = std::nullopt;
    std::int32_t first_broker_id = 1;  // 0 or 1.
};

/// Draws a random scenario, including its topology, configuration, topics, clients and kinds of
/// faults. plan_of() later draws the individual records and faults.
///
/// Each seed enables only some features, and varies their intensity. A run that does everything at
/// once would reach few rare states ("swarm testing", Groce et al. 2012).
Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings = {});
/// Like the function above, but takes all choices from `source`. The seed is only stored in the
/// scenario.
Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings, const Draws& source);

/// Draws topics and clients for a cluster, but no faults. Transactions and groups are drawn only if
/// the cluster has at least three brokers. Groups also need group.min.session.timeout.ms <= 500.
Scenario draw_workload_for(const ClusterScenario& cluster, const Draws& source);

/// Returns the plan that `assize hunt` runs for this seed if no scenario file is given.
Plan draw_plan(std::uint64_t seed, const SwarmSettings& settings = {});

// The following functions serve a hunt that is based on a scenario file. The file's [hunt] table
// defines what may vary (see docs/guides/hunt.md).

/// Draws one value for each key of HuntScenario::vary, and returns the settings in the "key=value"
/// form of `--set`. The caller must read the file again with these settings.
std::vector<std::string> draw_settings(const Scenario& scenario, std::uint64_t seed);

/// Returns the plan for a seed. It draws the scenario's own random parts, and the random parts that
/// the [hunt] table adds. Without a [hunt] table, the result is the same as from plan_of().
Plan draw_plan(const Scenario& scenario, std::uint64_t seed);
/// Like the function above, but takes the choices for the [hunt] table from `source`.
Plan draw_plan(const Scenario& scenario, std::uint64_t seed, const Draws& source);

/// Returns the plan for a single run outside a hunt. The [hunt] table applies only if
/// HuntScenario::in_runs is set.
Plan plan_of_single_run(const Scenario& scenario, std::uint64_t seed);

}  // namespace assize::scenarios
