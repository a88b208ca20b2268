#pragma once

#include "model/broker/node_setup.h"
#include "model/node/node.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Runs the process of a broker in a cluster with ZooKeeper: the body of a sim::Process.
///
/// It ends with a NodeFailed if it has no connection to ZooKeeper after
/// `zookeeper.connection.timeout.ms`, or if its log directories are of another cluster than
/// /cluster/id. A shutdown during the start ends it at once, and leaves its session open.
/// Source: Kafka 3.9, KafkaServer.startup.
void run_zk_node(sim::Fiber& fiber, const NodeSetup& setup, NodeControls& controls);

}  // namespace assize::model::broker
