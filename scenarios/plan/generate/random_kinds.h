#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/fault.h"
#include "scenarios/plan/scenario.h"
#include "sim/random.h"

namespace assize::scenarios::format {

/// The input for drawing one fault.
struct RandomScene {
    const Scenario& scenario;
    sim::Random& random;
    Target target;  // The target that was already drawn, such as "broker-1" or "leader(orders-0)".
};

/// A type of fault that [[random_faults]] can draw. Several types can have the same FaultKind.
struct RandomKind {
    std::string_view name;
    /// Draws the action. The action may still contain "random partition".
    FaultAction (*draw)(RandomScene& scene);
    bool needs_topic = false;
    ModeNeed mode = ModeNeed::kNone;
};

std::span<const RandomKind> random_kinds();

/// Returns true if a consumer with these settings uses the KIP-848 group protocol.
bool has_consumer_protocol(const model::config::Settings& config);
inline bool has_consumer_protocol(const ConsumerScenario& consumers) {
    return has_consumer_protocol(consumers.config);
}

/// The kinds of work that nodes perform only in some runs.
struct OptionalWork {
    bool compaction;
    bool groups;
    bool transactions;
};
/// Returns the delay points that nodes can reach, given the cluster and its kinds of work.
std::vector<model::DelayPoint> delay_points_of(const ClusterScenario& cluster, OptionalWork work);

/// How many times apis_of() lists an API that is sent constantly. Rare APIs are listed fewer times.
inline constexpr int kOftenSent = 3;
/// Returns all APIs that the nodes and the clients of a scenario send, including the admin client.
/// An API that is sent constantly is listed kOftenSent times, so that it is drawn more often.
std::vector<std::string> apis_of(const Scenario& scenario);

}  // namespace assize::scenarios::format
