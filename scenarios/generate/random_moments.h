#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

/// An event that belongs to a moment of a protocol.
struct MomentEvent {
    /// The type of process that emits the event, if it can be a target of faults.
    enum class By : std::uint8_t { kBroker, kController, kZooKeeper, kClient };

    std::string_view event;
    By by = By::kBroker;
    bool has_partition = false;  // True if its subject is a partition such as "orders-0".
};

/// A moment of a protocol at which [[random_faults]] can begin. Most bugs need a fault in the
/// middle of a change, and faults at uniform times rarely meet one.
struct RandomMoment {
    std::string_view name;
    std::span<const MomentEvent> events;
    ModeNeed mode = ModeNeed::kNone;
};
std::span<const RandomMoment> random_moments();

/// Draws a start after `since`: shortly after an event of one of these moments. Often the event
/// concerns `target`, which is a process or a role of a partition.
/// Requires: `moments` is not empty, and contains names of random_moments() that the cluster has.
AtEvent draw_moment(std::span<const std::string> moments, sim::Duration since, const Target& target,
                    const ClusterScenario& cluster, sim::Random& random);

}  // namespace assize::scenarios::format
