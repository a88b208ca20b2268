#pragma once

#include <functional>
#include <optional>

#include "model/broker/node_setup.h"
#include "model/controller/kraft/listener.h"
#include "model/events/broker.h"
#include "model/metadata/image.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::broker {

class Broker;

/// A read-only view of a running node, for tests and for code that runs the
/// simulation.
class NodeView {
public:
    virtual ~NodeView() = default;

    /// Returns the metadata image of this node.
    virtual const metadata::MetadataImage& image() const = 0;
    /// Returns the leader of the quorum, as known to this node. With ZooKeeper: the controller and
    /// its epoch.
    virtual kraft::LeaderAndEpoch quorum_leader() const = 0;
    /// Returns true if its controller is active, as far as it knows.
    virtual bool is_active_controller() const = 0;
    /// Returns null if no broker runs in it, or not yet.
    virtual const Broker* running_broker() const = 0;
    /// Returns kNotRunning for a controller without a broker.
    virtual BrokerState broker_state() const = 0;
    /// Returns the epoch of its broker's last registration, if any.
    virtual std::optional<BrokerEpoch> broker_epoch() const = 0;
};

/// Controls of a node's process, through all its incarnations, similar to
/// signals.
class NodeControls {
public:
    /// Requests a clean shutdown, like SIGTERM. The process ends when it is complete.
    void request_shutdown() {
        shutdown_requested_ = true;
        changed_.notify_all();
    }
    /// The ids for all later starts of the process.
    std::optional<StartIds> ids;
    /// Returns null if the process is not running.
    const NodeView* view() const { return view_; }

    /// Waits until the process has started up, which takes `time`. Called first in each
    /// incarnation.
    /// Returns false if a shutdown was requested meanwhile: the process then ends at once, like a
    /// JVM without a signal handler.
    bool start_up(sim::Fiber& fiber, sim::Duration time);
    /// Runs `body` in a fiber of its own until it returns or a shutdown is requested. Then it is
    /// killed, unless `ends_by_itself` is given and returns true.
    void run_until_shutdown(sim::Fiber& fiber, const sim::FiberBody& body,
                            const std::function<bool()>& ends_by_itself = {});

private:
    friend class Node;
    friend class ZkNode;

    bool shutdown_requested_ = false;
    sim::Condition changed_;
    const NodeView* view_ = nullptr;
};

/// Returns `setup` with the ids and the IP address that the node has at this start.
NodeSetup setup_at_start(NodeSetup setup, const NodeControls& controls, const sim::Host& host);

/// Runs a process of a KRaft cluster: a broker, a controller, or both.
/// The body of a sim::Process.
void run_node(sim::Fiber& fiber, const NodeSetup& setup, NodeControls& controls);

}  // namespace assize::model::broker
