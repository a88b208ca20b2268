#include "model/broker/handlers/admin/handlers.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>

#include "model/broker/handlers/partition_status.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;
using Request = wire::DescribeTopicPartitionsRequest;
using Response = wire::DescribeTopicPartitionsResponse;

constexpr std::int32_t kPartitionsMax = 2000;  // max.request.partition.size.limit

/// Returns the requested topics, starting at the cursor.
std::set<std::string> topics_from(const metadata::MetadataImage& image, const Request& request) {
    std::set<std::string> names;
    for (const auto& topic : request.topics) names.insert(topic.name);
    if (request.topics.empty()) {
        for (const auto& [name, id] : image.topics.ids_by_name()) names.insert(name);
    }
    if (request.cursor) {
        names.erase(names.begin(), names.lower_bound(request.cursor->topic_name));
    }
    return names;
}

/// Returns the error if the whole request is rejected.
ErrorCode check(const Request& request, const std::set<std::string>& names) {
    if (request.cursor && request.cursor->partition_index < 0) return ErrorCode::kInvalidRequest;
    if (request.cursor && !request.topics.empty() && !names.contains(request.cursor->topic_name)) {
        return ErrorCode::kInvalidRequest;
    }
    return names.contains("") ? ErrorCode::kUnknownServerError : ErrorCode::kNone;
}

Response reject(const Request& request, ErrorCode error) {
    Response response;
    for (const auto& asked : request.topics) {
        auto& topic = response.topics.emplace_back();
        topic.error_code = error;
        topic.name = asked.name;
    }
    return response;
}

Response::Topic::Partition describe(const metadata::MetadataImage& image, std::string_view listener,
                                    std::int32_t index,
                                    const metadata::PartitionRegistration& state) {
    Response::Topic::Partition partition;
    partition.partition_index = index;
    partition.leader_id = or_minus_one(reachable_leader(image, listener, state));
    partition.leader_epoch = state.leader_epoch.value();
    partition.replica_nodes = metadata::to_wire(state.replicas);
    partition.isr_nodes = metadata::to_wire(state.isr);
    partition.eligible_leader_replicas = metadata::to_wire(state.elr);
    partition.last_known_elr = metadata::to_wire(state.last_known_elr);
    partition.offline_replicas = offline_replicas(image, listener, state);
    return partition;
}

Response::Topic describe_missing(const std::string& name) {
    Response::Topic topic;
    topic.error_code = metadata::is_valid_topic_name(name) ? ErrorCode::kUnknownTopicOrPartition
                                                           : ErrorCode::kInvalidTopicException;
    topic.name = name;
    topic.is_internal = metadata::is_internal_topic(name);
    return topic;
}

/// Describes the partitions [first, end) of a topic.
Response::Topic describe(const metadata::MetadataImage& image, std::string_view listener,
                         const metadata::TopicImage& topic, std::int64_t first, std::int64_t end) {
    Response::Topic described;
    described.name = topic.name;
    described.topic_id = topic.id;
    described.is_internal = metadata::is_internal_topic(topic.name);
    for (std::int64_t index = first; index < end; ++index) {
        const auto partition = static_cast<std::int32_t>(index);
        described.partitions.push_back(
            describe(image, listener, partition, *topic.partition(partition)));
    }
    return described;
}

}  // namespace

wire::DescribeTopicPartitionsResponse on_describe_topic_partitions(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeTopicPartitionsRequest& request) {
    const metadata::MetadataImage& image = broker.image();
    std::set<std::string> names = topics_from(image, request);
    const ErrorCode error = check(request, names);
    if (error != ErrorCode::kNone) return reject(request, error);

    // Topics without the right are removed first, so that the cursor never names one.
    const Rights rights = broker.rights(context);
    std::vector<Response::Topic> rejected;
    std::erase_if(names, [&](const std::string& name) {
        if (request.topics.empty()) return !rights.may_list(ResourceType::kTopic, name);
        if (rights.allows(AclOperation::kDescribe, ResourceType::kTopic, name)) return false;
        rejected.push_back({.error_code = ErrorCode::kTopicAuthorizationFailed, .name = name});
        return true;
    });

    Response response;
    std::int64_t left = std::clamp(request.response_partition_limit, 1, kPartitionsMax);
    for (const std::string& name : names) {
        if (left == 0) {
            response.next_cursor = {.topic_name = name, .partition_index = 0};
            break;
        }
        const metadata::TopicImage* topic = image.topics.find(name);
        if (!topic) {
            response.topics.push_back(describe_missing(name));
            continue;
        }
        const bool is_cursor = request.cursor && request.cursor->topic_name == name;
        const std::int64_t first = is_cursor ? request.cursor->partition_index : 0;
        const auto count = std::ssize(topic->partitions);
        const std::int64_t end = std::min<std::int64_t>(count, first + left);
        response.topics.push_back(describe(image, context.listener, *topic, first, end));
        left -= std::max<std::int64_t>(end - first, 0);
        if (end < count) {
            response.next_cursor = {.topic_name = name,
                                    .partition_index = static_cast<std::int32_t>(end)};
            break;
        }
    }
    for (auto& topic : response.topics) {
        topic.topic_authorized_operations =
            rights.authorized_operations(ResourceType::kTopic, *topic.name);
    }
    response.topics.insert(response.topics.end(), rejected.begin(), rejected.end());
    return response;
}

}  // namespace assize::model::broker
