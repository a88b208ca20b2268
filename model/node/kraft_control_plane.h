#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "model/broker/broker_control_plane.h"
#include "model/broker/node_setup.h"
#include "model/node/metadata_feed.h"
#include "model/rpc/client.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/time.h"

namespace assize::model::kraft {
class RaftNode;
}

namespace assize::model::broker {

/// The control plane of a KRaft cluster: the leader of the quorum is the active controller, and the
/// committed records are the metadata.
///
/// Heartbeats, ISR changes, forwarded requests, producer ids and log directories have separate
/// connections, as in Kafka, so that none of them delays another.
/// Source: Kafka, NodeToControllerChannelManager. Departs: a forwarded request is wrapped into an
/// Envelope without a principal, since clients are not authenticated.
class KraftControlPlane final : public BrokerControlPlane {
public:
    /// Requires: the quorum and the feed outlive it.
    KraftControlPlane(const kraft::RaftNode& quorum, MetadataFeed& feed, const NodeSetup& setup);

    metadata::ControlPlaneResult<wire::BrokerRegistrationResponse> register_broker(
        sim::Fiber& fiber, const wire::BrokerRegistrationRequest& request,
        sim::Deadline deadline) override;
    metadata::ControlPlaneResult<wire::BrokerHeartbeatResponse> heartbeat(
        sim::Fiber& fiber, const wire::BrokerHeartbeatRequest& request,
        sim::Deadline deadline) override;
    metadata::ControlPlaneResult<wire::AlterPartitionResponse> alter_partition(
        sim::Fiber& fiber, const wire::AlterPartitionRequest& request,
        sim::Deadline deadline) override;
    metadata::ControlPlaneResult<wire::AllocateProducerIdsResponse> allocate_producer_ids(
        sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request,
        sim::Deadline deadline) override;
    /// Departs: the principal in the Envelope is null for a request of the broker itself, and empty
    /// for an anonymous client unless there are quotas.
    metadata::ControlPlaneResult<wire::Bytes> forward(
        sim::Fiber& fiber, wire::ApiKey api, std::int16_t version, wire::Bytes request,
        const std::optional<metadata::Requester>& client, sim::Deadline deadline) override;

    std::optional<BrokerId> active_controller() const override;
    const metadata::MetadataImage& image() const override { return feed_.image(); }
    void publish_to(metadata::MetadataPublisher& publisher) override {
        feed_.publish_to(publisher);
    }

    std::optional<Offset> applied() const override { return feed_.applied(); }
    metadata::ControlPlaneResult<wire::AssignReplicasToDirsResponse> assign_directories(
        sim::Fiber& fiber, const wire::AssignReplicasToDirsRequest& request,
        sim::Deadline deadline) override;
    void stop() override;

private:
    /// Connections to each controller for one purpose.
    using Channel = std::map<BrokerId, std::unique_ptr<rpc::Client>>;

    Channel open_channel(std::string_view purpose) const;
    template <class Request>
    metadata::ControlPlaneResult<typename Request::Response> ask(sim::Fiber& fiber,
                                                                 Channel& channel,
                                                                 const Request& request,
                                                                 sim::Deadline deadline);

    const kraft::RaftNode& quorum_;
    MetadataFeed& feed_;
    const Voters voters_;
    const std::string client_id_;
    const config::ClientSecurity security_;
    bool stopped_ = false;
    Channel lifecycle_;
    Channel isr_changes_;
    Channel forwarding_;
    Channel producer_ids_;
    Channel directories_;
};

}  // namespace assize::model::broker
