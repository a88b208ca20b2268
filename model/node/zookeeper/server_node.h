#pragma once

#include "model/node/node.h"
#include "model/types.h"
#include "model/zookeeper/server.h"
#include "model/zookeeper/zab/options.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::broker {

/// The process of one ZooKeeper server, through all its incarnations.
struct ZooKeeperNode {
    zookeeper::zab::PeerOptions options;
    sim::Duration start_up = sim::Duration::zero();
    zookeeper::ServerView* view = nullptr;  // Null if the server is not running.

    /// The body of a sim::Process. Returns if the disk fails or `controls` requests a shutdown.
    void run(sim::Fiber& fiber, NodeControls& controls);
    /// Expires the session that owns a broker's registration. Returns false, and does nothing, if
    /// there is none or this server is not the leader.
    bool expire_session(BrokerId broker) const;
};

}  // namespace assize::model::broker
