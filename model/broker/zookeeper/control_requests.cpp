#include "model/broker/zookeeper/control_requests.h"

#include <algorithm>
#include <vector>

#include "model/log/partition_log.h"
#include "model/planted_bug_list.h"

namespace assize::model::broker {

using wire::ErrorCode;

namespace {

// The broker epoch or leader epoch of a request whose sender does not know it.
constexpr std::int32_t kEpochNotSent = -1;

// Time between attempts to read settings while the session is being replaced.
constexpr sim::Duration kNewSessionBackoff = sim::Duration::milliseconds(100);

metadata::PartitionRegistration role_of(
    const wire::LeaderAndIsrRequest::TopicState::PartitionState& state) {
    return {.replicas = metadata::to_broker_ids(state.replicas),
            .directories = std::vector(state.replicas.size(), metadata::kDirectoryUnassigned),
            .isr = metadata::to_broker_ids(state.isr),
            .adding = metadata::to_broker_ids(state.adding_replicas),
            .removing = metadata::to_broker_ids(state.removing_replicas),
            .leader = broker_if_any(state.leader),
            .leader_epoch = LeaderEpoch(state.leader_epoch),
            .partition_epoch = PartitionEpoch(state.partition_epoch)};
}

sim::Changed changed_unless(ErrorCode error) {
    return error == ErrorCode::kNone ? sim::Changed::kYes : sim::Changed::kNo;
}

}  // namespace

template <class Request>
ErrorCode ControlRequests::admit(sim::Fiber& fiber, ControlRequest kind, const Request& request) {
    const std::optional<PlantedBug> bug = options_.config.bug;
    ErrorCode error = ErrorCode::kNone;
    // A greater epoch is accepted: the controller can see a registration before the broker does.
    if (request.broker_epoch != kEpochNotSent && bug != PlantedBug::kNoBrokerEpochs &&
        BrokerEpoch(request.broker_epoch) < options_.membership.epoch()) {
        error = ErrorCode::kStaleBrokerEpoch;
    } else if (request.controller_epoch < controller_epoch_ &&
               bug != PlantedBug::kNoControllerEpochFencing) {
        error = ErrorCode::kStaleControllerEpoch;
    } else {
        controller_epoch_ = request.controller_epoch;
    }
    fiber.incarnation().emit(
        ControlRequestHandled{options_.config.node_id.value(), kind, request.controller_id,
                              request.controller_epoch, request.broker_epoch, to_string(error)},
        {.changed = changed_unless(error)});
    return error;
}

wire::LeaderAndIsrResponse ControlRequests::leader_and_isr(
    sim::Fiber& fiber, replication::ReplicaManager& replicas,
    const wire::LeaderAndIsrRequest& request) {
    const auto turn = changing_.lock(fiber);
    wire::LeaderAndIsrResponse response;
    response.error_code = admit(fiber, ControlRequest::kLeaderAndIsr, request);
    if (response.error_code == ErrorCode::kNone) read_settings_of_new_logs(fiber, request);
    for (const Topic& topic : request.topic_states) {
        auto& responded = response.topics.emplace_back();
        responded.topic_id = topic.topic_id;
        for (const Topic::PartitionState& state : topic.partition_states) {
            ErrorCode error = response.error_code;
            if (error == ErrorCode::kNone) {
                error = change_role(fiber, replicas, topic, state);
                const auto leader = state.leader < 0 ? std::nullopt : std::optional(state.leader);
                fiber.incarnation().emit(
                    LeaderAndIsrHandled{options_.config.node_id.value(), request.controller_epoch,
                                        topic.topic_name, state.partition_index,
                                        to_string(topic.topic_id), leader, state.leader_epoch,
                                        state.partition_epoch, state.isr, to_string(error)},
                    {.changed = changed_unless(error)});
            }
            responded.partition_errors.push_back({state.partition_index, error});
            response.partition_errors.push_back({topic.topic_name, state.partition_index, error});
        }
    }
    replicas.report_leaderships(fiber);
    return response;
}

// The creation of a topic writes no notification, and a topic of the same name may have existed.
void ControlRequests::read_settings_of_new_logs(sim::Fiber& fiber,
                                                const wire::LeaderAndIsrRequest& request) {
    std::vector<metadata::ConfigResource> topics;
    for (const Topic& topic : request.topic_states) {
        const bool lacks_log = std::ranges::any_of(topic.partition_states, [&](const auto& state) {
            return !options_.logs.get({topic.topic_name, state.partition_index});
        });
        if (lacks_log) topics.push_back({metadata::ConfigResourceType::kTopic, topic.topic_name});
    }
    while (!options_.configs.read(fiber, topics)) fiber.sleep(kNewSessionBackoff);
}

ErrorCode ControlRequests::change_role(sim::Fiber& fiber, replication::ReplicaManager& replicas,
                                       const Topic& topic, const Topic::PartitionState& state) {
    const TopicPartition name{topic.topic_name, state.partition_index};
    const auto found = replicas.find(name);
    const replication::Partition* replica = found ? found->get() : nullptr;
    if (replica && replica->is_offline()) return ErrorCode::kKafkaStorageError;
    const auto log = options_.logs.get(name);
    const Uuid known_id = replica ? replica->topic_id() : log ? log->topic_id() : Uuid();
    const Uuid id = topic.topic_id.is_zero() ? known_id : topic.topic_id;
    if (id.is_zero() || (!known_id.is_zero() && id != known_id)) {
        return ErrorCode::kInconsistentTopicId;
    }

    const BrokerId self = options_.config.node_id;
    metadata::PartitionRegistration role = role_of(state);
    if (replica && role.leader_epoch <= replica->leader_epoch()) {
        return ErrorCode::kStaleControllerEpoch;
    }
    if (!metadata::contains(role.replicas, self)) return ErrorCode::kUnknownTopicOrPartition;
    if (replica && role.partition_epoch < replica->partition_epoch()) return ErrorCode::kNone;
    const metadata::LocalPartition local{
        .partition = name, .topic_id = id, .registration = &role, .is_new = state.is_new};
    if (role.leader == self) {
        if (options_.config.bug == PlantedBug::kStaleZkVersion && replica && replica->is_leader()) {
            role.partition_epoch = *replica->partition_epoch();
        }
        return replicas.lead(fiber, local);
    }
    // Without a live leader in the cache, the replica keeps its role and its leader epoch.
    const bool can_follow = role.leader && options_.cache.image().broker(*role.leader);
    return can_follow ? replicas.follow(fiber, local) : replicas.create(fiber, local);
}

wire::StopReplicaResponse ControlRequests::stop_replica(sim::Fiber& fiber,
                                                        replication::ReplicaManager& replicas,
                                                        const wire::StopReplicaRequest& request) {
    const auto turn = changing_.lock(fiber);
    wire::StopReplicaResponse response;
    response.error_code = admit(fiber, ControlRequest::kStopReplica, request);
    if (response.error_code != ErrorCode::kNone) return response;
    for (const auto& topic : request.topic_states) {
        for (const auto& state : topic.partition_states) {
            const ErrorCode error =
                stop(fiber, replicas, {topic.topic_name, state.partition_index}, state);
            fiber.incarnation().emit(
                StopReplicaHandled{options_.config.node_id.value(), request.controller_epoch,
                                   topic.topic_name, state.partition_index, state.leader_epoch,
                                   state.delete_partition, to_string(error)},
                {.changed = changed_unless(error)});
            response.partition_errors.push_back({topic.topic_name, state.partition_index, error});
        }
    }
    options_.logs.checkpoint_removals(fiber);
    return response;
}

ErrorCode ControlRequests::stop(sim::Fiber& fiber, replication::ReplicaManager& replicas,
                                const TopicPartition& partition,
                                const wire::StopReplicaRequest::TopicState::PartitionState& state) {
    const auto found = replicas.find(partition);
    if (!found) {
        // A log from an earlier incarnation has no replica until a LeaderAndIsr names it.
        if (!state.delete_partition) return ErrorCode::kNone;
        const auto deleted = options_.logs.remove(fiber, partition);
        return deleted ? ErrorCode::kNone : deleted.error();
    }
    const replication::Partition& replica = **found;
    if (replica.is_offline()) return ErrorCode::kKafkaStorageError;
    if (state.leader_epoch != kDuringDelete && state.leader_epoch != kEpochNotSent &&
        LeaderEpoch(state.leader_epoch) < replica.leader_epoch()) {
        return ErrorCode::kFencedLeaderEpoch;
    }
    if (state.delete_partition) return replicas.remove(fiber, {partition, replica.topic_id()});
    replicas.stop_fetching(replica, "stop_replica");
    return ErrorCode::kNone;
}

wire::UpdateMetadataResponse ControlRequests::update_metadata(
    sim::Fiber& fiber, const wire::UpdateMetadataRequest& request) {
    const auto turn = changing_.lock(fiber);
    wire::UpdateMetadataResponse response;
    response.error_code = admit(fiber, ControlRequest::kUpdateMetadata, request);
    if (response.error_code != ErrorCode::kNone) return response;
    const metadata::MetadataDelta delta = options_.cache.update(request);
    for (const auto& topic : request.topic_states) {
        for (const auto& state : topic.partition_states) {
            fiber.incarnation().emit(
                PartitionMetadataCached{options_.config.node_id.value(), request.controller_epoch,
                                        topic.topic_name, state.partition_index, state.leader,
                                        state.leader_epoch, state.isr},
                {.changed = sim::Changed::kYes});
        }
    }
    options_.publisher.on_metadata(fiber, delta, delta.image());
    return response;
}

}  // namespace assize::model::broker
