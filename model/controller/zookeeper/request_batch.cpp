#include "model/controller/zookeeper/request_batch.h"

#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/wire/messages/leader_and_isr.h"
#include "model/wire/messages/stop_replica.h"
#include "model/wire/messages/update_metadata.h"

namespace assize::model::zk_controller {

namespace {

// The leader in UpdateMetadata, and the leader epoch in StopReplica, of a topic being deleted.
constexpr std::int32_t kDuringDelete = -2;

/// Appends the entry of a partition to a request. Requires: partitions are added in order.
template <class Message>
auto& add_partition_state(Message& request, const Context& context, const TopicPartition& name) {
    auto& topics = request.topic_states;
    if (topics.empty() || topics.back().topic_name != name.topic) {
        topics.emplace_back().topic_name = name.topic;
        if constexpr (requires { topics.back().topic_id; })
            topics.back().topic_id = context.topics.at(name.topic).id;
    }
    auto& entry = topics.back().partition_states.emplace_back();
    entry.partition_index = name.partition;
    return entry;
}

/// Sets the fields that LeaderAndIsr and UpdateMetadata have in common.
template <class Entry>
void describe_leadership(Entry& entry, const ControlledPartition& partition) {
    const LeaderAndIsr& state = *partition.leadership;
    entry.controller_epoch = state.controller_epoch;
    entry.leader = state.leader ? state.leader->value() : -1;
    entry.leader_epoch = state.leader_epoch.value();
    entry.isr = metadata::to_wire(state.isr);
    entry.replicas = metadata::to_wire(partition.assignment.replicas);
}

}  // namespace

void RequestBatch::add_leader_and_isr(const BrokerIds& brokers, const TopicPartition& name,
                                      IsNew is_new) {
    if (!term_.context.at(name).leadership) return;
    for (BrokerId broker : brokers) leader_and_isr_[broker][name] = is_new;
    add_update_metadata(term_.context.broker_ids(), {name});
}

void RequestBatch::add_update_metadata(const BrokerIds& brokers, const Partitions& partitions) {
    metadata_receivers_.insert(brokers.begin(), brokers.end());
    for (const TopicPartition& name : partitions) {
        const ControlledPartition* partition = term_.context.find(name);
        if (partition && partition->leadership) metadata_partitions_.insert(name);
    }
}

void RequestBatch::add_stop_replica(BrokerId broker, const TopicPartition& name,
                                    DeleteLog deletes) {
    const std::optional<LeaderAndIsr>& state = term_.context.at(name).leadership;
    std::int32_t leader_epoch = state ? state->leader_epoch.value() : -1;
    if (term_.context.is_being_deleted(name)) leader_epoch = kDuringDelete;
    stop_replica_[broker].insert_or_assign(name, Stop{leader_epoch, deletes});
}

void RequestBatch::send() {
    if (term_.fence.broken) return;
    for (const auto& [broker, partitions] : leader_and_isr_)
        if (can_reach(broker)) send_leader_and_isr(broker, partitions);
    if (!metadata_receivers_.empty()) send_update_metadata();
    for (const auto& [broker, partitions] : stop_replica_)
        if (can_reach(broker)) send_stop_replica(broker, partitions);
}

// A broker that has just failed is still in the context while new ones are handled.
bool RequestBatch::can_reach(BrokerId broker) const {
    return term_.context.brokers.contains(broker) && term_.channels.contains(broker);
}

/// Returns the request with its epochs, and emits the event about it.
template <class Message>
Message RequestBatch::begin(Message request, ControlRequest kind, BrokerId broker,
                            std::size_t partitions) {
    request.controller_id = term_.controller();
    request.controller_epoch = term_.epoch;
    request.broker_epoch = term_.context.brokers.at(broker).epoch.value();
    term_.emit(ControlRequestSent{.controller = request.controller_id,
                                  .controller_epoch = request.controller_epoch,
                                  .kind = kind,
                                  .broker = broker.value(),
                                  .broker_epoch = request.broker_epoch,
                                  .partitions = static_cast<std::int64_t>(partitions)});
    return request;
}

void RequestBatch::send_leader_and_isr(BrokerId broker,
                                       const std::map<TopicPartition, IsNew>& partitions) {
    auto request = begin(wire::LeaderAndIsrRequest(), ControlRequest::kLeaderAndIsr, broker,
                         partitions.size());
    std::set<std::optional<BrokerId>> leaders;
    for (const auto& [name, is_new] : partitions) {
        const ControlledPartition& partition = term_.context.at(name);
        const LeaderAndIsr& state = *partition.leadership;
        auto& entry = add_partition_state(request, term_.context, name);
        describe_leadership(entry, partition);
        entry.partition_epoch = state.partition_epoch.value();
        entry.adding_replicas = metadata::to_wire(partition.assignment.adding);
        entry.removing_replicas = metadata::to_wire(partition.assignment.removing);
        entry.is_new = is_new == IsNew::kYes;
        entry.leader_recovery_state = static_cast<std::int8_t>(state.recovery);
        leaders.insert(state.leader);
        term_.emit(
            LeaderAndIsrSent{.controller = term_.controller(),
                             .controller_epoch = term_.epoch,
                             .broker = broker.value(),
                             .topic = name.topic,
                             .partition = name.partition,
                             .topic_id = to_string(request.topic_states.back().topic_id),
                             .leader = state.leader ? std::optional(entry.leader) : std::nullopt,
                             .leader_epoch = entry.leader_epoch,
                             .partition_epoch = entry.partition_epoch,
                             .isr = entry.isr,
                             .replicas = entry.replicas},
            {term_.subject_of(name, state.leader_epoch)});
    }
    for (const auto& [id, live] : term_.context.brokers) {
        if (!leaders.contains(id)) continue;
        const metadata::Endpoint& endpoint = live.info.endpoints.front();
        request.live_leaders.push_back(
            {.broker_id = id.value(), .host_name = endpoint.host, .port = endpoint.port});
    }
    term_.channels.at(broker).send(
        std::move(request), 7, [post = term_.post, broker](wire::LeaderAndIsrResponse response) {
            post([broker, response = std::move(response)](sim::Fiber& fiber, Term& term) {
                on_leader_and_isr_response(fiber, term, broker, response);
            });
        });
}

void RequestBatch::send_update_metadata() {
    Context& context = term_.context;
    wire::UpdateMetadataRequest request;
    for (const TopicPartition& name : metadata_partitions_) {
        const ControlledPartition& partition = context.at(name);
        const BrokerIds& replicas = partition.assignment.replicas;
        auto& entry = add_partition_state(request, context, name);
        describe_leadership(entry, partition);
        entry.zk_version = partition.leadership->partition_epoch.value();
        entry.offline_replicas =
            metadata::to_wire(metadata::without(replicas, context.online(replicas, partition)));
        if (!context.is_being_deleted(name)) continue;
        entry.leader = kDuringDelete;
        entry.leader_epoch = 0;
        entry.zk_version = 0;
    }
    for (const auto& [id, live] : context.brokers) {
        auto& entry = request.live_brokers.emplace_back();
        entry.id = id.value();
        entry.rack = live.info.rack;
        for (const metadata::Endpoint& endpoint : live.info.endpoints) {
            entry.endpoints.push_back({.port = endpoint.port,
                                       .host = endpoint.host,
                                       .listener = endpoint.name,
                                       .security_protocol = endpoint.security_protocol});
        }
    }
    for (BrokerId broker : metadata_receivers_) {
        if (!can_reach(broker)) continue;
        term_.channels.at(broker).send(
            begin(request, ControlRequest::kUpdateMetadata, broker, metadata_partitions_.size()), 8,
            [](const wire::UpdateMetadataResponse&) {});
    }
}

void RequestBatch::send_stop_replica(BrokerId broker,
                                     const std::map<TopicPartition, Stop>& partitions) {
    auto request =
        begin(wire::StopReplicaRequest(), ControlRequest::kStopReplica, broker, partitions.size());
    Partitions of_deleted_topics;
    for (const auto& [name, stop] : partitions) {
        auto& entry = add_partition_state(request, term_.context, name);
        entry.leader_epoch = stop.leader_epoch;
        entry.delete_partition = stop.deletes == DeleteLog::kYes;
        if (entry.delete_partition && stop.leader_epoch == kDuringDelete)
            of_deleted_topics.push_back(name);
        term_.emit(StopReplicaSent{.controller = term_.controller(),
                                   .controller_epoch = term_.epoch,
                                   .broker = broker.value(),
                                   .topic = name.topic,
                                   .partition = name.partition,
                                   .leader_epoch = entry.leader_epoch,
                                   .deletes = entry.delete_partition});
    }
    term_.channels.at(broker).send(
        std::move(request), 4,
        [post = term_.post, broker, of_deleted_topics](const wire::StopReplicaResponse& response) {
            if (of_deleted_topics.empty()) return;
            post([broker, of_deleted_topics, response](sim::Fiber& fiber, Term& term) {
                on_deletion_response(fiber, term, broker, of_deleted_topics, response);
            });
        });
}

void send_update_metadata(Term& term, const BrokerIds& brokers, const Partitions& partitions) {
    RequestBatch batch(term);
    batch.add_update_metadata(brokers, partitions);
    batch.send();
}

}  // namespace assize::model::zk_controller
