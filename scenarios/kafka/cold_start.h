#pragma once

#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/run/target/cluster_under_test.h"
#include "sim/native/supervisor/event_loop.h"

namespace assize::scenarios::real {

/// Warms up the JVMs before a run. A new JVM needs seconds for some first-time work that the model
/// does much faster. This function triggers that work before the run, so that the work does not
/// distort the timing of the plan.
///
/// The function creates the internal topics that the clients would create when they start. It also
/// writes, reads and deletes a topic on all brokers, and then waits until all replicas are in sync.
/// A step that fails is skipped, because the plan may forbid it.
/// Requires: All brokers are serving requests.
void finish_cold_start(sim::Fiber& fiber, const Plan& plan, const ClusterUnderTest& cluster,
                       supervisor::EventLoop& loop, const Addresses& addresses);

}  // namespace assize::scenarios::real
