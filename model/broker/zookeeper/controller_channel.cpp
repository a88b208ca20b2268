#include "model/broker/zookeeper/controller_channel.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/controlled_shutdown.h"

namespace assize::model::broker {

namespace {

// Time before the cache is asked for the controller again.
constexpr sim::Duration kControllerLookupBackoff = sim::Duration::milliseconds(100);

}  // namespace

ZkControlPlane::Channel ZkControlPlane::connect(const std::string& purpose) const {
    const std::optional<BrokerId> id = cache_.controller();
    const metadata::BrokerRegistration* controller = id ? image().broker(*id) : nullptr;
    const auto address = controller ? address_of_(*controller) : std::nullopt;
    if (!address) return nullptr;
    const std::string client_id = fmt::format("broker-{}-{}", config_.node_id.value(), purpose);
    return std::make_shared<rpc::Client>(
        *address,
        rpc::ClientOptions{.client_id = client_id, .security = config_.inter_broker_security});
}

template <class Request>
metadata::ControlPlaneResult<typename Request::Response> ZkControlPlane::ask(
    sim::Fiber& fiber, Channel& channel, const std::string& purpose, const Request& request,
    sim::Deadline deadline) {
    while (!stopped_) {
        if (!channel) channel = connect(purpose);
        if (const Channel used = channel) {
            auto response = used->call(fiber, request, Request::kVersionMax, deadline);
            if (response && response->error_code != wire::ErrorCode::kNotController) {
                return std::move(*response);
            }
            if (channel == used) channel.reset();
        }
        if (fiber.now() >= deadline.instant()) {
            return sim::Failure(metadata::ControlPlaneError::kTimedOut);
        }
        fiber.sleep_until(std::min(deadline, fiber.after(kControllerLookupBackoff)).instant());
    }
    return sim::Failure(metadata::ControlPlaneError::kStopped);
}

metadata::ControlPlaneResult<wire::AlterPartitionResponse> ZkControlPlane::alter_partition(
    sim::Fiber& fiber, const wire::AlterPartitionRequest& request, sim::Deadline deadline) {
    wire::AlterPartitionRequest sent = request;
    for (auto& topic : sent.topics) {
        for (auto& partition : topic.partitions) {
            for (auto& member : partition.new_isr_with_epochs) member.broker_epoch = -1;
        }
    }
    return ask(fiber, isr_changes_, "alter-partition", sent, deadline);
}

metadata::ControlPlaneResult<wire::AllocateProducerIdsResponse>
ZkControlPlane::allocate_producer_ids(sim::Fiber& fiber,
                                      const wire::AllocateProducerIdsRequest& request,
                                      sim::Deadline deadline) {
    return ask(fiber, producer_ids_, "producer-ids", request, deadline);
}

bool ZkControlPlane::controlled_shutdown(sim::Fiber& fiber, BrokerEpoch epoch) {
    const Channel channel = connect("controlled-shutdown");
    if (!channel) return false;
    wire::ControlledShutdownRequest request{.broker_id = config_.node_id.value(),
                                            .broker_epoch = epoch.value()};
    const auto response =
        channel->call(fiber, request, wire::ControlledShutdownRequest::kVersionMax);
    return response && response->error_code == wire::ErrorCode::kNone &&
           response->remaining_partitions.empty();
}

void ZkControlPlane::stop() {
    stopped_ = true;
    for (const Channel& channel : {isr_changes_, producer_ids_}) {
        if (channel) channel->close();
    }
}

}  // namespace assize::model::broker
