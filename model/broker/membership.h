#pragma once

#include <optional>

#include "model/events/broker.h"
#include "model/types.h"
#include "sim/fiber.h"

namespace assize::model::broker {

class Broker;

/// The way in which one incarnation of a broker joins the cluster, learns its metadata and leaves.
/// It owns the Broker and determines the order of its start, which differs between KRaft and
/// ZooKeeper.
class ClusterMembership {
public:
    virtual ~ClusterMembership() = default;

    /// Runs the broker. Returns when it has shut down, by itself or on request.
    virtual void run(sim::Fiber& fiber) = 0;
    /// Starts a controlled shutdown, which first transfers the leaderships. Does not wait.
    virtual void begin_controlled_shutdown() = 0;
    /// Starts a shutdown without that. Does not wait.
    virtual void shut_down() = 0;

    virtual const Broker& broker() const = 0;
    virtual BrokerState state() const = 0;
    /// Returns the epoch of the last registration, or none before the first. With ZooKeeper it
    /// changes with each session.
    virtual std::optional<BrokerEpoch> epoch() const = 0;
};

}  // namespace assize::model::broker
