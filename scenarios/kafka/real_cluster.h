#pragma once

#include "scenarios/kafka/inside/unusual_errors.h"
#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// In real time, this file next to the logs maps the time of the run to the date.
/// It has lines such as "0.000 ms is
/// 2026-01-31 12:00:00.250 UTC". A new line is added whenever the run's clock has skipped some real
/// time.
inline constexpr const char* kClockFile = "clock.txt";

/// Creates the cluster of a plan from its prepared nodes. `supervisor` is null in real time. When
/// the cluster is destroyed, it adds what it has noticed to `notes`.
/// Fails: A port of the proxy cannot be opened.
/// Requires: The arguments must outlive the result.
ClusterResult make_real_cluster(sim::Simulation& simulation, const Plan& plan,
                                const Distribution& distribution, Nodes& nodes,
                                supervisor::EventLoop& loop, supervisor::Supervisor* supervisor,
                                std::vector<std::string>& notes, UnusualErrors& unusual);

}  // namespace assize::scenarios::real
