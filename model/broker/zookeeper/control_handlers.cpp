#include "model/broker/zookeeper/control_handlers.h"

#include "model/broker/zookeeper/control_requests.h"
#include "model/broker/zookeeper/services.h"
#include "model/wire/topic_entry.h"

namespace assize::model::broker {

namespace {

/// Moves the partitions of the old versions of LeaderAndIsr or UpdateMetadata to `topic_states`.
/// `copy_rest` copies the fields that the two requests do not share.
template <class Request, class CopyRest>
Request grouped_by_topic(Request request, CopyRest copy_rest) {
    for (const auto& old : request.ungrouped_partition_states) {
        auto& state =
            wire::topic_in(request.topic_states, old.topic_name, &Request::TopicState::topic_name)
                .partition_states.emplace_back();
        state.partition_index = old.partition_index;
        state.leader = old.leader;
        state.leader_epoch = old.leader_epoch;
        state.isr = old.isr;
        state.replicas = old.replicas;
        copy_rest(old, state);
    }
    return request;
}

wire::LeaderAndIsrResponse on_leader_and_isr(sim::Fiber& fiber, BrokerServices& broker,
                                             const rpc::RequestContext&,
                                             const wire::LeaderAndIsrRequest& request) {
    const auto grouped = grouped_by_topic(request, [](const auto& old, auto& state) {
        state.partition_epoch = old.partition_epoch;
        state.is_new = old.is_new;
    });
    return broker.zookeeper->control_requests.leader_and_isr(fiber, broker.replicas, grouped);
}

wire::UpdateMetadataResponse on_update_metadata(sim::Fiber& fiber, BrokerServices& broker,
                                                const rpc::RequestContext&,
                                                const wire::UpdateMetadataRequest& request) {
    auto grouped = grouped_by_topic(request, [](const auto& old, auto& state) {
        state.zk_version = old.zk_version;
        state.offline_replicas = old.offline_replicas;
    });
    // Before version 3 a listener has the name of its security protocol.
    for (auto& live : grouped.live_brokers) {
        if (live.endpoints.empty()) live.endpoints.push_back({live.v0_port, live.v0_host});
        for (auto& endpoint : live.endpoints) {
            if (endpoint.listener.empty()) endpoint.listener = "PLAINTEXT";
        }
    }
    return broker.zookeeper->control_requests.update_metadata(fiber, grouped);
}

wire::StopReplicaResponse on_stop_replica(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext&,
                                          const wire::StopReplicaRequest& request) {
    wire::StopReplicaRequest grouped = request;
    const auto add = [&](const std::string& topic, std::int32_t index) {
        wire::topic_in(grouped.topic_states, topic,
                       &wire::StopReplicaRequest::TopicState::topic_name)
            .partition_states.push_back(
                {.partition_index = index, .delete_partition = request.delete_partitions});
    };
    for (const auto& old : request.ungrouped_partitions) add(old.topic_name, old.partition_index);
    for (const auto& old : request.topics) {
        for (const std::int32_t index : old.partition_indexes) add(old.name, index);
    }
    return broker.zookeeper->control_requests.stop_replica(fiber, broker.replicas, grouped);
}

wire::ControlledShutdownResponse on_controlled_shutdown(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext&,
    const wire::ControlledShutdownRequest& request) {
    return broker.zookeeper->controller.controlled_shutdown(fiber, request);
}

wire::AlterPartitionResponse on_alter_partition(sim::Fiber& fiber, BrokerServices& broker,
                                                const rpc::RequestContext& context,
                                                const wire::AlterPartitionRequest& request) {
    zk_controller::KafkaController& controller = broker.zookeeper->controller;
    if (controller.is_active()) {
        return controller.alter_partition(fiber, request, context.header.api_version);
    }
    // The queue of a broker that is not the controller may be waiting for ZooKeeper.
    return {.error_code = wire::ErrorCode::kNotController};
}

wire::AllocateProducerIdsResponse on_allocate_producer_ids(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext&,
    const wire::AllocateProducerIdsRequest& request) {
    return broker.zookeeper->controller.allocate_producer_ids(fiber, request);
}

}  // namespace

RequestTable<BrokerServices> zookeeper_control_requests() {
    return {
        row<BrokerServices, wire::LeaderAndIsrRequest, &on_leader_and_isr>(0, 7),
        row<BrokerServices, wire::StopReplicaRequest, &on_stop_replica>(0, 4),
        row<BrokerServices, wire::UpdateMetadataRequest, &on_update_metadata>(0, 8),
        row<BrokerServices, wire::ControlledShutdownRequest, &on_controlled_shutdown>(0, 3),
        row<BrokerServices, wire::AlterPartitionRequest, &on_alter_partition>(0, 3),
        row<BrokerServices, wire::AllocateProducerIdsRequest, &on_allocate_producer_ids>(0, 0),
    };
}

}  // namespace assize::model::broker
