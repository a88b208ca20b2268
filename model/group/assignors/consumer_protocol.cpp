#include "model/group/assignors/consumer_protocol.h"

#include <algorithm>
#include <utility>

#include "model/wire/message.h"
#include "model/wire/topic_entry.h"

namespace assize::model::group {
namespace {

template <class Message>
wire::Bytes encode_versioned(const Message& message, std::int16_t version) {
    wire::Writer writer(sizeof version + encoded_size(message, version));
    writer.int16(version);
    encode(message, version, writer);
    return wire::Bytes(writer.take());
}

template <class Message>
std::optional<Message> decode_versioned(const wire::Bytes& bytes) {
    wire::Reader reader(bytes);
    const std::int16_t version = std::min(reader.int16(), Message::kVersionMax);
    if (!reader.ok() || version < Message::kVersionMin) return std::nullopt;
    auto message = wire::decode<Message>(reader, version);
    return message ? std::optional(std::move(*message)) : std::nullopt;
}

/// `ByTopic` is a struct with a topic and its partitions.
template <class ByTopic>
std::vector<ByTopic> grouped_by_topic(std::vector<TopicPartition> partitions) {
    std::ranges::sort(partitions);
    std::vector<ByTopic> topics;
    for (const TopicPartition& partition : partitions) {
        wire::topic_in(topics, partition.topic, &ByTopic::topic)
            .partitions.push_back(partition.partition);
    }
    return topics;
}

template <class ByTopic>
std::vector<TopicPartition> each_partition(const std::vector<ByTopic>& topics) {
    std::vector<TopicPartition> result;
    for (const ByTopic& topic : topics) {
        for (const std::int32_t partition : topic.partitions) {
            result.push_back({topic.topic, partition});
        }
    }
    return result;
}

}  // namespace

wire::Bytes encode_subscription(const wire::ConsumerProtocolSubscription& subscription,
                                std::int16_t version) {
    return encode_versioned(subscription, version);
}

wire::Bytes encode_assignment(const wire::ConsumerProtocolAssignment& assignment,
                              std::int16_t version) {
    return encode_versioned(assignment, version);
}

std::optional<wire::ConsumerProtocolSubscription> decode_subscription(const wire::Bytes& bytes) {
    return decode_versioned<wire::ConsumerProtocolSubscription>(bytes);
}

std::optional<wire::ConsumerProtocolAssignment> decode_assignment(const wire::Bytes& bytes) {
    return decode_versioned<wire::ConsumerProtocolAssignment>(bytes);
}

wire::ConsumerProtocolAssignment to_assignment(std::vector<TopicPartition> partitions) {
    using ByTopic = wire::ConsumerProtocolAssignment::AssignedPartition;
    return {.assigned_partitions = grouped_by_topic<ByTopic>(std::move(partitions))};
}

std::vector<TopicPartition> partitions_of(const wire::ConsumerProtocolAssignment& assignment) {
    return each_partition(assignment.assigned_partitions);
}

std::vector<wire::ConsumerProtocolSubscription::OwnedPartition> to_owned_partitions(
    std::vector<TopicPartition> partitions) {
    using ByTopic = wire::ConsumerProtocolSubscription::OwnedPartition;
    return grouped_by_topic<ByTopic>(std::move(partitions));
}

MemberSubscription to_subscription(const wire::ConsumerProtocolSubscription& message,
                                   const std::optional<std::string>& instance_id,
                                   std::string_view assignor) {
    MemberSubscription subscription{.topics = message.topics,
                                    .instance_id = instance_id,
                                    .owned_partitions = each_partition(message.owned_partitions),
                                    .generation = {}};
    if (message.generation_id >= 0) subscription.generation = message.generation_id;
    if (assignor == "sticky") {
        auto previous = decode_sticky_user_data(message.user_data.value_or(wire::Bytes()));
        subscription.owned_partitions = std::move(previous.partitions);
        subscription.generation = previous.generation;
    }
    return subscription;
}

}  // namespace assize::model::group
