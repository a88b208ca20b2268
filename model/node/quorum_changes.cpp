#include "model/node/quorum_changes.h"

#include <algorithm>

#include "model/types.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

template <class Response>
Response refuse_change(wire::ErrorCode error, std::string_view message) {
    return {.error_code = error, .error_message = std::string(message)};
}

/// Rejects either request after the common checks of the cluster id and the voter.
template <class Response, class Request>
Response refuse_voter(std::string_view cluster_id, const Request& request) {
    if (request.cluster_id && *request.cluster_id != cluster_id) {
        return refuse_change<Response>(wire::ErrorCode::kInconsistentClusterId,
                                       "The cluster has another id.");
    }
    if (request.voter_id < 0 || request.voter_directory_id.is_zero()) {
        return refuse_change<Response>(wire::ErrorCode::kInvalidRequest,
                                       "The request names no voter with a directory.");
    }
    return refuse_change<Response>(wire::ErrorCode::kUnsupportedVersion,
                                   "Voters can only change from kraft.version 1 on.");
}

}  // namespace

wire::AddRaftVoterResponse add_voter(std::string_view cluster_id,
                                     const wire::AddRaftVoterRequest& request) {
    auto response = refuse_voter<wire::AddRaftVoterResponse>(cluster_id, request);
    const bool has_address = std::ranges::any_of(
        request.listeners, [](const auto& each) { return each.name == kControllerListener; });
    if (response.error_code == wire::ErrorCode::kUnsupportedVersion && !has_address) {
        return refuse_change<wire::AddRaftVoterResponse>(
            wire::ErrorCode::kInvalidRequest, "The request has no address for controllers.");
    }
    return response;
}

wire::RemoveRaftVoterResponse remove_voter(std::string_view cluster_id,
                                           const wire::RemoveRaftVoterRequest& request) {
    return refuse_voter<wire::RemoveRaftVoterResponse>(cluster_id, request);
}

wire::UnregisterControllerResponse unregister_controller(
    const Voters& voters, const wire::UnregisterControllerRequest& request) {
    using Response = wire::UnregisterControllerResponse;
    if (!voters.contains(BrokerId(request.controller_id))) {
        return refuse_change<Response>(wire::ErrorCode::kControllerIdNotRegistered,
                                       "No controller is registered with that id.");
    }
    return refuse_change<Response>(wire::ErrorCode::kInvalidRequest,
                                   "The controller is a voter of the quorum.");
}

}  // namespace assize::model::broker
