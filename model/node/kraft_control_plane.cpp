#include "model/node/kraft_control_plane.h"

#include <algorithm>
#include <utility>

#include "model/controller/kraft/raft_node.h"
#include "model/wire/error_code.h"
#include "model/wire/frame.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/assign_replicas_to_dirs.h"
#include "model/wire/messages/broker_heartbeat.h"
#include "model/wire/messages/broker_registration.h"
#include "model/wire/messages/default_principal_data.h"
#include "model/wire/messages/envelope.h"

namespace assize::model::broker {

namespace {

using metadata::ControlPlaneError;
using metadata::ControlPlaneResult;

// Backoff before the next attempt if no active controller is known.
constexpr sim::Duration kRetryBackoff = sim::Duration::milliseconds(50);

/// Source: DefaultKafkaPrincipalBuilder.serialize.
wire::Bytes serialize(const security::Principal& principal) {
    const wire::DefaultPrincipalData data{.type = "User", .name = principal.name};
    wire::Writer writer(sizeof(std::int16_t) + wire::encoded_size(data, 0));
    writer.int16(0);
    wire::encode(data, 0, writer);
    return wire::Bytes(writer.take());
}

}  // namespace

KraftControlPlane::KraftControlPlane(const kraft::RaftNode& quorum, MetadataFeed& feed,
                                     const NodeSetup& setup)
    : quorum_(quorum),
      feed_(feed),
      voters_(setup.voters),
      client_id_(setup.name()),
      security_(setup.config.controller_security),
      lifecycle_(open_channel("heartbeat")),
      isr_changes_(open_channel("alter-partition")),
      forwarding_(open_channel("forwarding")),
      producer_ids_(open_channel("producer-ids")),
      directories_(open_channel("directory-assignments")) {}

KraftControlPlane::Channel KraftControlPlane::open_channel(std::string_view purpose) const {
    const rpc::ClientOptions options{.client_id = client_id_ + "-" + std::string(purpose),
                                     .reconnect_backoff = kRetryBackoff,
                                     .reconnect_backoff_max = kRetryBackoff,
                                     .security = security_};
    Channel channel;
    for (const auto& [id, address] : voters_) {
        channel.emplace(id, std::make_unique<rpc::Client>(address, options));
    }
    return channel;
}

ControlPlaneResult<wire::BrokerRegistrationResponse> KraftControlPlane::register_broker(
    sim::Fiber& fiber, const wire::BrokerRegistrationRequest& request, sim::Deadline deadline) {
    return ask(fiber, lifecycle_, request, deadline);
}

ControlPlaneResult<wire::BrokerHeartbeatResponse> KraftControlPlane::heartbeat(
    sim::Fiber& fiber, const wire::BrokerHeartbeatRequest& request, sim::Deadline deadline) {
    return ask(fiber, lifecycle_, request, deadline);
}

ControlPlaneResult<wire::AlterPartitionResponse> KraftControlPlane::alter_partition(
    sim::Fiber& fiber, const wire::AlterPartitionRequest& request, sim::Deadline deadline) {
    return ask(fiber, isr_changes_, request, deadline);
}

ControlPlaneResult<wire::AllocateProducerIdsResponse> KraftControlPlane::allocate_producer_ids(
    sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request, sim::Deadline deadline) {
    return ask(fiber, producer_ids_, request, deadline);
}

ControlPlaneResult<wire::AssignReplicasToDirsResponse> KraftControlPlane::assign_directories(
    sim::Fiber& fiber, const wire::AssignReplicasToDirsRequest& request, sim::Deadline deadline) {
    return ask(fiber, directories_, request, deadline);
}

ControlPlaneResult<wire::Bytes> KraftControlPlane::forward(
    sim::Fiber& fiber, wire::ApiKey api, std::int16_t version, wire::Bytes request,
    const std::optional<metadata::Requester>& client, sim::Deadline deadline) {
    wire::RequestHeader header{
        .api_key = api, .api_version = version, .correlation_id = 0, .client_id = client_id_};
    wire::EnvelopeRequest envelope;
    if (!client) {
        envelope.request_principal.reset();
    } else if (client->principal != security::Principal() || !image().client_quotas->empty()) {
        constexpr std::byte kLoopback[] = {std::byte{127}, {}, {}, std::byte{1}};
        header.client_id = client->client_id;
        envelope.request_principal = serialize(client->principal);
        envelope.client_host_address = wire::Bytes::copy_of(kLoopback);
    }
    wire::Writer writer(wire::encoded_size(header) + request.size());
    wire::encode(header, writer);
    writer.raw(request.span());
    envelope.request_data = wire::Bytes(writer.take());
    const auto response = TRY(ask(fiber, forwarding_, envelope, deadline));
    if (response.error_code != wire::ErrorCode::kNone || !response.response_data) {
        return sim::Failure(ControlPlaneError::kTimedOut);
    }
    wire::Reader reader(*response.response_data);
    if (!wire::decode_response_header(reader, api, version)) {
        return sim::Failure(ControlPlaneError::kTimedOut);
    }
    return reader.rest();
}

std::optional<BrokerId> KraftControlPlane::active_controller() const {
    return quorum_.leader_and_epoch().leader;
}

void KraftControlPlane::stop() {
    stopped_ = true;
    for (Channel* channel :
         {&lifecycle_, &isr_changes_, &forwarding_, &producer_ids_, &directories_}) {
        for (const auto& [id, client] : *channel) client->close();
    }
    feed_.leader_changed().notify_all();
}

template <class Request>
ControlPlaneResult<typename Request::Response> KraftControlPlane::ask(sim::Fiber& fiber,
                                                                      Channel& channel,
                                                                      const Request& request,
                                                                      sim::Deadline deadline) {
    while (!stopped_) {
        const std::optional<BrokerId> leader = active_controller();
        const auto client = leader ? channel.find(*leader) : channel.end();
        if (client != channel.end()) {
            auto response = client->second->call(fiber, request, Request::kVersionMax, deadline);
            if (response && response->error_code != wire::ErrorCode::kNotController) {
                return std::move(*response);
            }
        }
        if (stopped_) break;
        if (fiber.now() >= deadline.instant()) return sim::Failure(ControlPlaneError::kTimedOut);
        feed_.leader_changed().wait(fiber, std::min(deadline, fiber.after(kRetryBackoff)));
    }
    return sim::Failure(ControlPlaneError::kStopped);
}

}  // namespace assize::model::broker
