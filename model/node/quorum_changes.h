#pragma once

#include <string_view>

#include "model/broker/node_setup.h"
#include "model/wire/messages/add_raft_voter.h"
#include "model/wire/messages/remove_raft_voter.h"
#include "model/wire/messages/unregister_controller.h"

namespace assize::model::broker {

// Requests that change the members of the controller quorum. The feature kraft.version is at level
// 0: the voters are those of `controller.quorum.voters`, and cannot be changed (KIP-853).

/// Codes: kInconsistentClusterId, kInvalidRequest for a voter without an id, a directory or an
/// address for controllers, else kUnsupportedVersion.
wire::AddRaftVoterResponse add_voter(std::string_view cluster_id,
                                     const wire::AddRaftVoterRequest& request);

/// Codes: like add_voter().
wire::RemoveRaftVoterResponse remove_voter(std::string_view cluster_id,
                                           const wire::RemoveRaftVoterRequest& request);

/// Codes: kControllerIdNotRegistered; kInvalidRequest, since all controllers are voters.
wire::UnregisterControllerResponse unregister_controller(
    const Voters& voters, const wire::UnregisterControllerRequest& request);

}  // namespace assize::model::broker
