#include "model/broker/handlers/handlers.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "model/broker/handlers/broker_list.h"
#include "model/broker/handlers/partition_status.h"
#include "model/broker/zookeeper/metadata_cache.h"
#include "model/broker/zookeeper/services.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using metadata::MetadataImage;
using wire::ErrorCode;
using RequestedTopics = std::vector<wire::MetadataRequest::Topic>;
using DescribedTopic = wire::MetadataResponse::Topic;

bool names_ids(const RequestedTopics& topics) {
    return std::ranges::any_of(topics, [](const auto& topic) { return !topic.topic_id.is_zero(); });
}

bool missing_name(const RequestedTopics& topics) {
    return std::ranges::any_of(topics, [](const auto& topic) { return !topic.name; });
}

/// Returns the error if the whole request is rejected. Versions 10 and 11 have topic ids, but do
/// not support them.
ErrorCode check(const RequestedTopics& topics, std::int16_t version) {
    constexpr std::int16_t kFirstWithIds = 12;
    const bool ids = names_ids(topics);
    if (version < kFirstWithIds) {
        return ids || missing_name(topics) ? ErrorCode::kInvalidRequest : ErrorCode::kNone;
    }
    return !ids && missing_name(topics) ? ErrorCode::kUnknownServerError : ErrorCode::kNone;
}

wire::MetadataResponse reject(const RequestedTopics& topics, ErrorCode error) {
    wire::MetadataResponse response{.error_code = error};
    for (const auto& asked : topics) {
        DescribedTopic& topic = response.topics.emplace_back();
        topic.error_code = error;
        topic.name = asked.name.value_or("");
        topic.topic_id = asked.topic_id;
    }
    return response;
}

/// Returns the replicas in the response. Version 0 excludes those of fenced brokers.
std::vector<std::int32_t> listed(const MetadataImage& image, const metadata::BrokerIds& replicas,
                                 std::int16_t version) {
    std::vector<std::int32_t> ids = metadata::to_wire(replicas);
    if (version > 0) return ids;
    std::erase_if(ids, [&](std::int32_t id) {
        const metadata::BrokerRegistration* broker = image.broker(BrokerId(id));
        return !broker || broker->fenced;
    });
    return ids;
}

DescribedTopic::Partition describe(const MetadataImage& image, std::int32_t index,
                                   const metadata::PartitionRegistration& state,
                                   const rpc::RequestContext& context) {
    constexpr std::int16_t kFirstWithListenerError = 6;
    const std::int16_t version = context.header.api_version;
    DescribedTopic::Partition partition;
    partition.partition_index = index;
    partition.leader_epoch = state.leader_epoch.value();
    partition.replica_nodes = listed(image, state.replicas, version);
    partition.isr_nodes = listed(image, state.isr, version);
    partition.offline_replicas = offline_replicas(image, context.listener, state);
    const std::optional<BrokerId> leader = reachable_leader(image, context.listener, state);
    partition.leader_id = or_minus_one(leader);
    if (!leader) {
        const bool is_registered = state.leader && image.broker(*state.leader);
        partition.error_code = is_registered && version >= kFirstWithListenerError
                                   ? ErrorCode::kListenerNotFound
                                   : ErrorCode::kLeaderNotAvailable;
    } else if (partition.replica_nodes.size() < state.replicas.size() ||
               partition.isr_nodes.size() < state.isr.size()) {
        partition.error_code = ErrorCode::kReplicaNotAvailable;
    }
    return partition;
}

DescribedTopic describe(const MetadataImage& image, const metadata::TopicImage& topic,
                        const rpc::RequestContext& context) {
    DescribedTopic described;
    described.name = topic.name;
    described.topic_id = topic.id;
    described.is_internal = metadata::is_internal_topic(topic.name);
    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
        if (topic.partitions[i]->replicas.empty()) continue;  // No UpdateMetadata has had it yet.
        described.partitions.push_back(
            describe(image, static_cast<std::int32_t>(i), *topic.partitions[i], context));
    }
    return described;
}

bool creates_topics(const BrokerServices& broker, const wire::MetadataRequest& request) {
    return request.allow_auto_topic_creation && broker.config.auto_create_topics_enable;
}

bool may_create(const Rights& rights, std::string_view topic) {
    return rights.allows_quietly(AclOperation::kCreate, ResourceType::kCluster,
                                 security::kClusterName) ||
           rights.allows(AclOperation::kCreate, ResourceType::kTopic, topic);
}

