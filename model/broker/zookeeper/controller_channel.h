#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "model/broker/zookeeper/metadata_cache.h"
#include "model/metadata/control_plane.h"
#include "model/rpc/client.h"
#include "sim/network/address.h"

namespace assize::model::broker {

/// The control plane of a cluster with ZooKeeper: the controller is the broker that the metadata
/// cache names. A channel keeps its controller until a request fails or gets NOT_CONTROLLER, even
/// if the cache names another one.
/// Source: Kafka 3.9, NodeToControllerChannelManager and KafkaServer.controlledShutdown.
class ZkControlPlane final : public metadata::ControlPlane {
public:
    using AddressOf =
        std::function<std::optional<sim::Address>(const metadata::BrokerRegistration&)>;

    /// Requires: `config` and `cache` outlive this object.
    ZkControlPlane(const config::BrokerConfig& config, const ZkMetadataCache& cache,
                   AddressOf address_of)
        : config_(config), cache_(cache), address_of_(std::move(address_of)) {}

    /// Sends the members of the ISR without their broker epochs, which the cache cannot confirm.
    metadata::ControlPlaneResult<wire::AlterPartitionResponse> alter_partition(
        sim::Fiber& fiber, const wire::AlterPartitionRequest& request,
        sim::Deadline deadline) override;
    metadata::ControlPlaneResult<wire::AllocateProducerIdsResponse> allocate_producer_ids(
        sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request,
        sim::Deadline deadline) override;
    metadata::ControlPlaneResult<wire::Bytes> forward(sim::Fiber&, wire::ApiKey, std::int16_t,
                                                      wire::Bytes,
                                                      const std::optional<metadata::Requester>&,
                                                      sim::Deadline) override {
        return sim::Failure(metadata::ControlPlaneError::kStopped);
    }
    std::optional<BrokerId> active_controller() const override { return cache_.controller(); }
    const metadata::MetadataImage& image() const override { return cache_.image(); }

    /// Asks the controller once to transfer this broker's leaderships. Returns true if none is
    /// left.
    bool controlled_shutdown(sim::Fiber& fiber, BrokerEpoch epoch);
    /// Makes all further calls fail with kStopped.
    void stop();

private:
    using Channel = std::shared_ptr<rpc::Client>;  // Null without a controller.

    Channel connect(const std::string& purpose) const;
    template <class Request>
    metadata::ControlPlaneResult<typename Request::Response> ask(sim::Fiber& fiber,
                                                                 Channel& channel,
                                                                 const std::string& purpose,
                                                                 const Request& request,
                                                                 sim::Deadline deadline);

    const config::BrokerConfig& config_;
    const ZkMetadataCache& cache_;
    const AddressOf address_of_;
    bool stopped_ = false;
    Channel isr_changes_;
    Channel producer_ids_;
};

}  // namespace assize::model::broker
