#pragma once

#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/proxy/real_time_loop.h"
#include "scenarios/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// Does before a run the work for which new JVMs need seconds and the model does not, so that the
/// times of the plan mean the same on both. It creates the internal topics that the clients would
/// create when they start, and writes, reads and deletes a topic on all brokers. Then it waits
/// until all replicas are in sync. A step that fails is left out: the plan may forbid it.
/// Requires: all brokers serve.
void finish_cold_start(sim::Fiber& fiber, const Plan& plan, const ClusterUnderTest& cluster,
                       RealTimeLoop& loop, const Addresses& addresses);

}  // namespace assize::scenarios::real
