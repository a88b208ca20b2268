#include "model/node/controller/controller_requests.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/broker/api_versions_response.h"
#include "model/broker/handlers/sasl.h"
#include "model/broker/node_authorizer.h"
#include "model/broker/request_needs.h"
#include "model/metadata/acls.h"
#include "model/metadata/rejected_responses.h"
#include "model/node/controller/entry_rights.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/add_raft_voter.h"
#include "model/wire/messages/begin_quorum_epoch.h"
#include "model/wire/messages/default_principal_data.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/end_quorum_epoch.h"
#include "model/wire/messages/envelope.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/fetch_snapshot.h"
#include "model/wire/messages/remove_raft_voter.h"
#include "model/wire/messages/unregister_controller.h"
#include "model/wire/messages/vote.h"
#include "sim/host.h"
#include "sim/simulation.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

// Requests that change the members of the controller quorum. The feature kraft.version is at level
// 0: the voters are those of `controller.quorum.voters`, and cannot be changed (KIP-853).

template <class Response>
Response reject_change(wire::ErrorCode error, std::string_view message) {
    return {.error_code = error, .error_message = std::string(message)};
}

/// Rejects either request after the common checks of the cluster id and the voter.
template <class Response, class Request>
Response reject_voter(std::string_view cluster_id, const Request& request) {
    if (request.cluster_id && *request.cluster_id != cluster_id) {
        return reject_change<Response>(wire::ErrorCode::kInconsistentClusterId,
                                       "The cluster has another id.");
    }
    if (request.voter_id < 0 || request.voter_directory_id.is_zero()) {
        return reject_change<Response>(wire::ErrorCode::kInvalidRequest,
                                       "The request names no voter with a directory.");
    }
    return reject_change<Response>(wire::ErrorCode::kUnsupportedVersion,
                                   "Voters can only change from kraft.version 1 on.");
}

/// Codes: kInconsistentClusterId, kInvalidRequest for a voter without an id, a directory or an
/// address for controllers, else kUnsupportedVersion.
wire::AddRaftVoterResponse on_add_raft_voter(sim::Fiber&, ControllerServices& node,
                                             const rpc::RequestContext&,
                                             const wire::AddRaftVoterRequest& request) {
    auto response = reject_voter<wire::AddRaftVoterResponse>(node.setup.cluster_id, request);
    const bool has_address = std::ranges::any_of(
        request.listeners, [](const auto& each) { return each.name == kControllerListener; });
    if (response.error_code == wire::ErrorCode::kUnsupportedVersion && !has_address) {
        return reject_change<wire::AddRaftVoterResponse>(
            wire::ErrorCode::kInvalidRequest, "The request has no address for controllers.");
    }
    return response;
}

/// Codes: like on_add_raft_voter().
wire::RemoveRaftVoterResponse on_remove_raft_voter(sim::Fiber&, ControllerServices& node,
                                                   const rpc::RequestContext&,
                                                   const wire::RemoveRaftVoterRequest& request) {
    return reject_voter<wire::RemoveRaftVoterResponse>(node.setup.cluster_id, request);
}

/// Codes: kControllerIdNotRegistered; kInvalidRequest, since all controllers are voters.
wire::UnregisterControllerResponse on_unregister_controller(
    sim::Fiber&, ControllerServices& node, const rpc::RequestContext&,
    const wire::UnregisterControllerRequest& request) {
    using Rejected = wire::UnregisterControllerResponse;
    if (!node.setup.voters.contains(BrokerId(request.controller_id))) {
        return reject_change<Rejected>(wire::ErrorCode::kControllerIdNotRegistered,
                                       "No controller is registered with that id.");
    }
    return reject_change<Rejected>(wire::ErrorCode::kInvalidRequest,
                                   "The controller is a voter of the quorum.");
}

// Timeout for committing a decision, if the request has none.
constexpr sim::Duration kWriteTimeout = sim::Duration::seconds(30);

// Kafka ignores the timeout of UpdateFeatures.
template <class Request>
sim::Deadline deadline_of(sim::Fiber& fiber, const Request& request) {
    constexpr bool kIgnoresTimeout = std::is_same_v<Request, wire::UpdateFeaturesRequest>;
    if constexpr (requires { request.timeout_ms; } && !kIgnoresTimeout) {
        return fiber.after(sim::Duration::milliseconds(std::max(request.timeout_ms, 0)));
    } else {
        return fiber.after(kWriteTimeout);
    }
}

/// Replaces error codes that clients of that version do not know.
template <class Response>
void use_known_errors(Response&, std::int16_t) {}

