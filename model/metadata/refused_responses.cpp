#include "model/metadata/refused_responses.h"

#include <set>
#include <string>
#include <utility>

namespace assize::model::metadata {

wire::CreateTopicsResponse refused(const wire::CreateTopicsRequest& request,
                                   const Refusal& refusal) {
    wire::CreateTopicsResponse response;
    for (const auto& topic : request.topics) {
        auto& answer = response.topics.emplace_back();
        answer.name = topic.name;
        answer.error_code = refusal.code;
        answer.error_message = refusal.message;
    }
    return response;
}

wire::DeleteTopicsResponse refused(const wire::DeleteTopicsRequest& request,
                                   const Refusal& refusal) {
    wire::DeleteTopicsResponse response;
    const auto add = [&](std::optional<std::string> name, const Uuid& id) {
        auto& answer = response.responses.emplace_back();
        answer.name = std::move(name);
        answer.topic_id = id;
        answer.error_code = refusal.code;
        answer.error_message = refusal.message;
    };
    for (const auto& topic : request.topics) add(topic.name, topic.topic_id);
    for (const std::string& name : request.topic_names) add(name, Uuid());
    return response;
}

wire::CreatePartitionsResponse refused(const wire::CreatePartitionsRequest& request,
                                       const Refusal& refusal) {
    wire::CreatePartitionsResponse response;
    for (const auto& topic : request.topics) {
        auto& answer = response.results.emplace_back();
        answer.name = topic.name;
        answer.error_code = refusal.code;
        answer.error_message = refusal.message;
    }
    return response;
}

namespace {

/// Returns the response to either request that alters configurations.
template <class Request>
typename Request::Response refused_resources(const Request& request, const Refusal& refusal) {
    typename Request::Response response;
    for (const auto& resource : request.resources) {
        auto& answer = response.responses.emplace_back();
        answer.resource_type = resource.resource_type;
        answer.resource_name = resource.resource_name;
        answer.error_code = refusal.code;
        answer.error_message = refusal.message;
    }
    return response;
}

}  // namespace

wire::AlterConfigsResponse refused(const wire::AlterConfigsRequest& request,
                                   const Refusal& refusal) {
    return refused_resources(request, refusal);
}

wire::IncrementalAlterConfigsResponse refused(const wire::IncrementalAlterConfigsRequest& request,
                                              const Refusal& refusal) {
    return refused_resources(request, refusal);
}

wire::ElectLeadersResponse refused(const wire::ElectLeadersRequest& request,
                                   const Refusal& refusal) {
    wire::ElectLeadersResponse response{.error_code = refusal.code};
    if (!request.topic_partitions) return response;
    for (const auto& topic : *request.topic_partitions) {
        auto& answers = response.replica_election_results.emplace_back();
        answers.topic = topic.topic;
        for (const std::int32_t index : topic.partitions) {
            answers.partition_result.push_back({.partition_id = index,
                                                .error_code = refusal.code,
                                                .error_message = refusal.message});
        }
    }
    return response;
}

wire::AlterPartitionReassignmentsResponse refused(
    const wire::AlterPartitionReassignmentsRequest& request, const Refusal& refusal) {
    wire::AlterPartitionReassignmentsResponse response{.error_code = refusal.code,
                                                       .error_message = refusal.message};
    for (const auto& topic : request.topics) {
        auto& answers = response.responses.emplace_back();
        answers.name = topic.name;
        for (const auto& partition : topic.partitions) {
            answers.partitions.push_back({.partition_index = partition.partition_index,
                                          .error_code = refusal.code,
                                          .error_message = refusal.message});
        }
    }
    return response;
}

wire::ListPartitionReassignmentsResponse refused(
    const wire::ListPartitionReassignmentsRequest& request, const Refusal& refusal) {
    wire::ListPartitionReassignmentsResponse response{.error_code = refusal.code,
                                                      .error_message = refusal.message};
    if (!request.topics) return response;
    for (const auto& topic : *request.topics) {
        auto& listed = response.topics.emplace_back();
        listed.name = topic.name;
        for (const std::int32_t index : topic.partition_indexes) {
            listed.partitions.emplace_back().partition_index = index;
        }
    }
    return response;
}

wire::AlterClientQuotasResponse refused(const wire::AlterClientQuotasRequest& request,
                                        const Refusal& refusal) {
    wire::AlterClientQuotasResponse response;
    for (const auto& entry : request.entries) {
        auto& answer = response.entries.emplace_back();
        answer.error_code = refusal.code;
        answer.error_message = refusal.message;
        for (const auto& each : entry.entity) {
            answer.entity.push_back({each.entity_type, each.entity_name});
        }
    }
    return response;
}

wire::AlterUserScramCredentialsResponse refused(
    const wire::AlterUserScramCredentialsRequest& request, const Refusal& refusal) {
    std::set<std::string> users;
    for (const auto& deletion : request.deletions) users.insert(deletion.name);
    for (const auto& upsertion : request.upsertions) users.insert(upsertion.name);
    wire::AlterUserScramCredentialsResponse response;
    for (const std::string& user : users) {
        response.results.push_back({user, refusal.code, refusal.message});
    }
    return response;
}

wire::CreateAclsResponse refused(const wire::CreateAclsRequest& request, const Refusal& refusal) {
    wire::CreateAclsResponse response;
    response.results.assign(request.creations.size(), {refusal.code, refusal.message});
    return response;
}

wire::DeleteAclsResponse refused(const wire::DeleteAclsRequest& request, const Refusal& refusal) {
    wire::DeleteAclsResponse response;
    response.filter_results.assign(request.filters.size(), {refusal.code, refusal.message});
    return response;
}

}  // namespace assize::model::metadata
