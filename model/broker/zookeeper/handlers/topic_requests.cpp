#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/broker/zookeeper/handlers/admin_zk_client.h"
#include "model/broker/zookeeper/services.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/rejected_responses.h"
#include "model/wire/topic_entry.h"

namespace assize::model::broker {

namespace {

using metadata::Rejection;
using wire::ErrorCode;

template <class Response>
void set_error(Response& response, const Rejection& rejection) {
    response.error_code = rejection.code;
    response.error_message.reset();
    if (!rejection.message.empty()) response.error_message = rejection.message;
}

/// Waits until `is_cached` holds for each answer without an error, and gives the others
/// REQUEST_TIMED_OUT after the timeout. Without a timeout, all get it.
/// Source: Kafka 3.9, DelayedCreatePartitions and DelayedDeleteTopics.
template <class Response, class IsCached>
void await_cache(sim::Fiber& fiber, BrokerServices& broker, std::int32_t timeout_ms,
                 std::vector<Response>& responses, IsCached is_cached) {
    const auto is_pending = [&](const Response& response) {
        return response.error_code == ErrorCode::kNone && (timeout_ms <= 0 || !is_cached(response));
    };
    if (timeout_ms > 0) {
        broker.zookeeper->image_changed.wait_until(
            fiber, fiber.after(sim::Duration::milliseconds(timeout_ms)),
            [&] { return std::ranges::none_of(responses, is_pending); });
    }
    for (Response& response : responses) {
        if (is_pending(response)) set_error(response, {ErrorCode::kRequestTimedOut});
    }
}

bool has_leaders(const metadata::MetadataImage& image, const std::string& name,
                 std::int32_t partitions) {
    const metadata::TopicImage* topic = image.topics.find(name);
    return topic && std::ssize(topic->partitions) >= partitions &&
           std::all_of(topic->partitions.begin(), topic->partitions.begin() + partitions,
                       [](const auto& partition) { return partition->leader.has_value(); });
}

wire::CreateTopicsResponse create_topics(sim::Fiber& fiber, BrokerServices& broker,
                                         const rpc::RequestContext&,
                                         const wire::CreateTopicsRequest& request) {
    if (!broker.zookeeper->controller.is_active())
        return rejected(request, Rejection{ErrorCode::kNotController});
    wire::CreateTopicsResponse response;
    const std::set<std::string> repeated = metadata::repeated_names(request.topics);
    for (const auto& topic : request.topics) {
        auto& reply = response.topics.emplace_back();
        reply.name = topic.name;
        if (topic.name == "__cluster_metadata" || repeated.contains(topic.name)) {
            set_error(reply, {ErrorCode::kInvalidRequest, "The name is reserved, or repeated."});
            continue;
        }
        const auto created =
            AdminZkClient(fiber, broker).create_topic(topic, ValidateOnly(request.validate_only));
        set_error(reply, created ? Rejection{ErrorCode::kNone} : created.error());
        if (!created) continue;
        reply.topic_id = created->id;
        reply.num_partitions = static_cast<std::int32_t>(created->replicas.size());
        reply.replication_factor = static_cast<std::int16_t>(created->replicas.front().size());
        reply.configs = describe_new_topic(broker.image(), broker.config, created->settings);
    }
    if (request.validate_only) return response;
    await_cache(fiber, broker, request.timeout_ms, response.topics, [&](const auto& reply) {
        return has_leaders(broker.image(), reply.name, reply.num_partitions);
    });
    for (auto& reply : response.topics) {
        if (reply.error_code != ErrorCode::kRequestTimedOut) continue;
        reply.num_partitions = -1;
        reply.replication_factor = -1;
        reply.configs.emplace();
    }
    return response;
}

wire::CreatePartitionsResponse create_partitions(sim::Fiber& fiber, BrokerServices& broker,
                                                 const rpc::RequestContext&,
                                                 const wire::CreatePartitionsRequest& request) {
    const zk_controller::KafkaController& controller = broker.zookeeper->controller;
    if (!controller.is_active()) return rejected(request, Rejection{ErrorCode::kNotController});
    wire::CreatePartitionsResponse response;
    const std::set<std::string> repeated = metadata::repeated_names(request.topics);
    std::map<std::string, std::int32_t> counts;
    for (const auto& topic : request.topics) {
        if (!counts.emplace(topic.name, topic.count).second) continue;
        auto& reply = response.results.emplace_back();
        reply.name = topic.name;
        if (repeated.contains(topic.name)) {
            set_error(reply, {ErrorCode::kInvalidRequest, "Duplicate topic name."});
        } else if (controller.is_topic_queued_for_deletion(topic.name)) {
            set_error(reply, {ErrorCode::kInvalidTopicException, "The topic is being deleted."});
        } else {
            const auto added = AdminZkClient(fiber, broker)
                                   .add_partitions(topic, ValidateOnly(request.validate_only));
            set_error(reply, added ? Rejection{ErrorCode::kNone} : added.error());
        }
    }
    if (request.validate_only) return response;
    await_cache(fiber, broker, request.timeout_ms, response.results, [&](const auto& reply) {
        return has_leaders(broker.image(), reply.name, counts.at(reply.name));
    });
    return response;
}

/// Returns the error that all topics of the request get, if any.
ErrorCode check_deletion(const BrokerServices& broker, const wire::DeleteTopicsRequest& request,
                         std::int16_t version) {
    constexpr std::int16_t kFirstWithDisabledError = 3;
    if (!broker.zookeeper->controller.is_active()) return ErrorCode::kNotController;
    if (!broker.config.delete_topic_enable) {
        return version < kFirstWithDisabledError ? ErrorCode::kInvalidRequest
                                                 : ErrorCode::kTopicDeletionDisabled;
    }
    const auto has_both = [](const auto& topic) { return topic.name && !topic.topic_id.is_zero(); };
    return std::ranges::any_of(request.topics, has_both) ? ErrorCode::kInvalidRequest
                                                         : ErrorCode::kNone;
}

wire::DeleteTopicsResponse delete_topics(sim::Fiber& fiber, BrokerServices& broker,
                                         const rpc::RequestContext& context,
                                         const wire::DeleteTopicsRequest& request) {
    const ErrorCode error = check_deletion(broker, request, context.header.api_version);
    wire::DeleteTopicsResponse response = rejected(request, Rejection{error});
    if (error != ErrorCode::kNone) return response;
    for (auto& reply : response.responses) {
        reply.error_message.reset();
        if (!reply.topic_id.is_zero()) {
            const metadata::TopicImage* known =
                broker.zookeeper->controller.image().topics.find(reply.topic_id);
            reply.name = known ? std::optional(known->name) : std::nullopt;
        }
        if (!reply.name && !reply.topic_id.is_zero()) {
            reply.error_code = ErrorCode::kUnknownTopicId;
        } else if (!broker.image().topics.find(reply.name.value_or(""))) {
            reply.error_code = ErrorCode::kUnknownTopicOrPartition;
        }
    }
    std::set<std::string> marked;
    for (auto& reply : response.responses) {
        if (reply.error_code != ErrorCode::kNone || !marked.insert(*reply.name).second) continue;
        const auto done = AdminZkClient(fiber, broker).mark_for_deletion(*reply.name);
        if (!done) set_error(reply, done.error());
    }
    await_cache(fiber, broker, request.timeout_ms, response.responses,
                [&](const auto& reply) { return !broker.image().topics.find(*reply.name); });
    return response;
}

/// Returns the partitions of the request, or all that the broker knows if it lists none.
std::set<TopicPartition> partitions_to_elect(const metadata::MetadataImage& image,
                                             const wire::ElectLeadersRequest& request) {
    std::set<TopicPartition> partitions;
    if (request.topic_partitions) {
        for (const auto& topic : *request.topic_partitions) {
            for (const std::int32_t index : topic.partitions)
                partitions.insert({topic.topic, index});
        }
        return partitions;
    }
    for (const auto& [id, topic] : image.topics.by_id()) {
        for (std::int32_t index = 0; index < std::ssize(topic->partitions); ++index)
            partitions.insert({topic->name, index});
    }
    return partitions;
}

// Source: Kafka 3.9, ReplicaManager.electLeaders and DelayedElectLeader.
wire::ElectLeadersResponse elect_leaders(sim::Fiber& fiber, BrokerServices& broker,
                                         const rpc::RequestContext&,
                                         const wire::ElectLeadersRequest& request) {
    using zk_controller::ZkElectionType;
    const auto type = ZkElectionType(request.election_type);
    if (type != ZkElectionType::kPreferred && type != ZkElectionType::kUnclean) {
        return rejected(request,
                        Rejection{ErrorCode::kUnknownServerError, "Unknown election type."});
    }
    const sim::Deadline deadline =
        fiber.after(sim::Duration::milliseconds(std::max(request.timeout_ms, 0)));
    const zk_controller::ElectionResults results = broker.zookeeper->controller.elect_leaders(
        fiber, partitions_to_elect(broker.image(), request), type);
    std::map<TopicPartition, BrokerId> pending;
    for (const auto& [partition, leader] : results) {
        if (leader) pending.emplace(partition, *leader);
    }
    broker.zookeeper->image_changed.wait_until(fiber, deadline, [&] {
        std::erase_if(pending, [&](const auto& elected) {
            const auto* state = broker.image().topics.find(elected.first);
            return state && state->leader == elected.second;
        });
        return pending.empty();
    });
    using Topic = wire::ElectLeadersResponse::ReplicaElectionResult;
    wire::ElectLeadersResponse response;
    for (const auto& [partition, leader] : results) {
        const ErrorCode elected =
            pending.contains(partition) ? ErrorCode::kRequestTimedOut : ErrorCode::kNone;
        const Rejection outcome = leader ? Rejection{elected} : leader.error();
        if (!request.topic_partitions && outcome.code == ErrorCode::kElectionNotNeeded) continue;
        auto& reply =
            wire::topic_in(response.replica_election_results, partition.topic, &Topic::topic)
                .partition_result.emplace_back();
        reply.partition_id = partition.partition;
        set_error(reply, outcome);
    }
    return response;
}

wire::AlterPartitionReassignmentsResponse alter_reassignments(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext&,
    const wire::AlterPartitionReassignmentsRequest& request) {
    return broker.zookeeper->controller.alter_partition_reassignments(fiber, request);
}

wire::ListPartitionReassignmentsResponse list_reassignments(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext&,
    const wire::ListPartitionReassignmentsRequest& request) {
    return broker.zookeeper->controller.list_partition_reassignments(fiber, request);
}

}  // namespace

RequestTable<BrokerServices> zookeeper_topic_requests() {
    return {
        row<BrokerServices, wire::CreateTopicsRequest, &create_topics>(0, 7),
        row<BrokerServices, wire::DeleteTopicsRequest, &delete_topics>(0, 6),
        row<BrokerServices, wire::CreatePartitionsRequest, &create_partitions>(0, 3),
        row<BrokerServices, wire::ElectLeadersRequest, &elect_leaders>(0, 2),
        row<BrokerServices, wire::AlterPartitionReassignmentsRequest, &alter_reassignments>(0, 0),
        row<BrokerServices, wire::ListPartitionReassignmentsRequest, &list_reassignments>(0, 0),
    };
}

ErrorCode create_topic_in_zookeeper(sim::Fiber& fiber, BrokerServices& broker,
                                    const wire::CreateTopicsRequest::Topic& topic) {
    const auto created = AdminZkClient(fiber, broker).create_topic(topic, ValidateOnly::kNo);
    const bool exists = created || created.error().code == ErrorCode::kTopicAlreadyExists;
    return exists ? ErrorCode::kLeaderNotAvailable : created.error().code;
}

}  // namespace assize::model::broker