void use_known_errors(wire::DeleteTopicsResponse& response, std::int16_t version) {
    if (version >= 3) return;
    for (auto& topic : response.responses) {
        if (topic.error_code != ErrorCode::kTopicDeletionDisabled) continue;
        topic.error_code = ErrorCode::kInvalidRequest;
    }
}

/// The first version of a request that a mutation quota can refuse. 0: it has no mutations.
template <class Request>
constexpr std::int16_t kFirstStrictVersion =
    std::is_same_v<Request, wire::CreateTopicsRequest>       ? 6
    : std::is_same_v<Request, wire::DeleteTopicsRequest>     ? 5
    : std::is_same_v<Request, wire::CreatePartitionsRequest> ? 3
                                                             : 0;

template <class Request>
typename Request::Response decide_within_quota(sim::Fiber& fiber, ControllerServices& node,
                                               const rpc::RequestContext& context,
                                               const Request& request) {
    const sim::Deadline deadline = deadline_of(fiber, request);
    if constexpr (kFirstStrictVersion < Request >> 0) {
        if (node.quotas.is_enabled(node.controller.committed_image())) {
            const bool is_strict = context.header.api_version >= kFirstStrictVersion<Request>;
            const auto kind =
                is_strict ? Charge::Kind::kStrictMutation : Charge::Kind::kPermissiveMutation;
            sim::MonotonicInstant until = fiber.now();
            auto response = node.controller.handle(fiber, request, deadline, [&](auto partitions) {
                const sim::Duration throttle = node.quotas.charge(
                    fiber, node.controller.committed_image(), context, {kind, partitions});
                until = fiber.now() + throttle;
                return !is_strict || throttle == sim::Duration::zero();
            });
            response.throttle_time_ms = throttle_time_ms(until - fiber.now());
            return response;
        }
    }
    return node.controller.handle(fiber, request, deadline);
}

template <class Request>
typename Request::Response ask_controller(sim::Fiber& fiber, ControllerServices& node,
                                          const rpc::RequestContext& context,
                                          const Request& request) {
    auto response = decide_within_quota(fiber, node, context, request);
    use_known_errors(response, context.header.api_version);
    return response;
}

template <class Request>
typename Request::Response ask_quorum(sim::Fiber& fiber, ControllerServices& node,
                                      const rpc::RequestContext&, const Request& request) {
    return node.quorum.handle(fiber, request);
}

wire::ApiVersionsResponse on_api_versions(sim::Fiber&, ControllerServices& node,
                                          const rpc::RequestContext& context,
                                          const wire::ApiVersionsRequest& request) {
    static const rpc::ApiVersionTable offered = versions_of(controller_requests());
    return api_versions_response_to(
        request, context.header.api_version,
        {.cluster_id = node.setup.cluster_id, .node = node.setup.config.node_id}, offered,
        node.controller.committed_image());
}

/// Returns the state of the quorum with the addresses of its voters.
wire::DescribeQuorumResponse on_describe_quorum(sim::Fiber& fiber, ControllerServices& node,
                                                const rpc::RequestContext&,
                                                const wire::DescribeQuorumRequest& request) {
    wire::DescribeQuorumResponse response = node.quorum.handle(fiber, request);
    const bool is_described =
        !response.topics.empty() && !response.topics.front().partitions.empty();
    if (!is_described) return response;
    for (const auto& voter : response.topics.front().partitions.front().current_voters) {
        const sim::Address& address = node.setup.voters.at(BrokerId(voter.replica_id));
        auto& described = response.nodes.emplace_back();
        described.node_id = voter.replica_id;
        described.listeners.push_back(
            {.name = std::string(kControllerListener),
             .host = fiber.process().simulation().host(address.host).name(),
             .port = address.port.value()});
    }
    return response;
}

wire::DescribeAclsResponse on_list_acls(sim::Fiber&, ControllerServices& node,
                                        const rpc::RequestContext&,
                                        const wire::DescribeAclsRequest& request) {
    if (!node.authorizer) return metadata::rejected(request, metadata::no_authorizer());
    return metadata::describe_acls(*node.controller.committed_image().acls, request);
}

