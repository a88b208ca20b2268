#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "model/planted_bug.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// The allowed values of `cluster.zookeepers`. Even sizes are excluded, because they tolerate no
/// more failures than the next smaller odd size.
inline constexpr std::array<std::int32_t, 4> kEnsembleSizes{0, 1, 3, 5};
inline bool is_ensemble_size(std::int64_t size) {
    return sim::contains(kEnsembleSizes, size);
}

/// The cluster mode that a part of a scenario requires. kNone means that both modes work.
enum class ModeNeed : std::uint8_t { kNone, kKraft, kZooKeeper };

/// Returns the mode that a node name such as "controller-101" requires. The node need not exist.
ModeNeed need_of_node(std::string_view name);
/// Returns the mode that an event such as "kraft_election_won" requires.
ModeNeed need_of_event(std::string_view name);
ModeNeed need_of(model::PlantedBug bug);
/// Returns the mode that the action itself requires. The action's targets are not considered.
ModeNeed need_of(const FaultAction& action);

/// Returns the release that the brokers of a cluster run.
inline model::config::Release release_of(std::int32_t zookeepers) {
    return zookeepers > 0 ? model::config::Release::k3_9 : model::config::Release::k4_4;
}

bool is_met(ModeNeed need, const ClusterScenario& cluster);

/// Checks that a cluster with this number of ZooKeeper servers has the required mode. Returns an
/// error message that starts with `what`, or an empty string if the mode is right.
std::string validate_mode(std::string_view what, ModeNeed need, std::int32_t zookeepers);
inline std::string validate_mode(std::string_view what, ModeNeed need,
                                 const ClusterScenario& cluster) {
    return validate_mode(what, need, cluster.zookeepers);
}
/// Like validate_mode(), but checks the mode that a planted bug requires.
std::string validate_bug(model::PlantedBug bug, std::int32_t zookeepers);

}  // namespace assize::scenarios
