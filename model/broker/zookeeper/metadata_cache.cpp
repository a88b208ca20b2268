#include "model/broker/zookeeper/metadata_cache.h"

#include <algorithm>
#include <utility>

#include "model/metadata/topic_name.h"

namespace assize::model::broker {

namespace {

using CachedTopic = wire::UpdateMetadataRequest::TopicState;

// Bounds the memory that a request of a real client can take.
constexpr std::int32_t kCachedPartitionsMax = 1'000'000;

metadata::BrokerRegistration registration_of(const wire::UpdateMetadataRequest::LiveBroker& live) {
    metadata::BrokerRegistration broker{.id = BrokerId(live.id),
                                        .epoch = BrokerEpoch(-1),
                                        .incarnation_id = Uuid(),
                                        .rack = live.rack,
                                        .fenced = false};
    for (const auto& endpoint : live.endpoints) {
        broker.endpoints.push_back({.name = endpoint.listener,
                                    .host = endpoint.host,
                                    .port = static_cast<std::uint16_t>(endpoint.port),
                                    .security_protocol = endpoint.security_protocol});
    }
    return broker;
}

metadata::PartitionRegistration registration_of(const CachedTopic::PartitionState& state) {
    metadata::PartitionRegistration partition{.replicas = metadata::to_broker_ids(state.replicas),
                                              .isr = metadata::to_broker_ids(state.isr),
                                              .leader = broker_if_any(state.leader),
                                              .leader_epoch = LeaderEpoch(state.leader_epoch),
                                              .partition_epoch = PartitionEpoch(state.zk_version)};
    for (const std::int32_t replica : state.replicas) {
        const bool is_offline = sim::contains(state.offline_replicas, replica);
        partition.directories.push_back(is_offline ? metadata::kDirectoryLost
                                                   : metadata::kDirectoryUnassigned);
    }
    return partition;
}

// Kafka reports a deleted partition each time, also if it is not cached. So a broker that has
// started or become a coordinator since the first request still deletes the offsets of the topic.
void add_if_deleted_again(metadata::TopicsImage& topics, const CachedTopic& topic) {
    const auto is_deleted = [](const auto& state) { return state.leader == kDuringDelete; };
    if (topics.find(topic.topic_name) || topic.topic_id.is_zero() || topics.find(topic.topic_id) ||
        std::ranges::none_of(topic.partition_states, is_deleted))
        return;
    topics.add({.name = topic.topic_name, .id = topic.topic_id});
}

}  // namespace

std::optional<BrokerId> broker_if_any(std::int32_t id) {
    return id < 0 ? std::nullopt : std::optional(BrokerId(id));
}

metadata::MetadataDelta ZkMetadataCache::update(const wire::UpdateMetadataRequest& request) {
    controller_ = broker_if_any(request.controller_id);
    for (const CachedTopic& topic : request.topic_states) {
        adopt_id(topic);
        leftover_ids_[topic.topic_name] =
            image_.topics.find(topic.topic_name) ? Uuid() : topic.topic_id;
        add_if_deleted_again(image_.topics, topic);
    }
    metadata::MetadataImage next = image_;
    auto& brokers = next.brokers.edit();
    brokers.clear();
    for (const auto& live : request.live_brokers) brokers.emplace(live.id, registration_of(live));
    for (const CachedTopic& topic : request.topic_states) update(next.topics, topic);
    return replace_by(std::move(next));
}

Uuid ZkMetadataCache::leftover_id(const std::string& topic) const {
    return sim::value_or(leftover_ids_, topic, Uuid());
}

// Precedes the delta, because groups would otherwise drop their offsets of the topic.
void ZkMetadataCache::adopt_id(const CachedTopic& topic) {
    const metadata::TopicImage* known = image_.topics.find(topic.topic_name);
    if (!known || topic.topic_id.is_zero() || image_.topics.find(topic.topic_id)) return;
    metadata::TopicImage moved = *known;
    image_.topics.remove(std::exchange(moved.id, topic.topic_id));
    image_.topics.add(std::move(moved));
}

void ZkMetadataCache::update(metadata::TopicsImage& topics, const CachedTopic& topic) const {
    for (const CachedTopic::PartitionState& state : topic.partition_states) {
        const metadata::TopicImage* known = topics.find(topic.topic_name);
        const Uuid id = known ? known->id : topic.topic_id;
        if (state.leader == kDuringDelete) {
            if (known) topics.remove(id);
            continue;
        }
        if (state.partition_index < 0 || state.partition_index >= kCachedPartitionsMax) continue;
        if (!known && (id.is_zero() || topics.find(id))) continue;
        if (!known) topics.add({.name = topic.topic_name, .id = id});
        auto& partitions = topics.edit(id).partitions;
        const auto index = static_cast<std::size_t>(state.partition_index);
        partitions.resize(
            std::max({partitions.size(), index + 1, least_partitions(topic.topic_name)}));
        partitions[index].edit() = registration_of(state);
    }
}

// The number of partitions selects the coordinator of a key, so it must not depend on the requests
// that have arrived. Kafka also takes it from the configuration.
std::size_t ZkMetadataCache::least_partitions(const std::string& topic) const {
    if (!metadata::is_internal_topic(topic)) return 0;
    return static_cast<std::size_t>(topic == metadata::kOffsetsTopic
                                        ? config_.offsets_topic_num_partitions
                                        : config_.transaction_state_log_num_partitions);
}

metadata::MetadataDelta ZkMetadataCache::set_config(const metadata::ConfigResource& resource,
                                                    config::Settings settings) {
    metadata::MetadataImage next = image_;
    if (settings.empty()) {
        next.configs.edit().erase(resource);
    } else {
        next.configs.edit().insert_or_assign(resource, std::move(settings));
    }
    return replace_by(std::move(next));
}

metadata::MetadataDelta ZkMetadataCache::replace_by(metadata::MetadataImage next) {
    metadata::MetadataDelta delta(image_);
    image_ = next;
    delta.replace_by(std::move(next));
    return delta;
}

}  // namespace assize::model::broker
