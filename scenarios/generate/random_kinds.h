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
    Target target;  // After the random choice: "broker-1", "leader(orders-0)".
};

/// A type of fault that [[random_faults]] can draw. Several types can have the same FaultKind.
struct RandomKind {
    std::string_view name;
    /// The result may still contain random partitions.
    FaultAction (*draw)(RandomScene& scene);
    bool needs_topic = false;
    ModeNeed mode = ModeNeed::kNone;
};

std::span<const RandomKind> random_kinds();

/// Returns true if a consumer with these keys uses the protocol of KIP-848.
bool has_consumer_protocol(const model::config::Settings& config);
inline bool has_consumer_protocol(const ConsumerScenario& consumers) {
    return has_consumer_protocol(consumers.config);
}

/// The work that nodes have only in some runs.
struct OptionalWork {
    bool compaction;
    bool groups;
    bool transactions;
};
/// Returns the points that the nodes of such a run pass.
std::vector<model::DelayPoint> delay_points_of(const ClusterScenario& cluster, OptionalWork work);

/// The number of entries in apis_of() for an API that is sent all the time. Others have fewer.
inline constexpr int kOftenSent = 3;
/// Returns all APIs that the nodes, the clients and the operator of a scenario send.
std::vector<std::string> apis_of(const Scenario& scenario);

}  // namespace assize::scenarios::format