/// Calls the handler with as much of the request as its principal has the rights for.
template <class Request, auto handle>
typename Request::Response with_rights(sim::Fiber& fiber, ControllerServices& node,
                                       const rpc::RequestContext& context, const Request& request) {
    if (!node.authorizer) return handle(fiber, node, context, request);
    if (!node.authorizer->is_ready_for(context.principal)) {
        return metadata::rejected(
            request, {ErrorCode::kUnknownServerError, "The authorizer has not loaded its ACLs."});
    }
    constexpr RequestNeeds kNeeds = *needs_at_controller(Request::kApiKey);
    const Rights rights = node.rights(context);
    if (const ErrorCode error = denial_of_request(rights, kNeeds, request);
        error != ErrorCode::kNone) {
        return metadata::rejected(request, {error, "Cluster authorization failed."});
    }
    if constexpr (kNeeds.in_handler[0].is_used()) {
        const EntryRights entries{rights, {node.controller.latest_image(), node.setup.config}};
        return entries.respond(
            request, [&](const Request& allowed) { return handle(fiber, node, context, allowed); });
    } else {
        return handle(fiber, node, context, request);
    }
}

// --- Envelopes.

/// Returns true if the response or a part of it has the error kNotController.
template <class Response>
bool is_not_controller_error(const Response& response) {
    const auto is_not_controller = [](ErrorCode code) { return code == ErrorCode::kNotController; };
    return first_error(response, is_not_controller) != ErrorCode::kNone;
}

/// The content of an envelope.
struct EmbeddedRequest {
    rpc::RequestContext context;
    wire::Reader body;
};

wire::EnvelopeResponse rejected(ErrorCode error) {
    return {.error_code = error};
}

template <class Request>
wire::EnvelopeResponse respond(const rpc::RequestContext& context,
                               const typename Request::Response& response) {
    if (is_not_controller_error(response)) return rejected(ErrorCode::kNotController);
    const std::vector<std::byte> frame =
        wire::encode_response(context.header.correlation_id, context.header.api_version, response);
    return {.response_data =
                wire::Bytes::copy_of(std::span(frame).subspan(wire::kFramePrefixSize))};
}

template <class Request, auto handle>
wire::EnvelopeResponse respond_to_embedded(sim::Fiber& fiber, ControllerServices& node,
                                           EmbeddedRequest& enclosed) {
    const auto request = read_request<Request>(enclosed.context, enclosed.body);
    if (!request) return rejected(ErrorCode::kInvalidRequest);
    return respond<Request>(enclosed.context, handle(fiber, node, enclosed.context, *request));
}

/// An API that can be sent in an envelope, and the function that opens it.
struct EmbeddedRequestRow {
    wire::ApiKey key;
    wire::EnvelopeResponse (*open)(sim::Fiber&, ControllerServices&, EmbeddedRequest&);
};

template <class Request, auto handle>
constexpr EmbeddedRequestRow to_node() {
    return {Request::kApiKey, &respond_to_embedded<Request, &with_rights<Request, handle>>};
}

template <class Request>
constexpr EmbeddedRequestRow to_controller() {
    return to_node<Request, &ask_controller<Request>>();
}

constexpr EmbeddedRequestRow kEnclosed[] = {
    to_controller<wire::CreateTopicsRequest>(),
    to_controller<wire::DeleteTopicsRequest>(),
    to_controller<wire::CreatePartitionsRequest>(),
    to_controller<wire::ElectLeadersRequest>(),
    to_controller<wire::AlterConfigsRequest>(),
    to_controller<wire::IncrementalAlterConfigsRequest>(),
    to_controller<wire::UpdateFeaturesRequest>(),
    to_controller<wire::AlterPartitionReassignmentsRequest>(),
    to_controller<wire::ListPartitionReassignmentsRequest>(),
    to_controller<wire::UnregisterBrokerRequest>(),
    to_controller<wire::AlterClientQuotasRequest>(),
    to_controller<wire::AlterUserScramCredentialsRequest>(),
    to_controller<wire::CreateAclsRequest>(),
    to_controller<wire::DeleteAclsRequest>(),
    to_node<wire::DescribeQuorumRequest, &on_describe_quorum>(),
    to_node<wire::AddRaftVoterRequest, &on_add_raft_voter>(),
    to_node<wire::RemoveRaftVoterRequest, &on_remove_raft_voter>(),
    to_node<wire::UnregisterControllerRequest, &on_unregister_controller>(),
};

/// Returns the principal that an envelope names: see KraftControlPlane::forward().
std::optional<security::Principal> principal_in(const wire::EnvelopeRequest& envelope,
                                                const security::Principal& sender) {
    if (!envelope.request_principal) return sender;
    if (envelope.request_principal->empty()) return security::Principal();
    wire::Reader reader(*envelope.request_principal);
    if (reader.int16() != 0) return std::nullopt;
    const auto data = wire::decode<wire::DefaultPrincipalData>(reader, 0);
    if (!data || data->type != "User") return std::nullopt;
    return security::Principal{data->name};
}

