#include "model/controller/zookeeper/context.h"

#include <utility>

#include "sim/invariant.h"

namespace assize::model::zk_controller {

bool is_valid_transition(PartitionState from, PartitionState to) {
    using enum PartitionState;
    switch (to) {
        case kNew: return from == kNonExistent;
        case kOnline:
        case kOffline: return from != kNonExistent;
        case kNonExistent: return from == kOffline;
    }
    return false;
}

bool is_valid_transition(ReplicaState from, ReplicaState to) {
    using enum ReplicaState;
    switch (to) {
        case kNew: return from == kNonExistent;
        case kOnline:
        case kOffline:
            return from == kNew || from == kOnline || from == kOffline ||
                   from == kDeletionIneligible;
        case kDeletionStarted: return from == kOffline;
        case kDeletionSuccessful: return from == kDeletionStarted;
        case kDeletionIneligible: return from == kOffline || from == kDeletionStarted;
        case kNonExistent: return from == kDeletionSuccessful;
    }
    return false;
}

ReplicaState ControlledPartition::state_of(BrokerId replica) const {
    return sim::value_or(replica_states, replica, ReplicaState::kNonExistent);
}

ControlledPartition* Context::find(const TopicPartition& name) {
    const auto topic = topics.find(name.topic);
    if (topic == topics.end()) return nullptr;
    std::vector<ControlledPartition>& partitions = topic->second.partitions;
    if (name.partition < 0 || name.partition >= std::ssize(partitions)) return nullptr;
    return &partitions[static_cast<std::size_t>(name.partition)];
}

ControlledPartition& Context::at(const TopicPartition& name) {
    ControlledPartition* partition = find(name);
    INVARIANT(partition, "the controller changes only partitions that it knows");
    return *partition;
}

const std::string* Context::topic_name(const Uuid& id) const {
    for (const auto& [name, topic] : topics)
        if (topic.id == id && !id.is_zero()) return &name;
    return nullptr;
}

void Context::remove_topic(const std::string& name) {
    to_be_deleted.erase(name);
    ineligible_for_deletion.erase(name);
    topics.erase(name);
}

BrokerIds Context::broker_ids() const {
    BrokerIds ids;
    for (const auto& [id, broker] : brokers) ids.push_back(id);
    return ids;
}

bool Context::is_live(BrokerId broker) const {
    const auto found = brokers.find(broker);
    return found != brokers.end() && !found->second.shutting_down;
}

bool Context::is_online(std::optional<BrokerId> replica,
                        const ControlledPartition& partition) const {
    return replica && is_live(*replica) && !partition.on_failed_directory.contains(*replica);
}

BrokerIds Context::online(const BrokerIds& replicas, const ControlledPartition& partition) const {
    BrokerIds result = replicas;
    std::erase_if(result, [&](BrokerId replica) { return !is_online(replica, partition); });
    return result;
}

Partitions Context::partitions_where(
    const std::function<bool(const TopicPartition&, const ControlledPartition&)>& wanted) const {
    Partitions result;
    for (const auto& [topic_text, topic] : topics) {
        TopicPartition name{topic_text, 0};
        for (const ControlledPartition& partition : topic.partitions) {
            if (wanted(name, partition)) result.push_back(name);
            name.partition += 1;
        }
    }
    return result;
}

Partitions Context::all_partitions() const {
    return partitions_where([](const TopicPartition&, const ControlledPartition&) { return true; });
}

Partitions Context::partitions_of(std::string_view topic) const {
    Partitions result;
    const auto found = topics.find(topic);
    if (found == topics.end()) return result;
    for (std::int32_t index = 0; index < std::ssize(found->second.partitions); ++index)
        result.push_back({found->first, index});
    return result;
}

Replicas Context::replicas_of(
    const Partitions& partitions,
    const std::function<bool(BrokerId, const ControlledPartition&)>& wanted) {
    Replicas result;
    for (const TopicPartition& name : partitions) {
        const ControlledPartition& partition = at(name);
        for (BrokerId replica : partition.assignment.replicas)
            if (!wanted || wanted(replica, partition)) result[replica].push_back(name);
    }
    return result;
}

Replicas Context::replicas_on(const BrokerIds& ids) {
    return replicas_of(all_partitions(), [&](BrokerId replica, const ControlledPartition&) {
        return metadata::contains(ids, replica);
    });
}

metadata::MetadataImage Context::image() const {
    metadata::MetadataImage result;
    for (const auto& [id, broker] : brokers) {
        result.brokers.edit().emplace(
            id, metadata::BrokerRegistration{.id = id,
                                             .epoch = broker.epoch,
                                             .incarnation_id = {},
                                             .endpoints = broker.info.endpoints,
                                             .rack = broker.info.rack,
                                             .fenced = false,
                                             .in_controlled_shutdown = broker.shutting_down});
    }
    for (const auto& [name, topic] : topics) {
        metadata::TopicImage copy{.name = name, .id = topic.id};
        for (const ControlledPartition& partition : topic.partitions) {
            if (!partition.leadership) break;
            const ReplicaAssignment& assignment = partition.assignment;
            copy.partitions.emplace_back(metadata::PartitionRegistration{
                .replicas = assignment.replicas,
                .directories = std::vector<Uuid>(assignment.replicas.size()),
                .isr = partition.leadership->isr,
                .adding = assignment.adding,
                .removing = assignment.removing,
                .leader = partition.leadership->leader,
                .leader_recovery_state = partition.leadership->recovery,
                .leader_epoch = partition.leadership->leader_epoch,
                .partition_epoch = partition.leadership->partition_epoch});
        }
        if (!copy.partitions.empty() && !to_be_deleted.contains(name))
            result.topics.add(std::move(copy));
    }
    return result;
}

}  // namespace assize::model::zk_controller
