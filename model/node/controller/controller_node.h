#pragma once

#include "model/broker/cpu.h"
#include "model/broker/node_authorizer.h"
#include "model/broker/node_setup.h"
#include "model/controller/kraft/raft_node.h"
#include "model/controller/quorum_controller.h"
#include "model/controller/raft_client.h"
#include "model/node/controller/controller_requests.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// The controller of a node, for one incarnation: serves the quorum, brokers, and admin clients.
class ControllerNode final : private controller::CommittedSteps {
public:
    /// Requires: the arguments outlive this object. `authorizer` is null if none is configured.
    ControllerNode(const sim::Incarnation& incarnation, const NodeSetup& setup,
                   kraft::RaftNode& quorum, Cpu& cpu, NodeAuthorizer* authorizer);

    controller::QuorumController& controller() { return controller_; }
    /// Serves until the fiber is killed, the port is in use, or the controller has failed.
    void run(sim::Fiber& fiber);

private:
    void on_step(const metadata::MetadataDelta& delta) override;

    controller::LocalRaftClient log_;
    controller::QuorumController controller_;
    ControllerServices services_;
    Cpu& cpu_;
    NodeAuthorizer* const authorizer_;
};

}  // namespace assize::model::broker
