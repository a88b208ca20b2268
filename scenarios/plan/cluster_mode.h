#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/planted_bug.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// The values of `cluster.zookeepers`. One more server would survive no more failures.
inline constexpr std::array<std::int32_t, 4> kEnsembleSizes{0, 1, 3, 5};
inline bool is_ensemble_size(std::int64_t size) {
    return std::ranges::find(kEnsembleSizes, size) != kEnsembleSizes.end();
}

/// The mode of a cluster that a part of a scenario needs: KRaft, ZooKeeper, or either.
enum class ModeNeed : std::uint8_t { kNone, kKraft, kZooKeeper };

/// `name`: of a node that may not exist, such as "controller-101".
ModeNeed need_of_node(std::string_view name);
/// `name`: of a fact, such as "kraft_election_won".
ModeNeed need_of_event(std::string_view name);
ModeNeed need_of(model::PlantedBug bug);
/// Ignores the targets of the action.
ModeNeed need_of(const FaultAction& action);

/// Returns the release that the brokers of a cluster run.
inline model::config::Release release_of(std::int32_t zookeepers) {
    return zookeepers > 0 ? model::config::Release::k3_9 : model::config::Release::k4_4;
}

bool is_met(ModeNeed need, const ClusterScenario& cluster);

/// Returns an error message that begins with `what` if a cluster with this number of ZooKeeper
/// servers has the other mode, else an empty text.
std::string validate_mode(std::string_view what, ModeNeed need, std::int32_t zookeepers);
inline std::string validate_mode(std::string_view what, ModeNeed need,
                                 const ClusterScenario& cluster) {
    return validate_mode(what, need, cluster.zookeepers);
}
/// The same for a planted bug.
std::string validate_bug(model::PlantedBug bug, std::int32_t zookeepers);

}  // namespace assize::scenarios