wire::EnvelopeResponse on_envelope(sim::Fiber& fiber, ControllerServices& node,
                                   const rpc::RequestContext& context,
                                   const wire::EnvelopeRequest& envelope) {
    if (!node.controller.is_active()) return rejected(ErrorCode::kNotController);
    wire::Reader reader(envelope.request_data);
    auto header = wire::decode_request_header(reader);
    if (!header) return rejected(ErrorCode::kInvalidRequest);
    const auto row = std::ranges::find(kEnclosed, header->api_key, &EmbeddedRequestRow::key);
    if (row == std::end(kEnclosed)) return rejected(ErrorCode::kInvalidRequest);
    const auto principal = principal_in(envelope, context.principal);
    if (!principal) return rejected(ErrorCode::kPrincipalDeserializationFailure);
    EmbeddedRequest enclosed{{.header = std::move(*header),
                              .peer = context.peer,
                              .message = context.message,
                              .size_bytes = envelope.request_data.size(),
                              .principal = *principal},
                             std::move(reader)};
    return row->open(fiber, node, enclosed);
}

// --- The table.

template <class Request, auto handle>
RequestRow<ControllerServices> to_node(std::int16_t min, std::int16_t max) {
    return row<ControllerServices, Request, &with_rights<Request, handle>>(min, max);
}

template <class Request>
RequestRow<ControllerServices> to_quorum(std::int16_t min, std::int16_t max) {
    return to_node<Request, &ask_quorum<Request>>(min, max);
}

template <class Request>
RequestRow<ControllerServices> to_controller(std::int16_t min, std::int16_t max) {
    return to_node<Request, &ask_controller<Request>>(min, max);
}

RequestTable<ControllerServices> make_controller_table() {
    return {
        to_quorum<wire::FetchRequest>(4, 18),
        to_quorum<wire::VoteRequest>(0, 2),
        to_quorum<wire::BeginQuorumEpochRequest>(0, 1),
        to_quorum<wire::EndQuorumEpochRequest>(0, 1),
        to_node<wire::DescribeQuorumRequest, &on_describe_quorum>(0, 2),
        to_quorum<wire::FetchSnapshotRequest>(0, 1),
        to_controller<wire::AlterPartitionRequest>(2, 3),
        to_controller<wire::BrokerRegistrationRequest>(0, 4),
        to_controller<wire::BrokerHeartbeatRequest>(0, 2),
        to_controller<wire::AllocateProducerIdsRequest>(0, 0),
        to_controller<wire::ControllerRegistrationRequest>(0, 0),
        to_controller<wire::AssignReplicasToDirsRequest>(0, 0),
        to_controller<wire::CreateTopicsRequest>(2, 7),
        to_controller<wire::DeleteTopicsRequest>(1, 6),
        to_controller<wire::CreatePartitionsRequest>(0, 3),
        to_controller<wire::ElectLeadersRequest>(0, 2),
        to_controller<wire::AlterConfigsRequest>(0, 2),
        to_controller<wire::IncrementalAlterConfigsRequest>(0, 1),
        to_controller<wire::UpdateFeaturesRequest>(0, 2),
        to_controller<wire::AlterPartitionReassignmentsRequest>(0, 1),
        to_controller<wire::ListPartitionReassignmentsRequest>(0, 0),
        to_controller<wire::UnregisterBrokerRequest>(0, 0),
        to_controller<wire::AlterClientQuotasRequest>(0, 1),
        to_controller<wire::AlterUserScramCredentialsRequest>(0, 0),
        sasl_row<ControllerServices, wire::SaslHandshakeRequest>(1),
        sasl_row<ControllerServices, wire::SaslAuthenticateRequest>(2),
        to_controller<wire::CreateAclsRequest>(1, 3),
        to_controller<wire::DeleteAclsRequest>(1, 3),
        to_node<wire::DescribeAclsRequest, &on_list_acls>(1, 3),
        row<ControllerServices, wire::ApiVersionsRequest, &on_api_versions>(0, 5),
        to_node<wire::AddRaftVoterRequest, &on_add_raft_voter>(0, 1),
        to_node<wire::RemoveRaftVoterRequest, &on_remove_raft_voter>(0, 0),
        to_node<wire::UnregisterControllerRequest, &on_unregister_controller>(0, 0),
        to_node<wire::EnvelopeRequest, &on_envelope>(0, 0),
    };
}

}  // namespace

const RequestTable<ControllerServices>& controller_requests() {
    static const RequestTable<ControllerServices> table = make_controller_table();
    return table;
}

}  // namespace assize::model::broker
