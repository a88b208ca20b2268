#pragma once

#include "model/broker/client_quota_manager.h"
#include "model/broker/node_setup.h"
#include "model/broker/request_table.h"
#include "model/broker/rights.h"
#include "model/controller/kraft/raft_node.h"
#include "model/controller/quorum_controller.h"

namespace assize::model::broker {

/// Objects that the handlers of a controller's requests use.
struct ControllerServices {
    const NodeSetup& setup;
    kraft::RaftNode& quorum;
    controller::QuorumController& controller;
    ClientQuotaManager quotas{setup.config};
    const NodeAuthorizer* authorizer = nullptr;  // Null if none is configured.

    Rights rights(const rpc::RequestContext& request) const { return {authorizer, request}; }
};

/// Returns the APIs that a controller supports: for other nodes of the quorum, for brokers (their
/// own requests, and their clients' requests in envelopes), and for admin clients that connect
/// directly.
const RequestTable<ControllerServices>& controller_requests();

}  // namespace assize::model::broker