/// Describes a topic that does not exist. Creates it if the client and `auto.create.topics.enable`
/// allow that.
DescribedTopic describe_missing(sim::Fiber& fiber, BrokerServices& broker,
                                const wire::MetadataRequest& request,
                                const rpc::RequestContext& context, const std::string& name) {
    DescribedTopic topic;
    topic.name = name;
    topic.is_internal = metadata::is_internal_topic(name);
    topic.error_code = ErrorCode::kInvalidTopicException;
    if (!metadata::is_valid_topic_name(name)) return topic;
    topic.error_code = ErrorCode::kUnknownTopicOrPartition;
    if (creates_topics(broker, request)) {
        topic.error_code = broker.topic_creation.create(fiber, broker, name, requester_of(context));
    } else if (broker.zookeeper) {
        topic.topic_id = broker.zookeeper->cache.leftover_id(name);
    }
    return topic;
}

/// Returns the refused topics separately: they have no authorized operations.
std::vector<DescribedTopic> describe_by_name(sim::Fiber& fiber, BrokerServices& broker,
                                             const wire::MetadataRequest& request,
                                             const rpc::RequestContext& context,
                                             std::vector<DescribedTopic>& topics) {
    const Rights rights = broker.rights(context);
    std::vector<DescribedTopic> rejected;
    std::set<std::string> described;
    for (const auto& asked : *request.topics) {
        const std::string& name = *asked.name;
        if (!described.insert(name).second) continue;
        const metadata::TopicImage* topic = broker.image().topics.find(name);
        const bool may_describe =
            rights.allows(AclOperation::kDescribe, ResourceType::kTopic, name);
        if (!may_describe ||
            (!topic && creates_topics(broker, request) && !may_create(rights, name))) {
            rejected.push_back({.error_code = ErrorCode::kTopicAuthorizationFailed,
                                .name = name,
                                .is_internal = may_describe && metadata::is_internal_topic(name)});
            continue;
        }
        topics.push_back(topic ? describe(broker.image(), *topic, context)
                               : describe_missing(fiber, broker, request, context, name));
    }
    return rejected;
}

/// Returns the unknown and the refused topics separately, without their names.
std::vector<DescribedTopic> describe_by_id(const MetadataImage& image, const Rights& rights,
                                           const RequestedTopics& asked,
                                           const rpc::RequestContext& context,
                                           std::vector<DescribedTopic>& topics) {
    std::set<Uuid> ids;
    for (const auto& topic : asked) ids.insert(topic.topic_id);
    ids.erase(Uuid());  // A name is ignored if there are ids.
    std::vector<DescribedTopic> rejected;
    for (const Uuid& id : ids) {
        const metadata::TopicImage* known = image.topics.find(id);
        if (known && rights.allows(AclOperation::kDescribe, ResourceType::kTopic, known->name)) {
            topics.push_back(describe(image, *known, context));
            continue;
        }
        DescribedTopic& topic = rejected.emplace_back();
        topic.error_code =
            known ? ErrorCode::kTopicAuthorizationFailed : ErrorCode::kUnknownTopicId;
        topic.name.reset();
        topic.topic_id = id;
    }
    return rejected;
}

}  // namespace

wire::MetadataResponse on_metadata(sim::Fiber& fiber, BrokerServices& broker,
                                   const rpc::RequestContext& context,
                                   const wire::MetadataRequest& request) {
    const std::int16_t version = context.header.api_version;
    const bool wants_all = !request.topics || (version == 0 && request.topics->empty());
    if (!wants_all) {
        const ErrorCode error = check(*request.topics, version);
        if (error != ErrorCode::kNone) return reject(*request.topics, error);
    }

    const MetadataImage& image = broker.image();
    wire::MetadataResponse response{.cluster_id = broker.cluster_id,
                                    .controller_id = controller_for_clients(broker)};
    list_brokers(image, context.listener, FencedBrokers::kLeaveOut, response.brokers);
    const Rights rights = broker.rights(context);
    std::vector<DescribedTopic> rejected;
    if (wants_all) {
        for (const auto& [name, id] : image.topics.ids_by_name()) {
            if (!rights.may_list(ResourceType::kTopic, name)) continue;
            response.topics.push_back(describe(image, *image.topics.find(id), context));
        }
    } else if (names_ids(*request.topics)) {
        rejected = describe_by_id(image, rights, *request.topics, context, response.topics);
    } else {
        rejected = describe_by_name(fiber, broker, request, context, response.topics);
    }

    if (request.include_topic_authorized_operations) {
        for (DescribedTopic& topic : response.topics) {
            topic.topic_authorized_operations =
                rights.authorized_operations(ResourceType::kTopic, *topic.name);
        }
    }
    if (request.include_cluster_authorized_operations) {
        response.cluster_authorized_operations = operations_on_cluster(rights);
    }
    std::ranges::move(rejected, std::back_inserter(response.topics));
    return response;
}

}  // namespace assize::model::broker
