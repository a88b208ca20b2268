#include "model/controller/decisions.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/controller/leadership_updates.h"
#include "model/controller/partition_change.h"
#include "model/metadata/admin_rules.h"

namespace assize::model::controller {

namespace {

Decision<PartitionRef> find_partition(const MetadataImage& image, const std::string& name,
                                      std::int32_t index) {
    const TopicImage* topic = image.topics.find(std::string_view(name));
    const PartitionRegistration* partition = topic ? topic->partition(index) : nullptr;
    if (partition) return PartitionRef{*topic, index, *partition};
    return reject(ErrorCode::kUnknownTopicOrPartition,
                  fmt::format("No such partition as {}-{}", name, index));
}

using PartitionResult = wire::ElectLeadersResponse::ReplicaElectionResult::PartitionResult;

PartitionResult elect_one(const ClusterView& view, const std::string& topic, std::int32_t index,
                          ElectionType type, std::vector<MetadataRecord>& records) {
    PartitionResult result;
    result.partition_id = index;
    result.error_message.reset();
    const auto partition = find_partition(view.image, topic, index);
    auto record = partition
                      ? elect_leader(view, *partition, type)
                      : Decision<wire::PartitionChangeRecord>(sim::Failure(partition.error()));
    if (record) {
        records.push_back(std::move(*record));
    } else {
        result.error_code = record.error().code;
        result.error_message = record.error().message;
    }
    return result;
}

}  // namespace

Decision<ControllerResult<wire::ElectLeadersResponse>> elect_leaders(
    const ClusterView& view, const wire::ElectLeadersRequest& request) {
    if (request.election_type != 0 && request.election_type != 1) {
        return reject(ErrorCode::kInvalidRequest,
                      fmt::format("Unknown election type {}", request.election_type));
    }
    const auto type = ElectionType(request.election_type);
    ControllerResult<wire::ElectLeadersResponse> result;
    if (type == ElectionType::kUnclean) result.reason = "elect_leaders_unclean";
    auto& responses = result.response.replica_election_results;
    if (request.topic_partitions) {
        for (const auto& topic : *request.topic_partitions) {
            auto& response = responses.emplace_back();
            response.topic = topic.topic;
            for (std::int32_t index : topic.partitions) {
                response.partition_result.push_back(
                    elect_one(view, topic.topic, index, type, result.records));
            }
        }
        return result;
    }
    for (const auto& [name, id] : view.image.topics.ids_by_name()) {
        const auto partitions =
            static_cast<std::int32_t>(view.image.topics.find(id)->partitions.size());
        wire::ElectLeadersResponse::ReplicaElectionResult response{.topic = name};
        for (std::int32_t index = 0; index < partitions; ++index) {
            auto one = elect_one(view, name, index, type, result.records);
            if (one.error_code == ErrorCode::kElectionNotNeeded) continue;
            response.partition_result.push_back(std::move(one));
        }
        responses.push_back(std::move(response));
    }
    return result;
}

namespace {

using OptionalChange = std::optional<wire::PartitionChangeRecord>;

PartitionChangeBuilder builder_for(const ClusterView& view, const PartitionRef& partition) {
    const ElectionRules rules = election_rules(view, partition.topic);
    PartitionChangeBuilder builder(view, partition, Liveness{.image = view.image}, rules.min_isr);
    if (rules.unclean) builder.election = Election::kUnclean;
    return builder;
}

Decision<OptionalChange> cancel(const ClusterView& view, const PartitionRef& partition) {
    const PartitionRegistration& now = partition.registration;
    if (!now.is_reassigning()) {
        return reject(ErrorCode::kNoReassignmentInProgress, "No partition reassignment found.");
    }
    PartitionChangeBuilder builder = builder_for(view, partition);
    builder.replicas = metadata::without(now.replicas, now.adding);
    builder.isr = metadata::without(now.isr, now.adding);
    builder.adding.clear();
    builder.removing.clear();
    if (!builder.isr.empty()) return builder.build();
    if (builder.replicas.empty()) {
        return reject(ErrorCode::kInvalidReplicaAssignment,
                      "Invalid replica assignment: addingReplicas contains all replicas.");
    }
    // Only replicas that the reassignment added are in sync: the original ones may lack records.
    if (builder.election != Election::kUnclean) {
        return reject(ErrorCode::kInvalidReplicaAssignment,
                      "Unable to revert partition assignment because it would require an unclean "
                      "leader election.");
    }
    builder.isr = {builder.replicas.front()};
    return builder.build();
}

Decision<OptionalChange> reassign(const ClusterView& view, const PartitionRef& partition,
                                  const BrokerIds& target, bool allow_factor_change) {
    TRY(check_assignment(view.image, target, std::nullopt));
    const PartitionRegistration& now = partition.registration;
    const std::size_t factor = metadata::without(now.replicas, now.removing).size();
    if (!allow_factor_change && target.size() != factor) {
        return reject(
            ErrorCode::kInvalidReplicationFactor,
            fmt::format("The replication factor is changed from {} to {}", factor, target.size()));
    }
    // If the new assignment adds no replicas, the pending reassignment keeps those that it is
    // adding; the same holds for removed ones.
    BrokerIds removing = metadata::without(now.replicas, target);
    BrokerIds adding = metadata::without(target, now.replicas);
    std::ranges::sort(removing);
    std::ranges::sort(adding);
    // Kafka throws if it tries to elect a member of the ELR that is not a replica yet.
    // Source: ReplicationControlManager.LeaderAcceptor; PartitionRegistration.directory.
    for (const BrokerId broker : adding) {
        if (now.isr.empty() && metadata::contains(now.elr, broker) && view.image.is_active(broker))
            return reject(ErrorCode::kUnknownServerError, "The replica is not assigned.");
    }
    PartitionChangeBuilder builder = builder_for(view, partition);
    builder.election = Election::kOnline;
    builder.replicas = metadata::joined(target, removing);
    if (!removing.empty()) builder.removing = std::move(removing);
    if (!adding.empty()) builder.adding = std::move(adding);
    return builder.build();
}

}  // namespace

ControllerResult<wire::AlterPartitionReassignmentsResponse> alter_partition_reassignments(
    const ClusterView& view, const wire::AlterPartitionReassignmentsRequest& request) {
    ControllerResult<wire::AlterPartitionReassignmentsResponse> result;
    if (request.topics.empty()) return result;
    result.response.allow_replication_factor_change = request.allow_replication_factor_change;
    result.response.error_message.reset();
    for (const auto& topic : request.topics) {
        auto& responses = result.response.responses.emplace_back();
        responses.name = topic.name;
        for (const auto& wanted : topic.partitions) {
            auto& response = responses.partitions.emplace_back();
            response.partition_index = wanted.partition_index;
            response.error_message.reset();
            const auto partition = find_partition(view.image, topic.name, wanted.partition_index);
            Decision<OptionalChange> change =
                !partition ? sim::Failure(partition.error())
                : !wanted.replicas
                    ? cancel(view, *partition)
                    : reassign(view, *partition, metadata::to_broker_ids(*wanted.replicas),
                               request.allow_replication_factor_change);
            if (!change) {
                response.error_code = change.error().code;
                response.error_message = change.error().message;
            } else if (*change) {
                result.records.push_back(**change);
            }
        }
    }
    return result;
}

namespace {

using ListedTopic = wire::ListPartitionReassignmentsResponse::Topic;

void list_partition(const TopicImage& topic, std::int32_t index, ListedTopic& listed) {
    const PartitionRegistration* partition = topic.partition(index);
    if (!partition || !partition->is_reassigning()) return;
    auto& each = listed.partitions.emplace_back();
    each.partition_index = index;
    each.replicas = metadata::to_wire(partition->replicas);
    each.adding_replicas = metadata::to_wire(partition->adding);
    each.removing_replicas = metadata::to_wire(partition->removing);
}

}  // namespace

wire::ListPartitionReassignmentsResponse list_partition_reassignments(
    const MetadataImage& image, const wire::ListPartitionReassignmentsRequest& request) {
    wire::ListPartitionReassignmentsResponse response{.error_message = std::nullopt};
    const auto add = [&](ListedTopic listed) {
        if (!listed.partitions.empty()) response.topics.push_back(std::move(listed));
    };
    if (request.topics) {
        for (const auto& wanted : *request.topics) {
            const TopicImage* topic = image.topics.find(std::string_view(wanted.name));
            if (!topic) continue;
            ListedTopic listed;
            listed.name = wanted.name;
            for (std::int32_t index : wanted.partition_indexes) {
                list_partition(*topic, index, listed);
            }
            add(std::move(listed));
        }
        return response;
    }
    for (const auto& [name, id] : image.topics.ids_by_name()) {
        const TopicImage& topic = *image.topics.find(id);
        ListedTopic listed;
        listed.name = name;
        for (std::int32_t index = 0; index < std::ssize(topic.partitions); ++index) {
            list_partition(topic, index, listed);
        }
        add(std::move(listed));
    }
    return response;
}

}  // namespace assize::model::controller
