#include "model/broker/topic_creation.h"

#include <utility>

#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/metadata/topic_name.h"
#include "model/wire/message.h"

namespace assize::model::broker {

namespace {

constexpr sim::Duration kCreationTimeout = sim::Duration::seconds(30);

}  // namespace

wire::ErrorCode TopicCreation::create(sim::Fiber& fiber, BrokerServices& broker,
                                      const std::string& topic,
                                      const std::optional<metadata::Requester>& client) {
    if (!under_way_.insert(topic).second) return wire::ErrorCode::kUnknownTopicOrPartition;
    if (broker.zookeeper) {
        const wire::ErrorCode error = create_topic_in_zookeeper(fiber, broker, describe(topic));
        under_way_.erase(topic);
        return error;
    }
    tasks_.spawn([this, topic, client](sim::Fiber& task) {
        ask(task, topic, client);
        under_way_.erase(topic);
    });
    return wire::ErrorCode::kUnknownTopicOrPartition;
}

void TopicCreation::ask(sim::Fiber& fiber, const std::string& topic,
                        const std::optional<metadata::Requester>& client) {
    wire::CreateTopicsRequest request;
    request.timeout_ms =
        static_cast<std::int32_t>(kCreationTimeout / sim::Duration::milliseconds(1));
    request.topics.push_back(describe(topic));
    constexpr std::int16_t kVersion = wire::CreateTopicsRequest::kVersionMax;
    // The response is not needed: clients repeat their request for the topic.
    [[maybe_unused]] const auto response = controllers_.forward(
        fiber, wire::ApiKey::kCreateTopics, kVersion,
        wire::Bytes(wire::encode_whole(request, kVersion)), client, fiber.after(kCreationTimeout));
}

wire::CreateTopicsRequest::Topic TopicCreation::describe(const std::string& topic) const {
    wire::CreateTopicsRequest::Topic wanted;
    wanted.name = topic;
    wanted.num_partitions = config_.num_partitions;
    wanted.replication_factor = config_.default_replication_factor;
    const auto set = [&](std::string key, std::string value) {
        wanted.configs.push_back({.name = std::move(key), .value = std::move(value)});
    };
    if (topic == metadata::kOffsetsTopic) {
        wanted.num_partitions = config_.offsets_topic_num_partitions;
        wanted.replication_factor = config_.offsets_topic_replication_factor;
        set("cleanup.policy", "compact");
        set("compression.type", "producer");
        set("segment.bytes", std::to_string(config_.offsets_topic_segment_bytes));
    } else if (topic == metadata::kTransactionsTopic) {
        wanted.num_partitions = config_.transaction_state_log_num_partitions;
        wanted.replication_factor = config_.transaction_state_log_replication_factor;
        set("unclean.leader.election.enable", "false");
        set("compression.type", "uncompressed");
        set("cleanup.policy", "compact");
        set("min.insync.replicas", std::to_string(config_.transaction_state_log_min_isr));
        set("segment.bytes", std::to_string(config_.transaction_state_log_segment_bytes));
    }
    return wanted;
}

}  // namespace assize::model::broker
