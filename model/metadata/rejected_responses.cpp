#include "model/metadata/rejected_responses.h"

#include <set>
#include <string>
#include <utility>

namespace assize::model::metadata {

wire::CreateTopicsResponse rejected(const wire::CreateTopicsRequest& request,
                                    const Rejection& rejection) {
    wire::CreateTopicsResponse response;
    for (const auto& topic : request.topics) {
        auto& reply = response.topics.emplace_back();
        reply.name = topic.name;
        reply.error_code = rejection.code;
        reply.error_message = rejection.message;
    }
    return response;
}

wire::DeleteTopicsResponse rejected(const wire::DeleteTopicsRequest& request,
                                    const Rejection& rejection) {
    wire::DeleteTopicsResponse response;
    const auto add = [&](std::optional<std::string> name, const Uuid& id) {
        auto& reply = response.responses.emplace_back();
        reply.name = std::move(name);
        reply.topic_id = id;
        reply.error_code = rejection.code;
        reply.error_message = rejection.message;
    };
    for (const auto& topic : request.topics) add(topic.name, topic.topic_id);
    for (const std::string& name : request.topic_names) add(name, Uuid());
    return response;
}

wire::CreatePartitionsResponse rejected(const wire::CreatePartitionsRequest& request,
                                        const Rejection& rejection) {
    wire::CreatePartitionsResponse response;
    for (const auto& topic : request.topics) {
        auto& reply = response.results.emplace_back();
        reply.name = topic.name;
        reply.error_code = rejection.code;
        reply.error_message = rejection.message;
    }
    return response;
}

namespace {

/// Returns the response to either request that alters configurations.
template <class Request>
typename Request::Response rejected_resources(const Request& request, const Rejection& rejection) {
    typename Request::Response response;
    for (const auto& resource : request.resources) {
        auto& reply = response.responses.emplace_back();
        reply.resource_type = resource.resource_type;
        reply.resource_name = resource.resource_name;
        reply.error_code = rejection.code;
        reply.error_message = rejection.message;
    }
    return response;
}

}  // namespace

wire::AlterConfigsResponse rejected(const wire::AlterConfigsRequest& request,
                                    const Rejection& rejection) {
    return rejected_resources(request, rejection);
}

wire::IncrementalAlterConfigsResponse rejected(const wire::IncrementalAlterConfigsRequest& request,
                                               const Rejection& rejection) {
    return rejected_resources(request, rejection);
}

wire::ElectLeadersResponse rejected(const wire::ElectLeadersRequest& request,
                                    const Rejection& rejection) {
    wire::ElectLeadersResponse response{.error_code = rejection.code};
    if (!request.topic_partitions) return response;
    for (const auto& topic : *request.topic_partitions) {
        auto& responses = response.replica_election_results.emplace_back();
        responses.topic = topic.topic;
        for (const std::int32_t index : topic.partitions) {
            responses.partition_result.push_back({.partition_id = index,
                                                  .error_code = rejection.code,
                                                  .error_message = rejection.message});
        }
    }
    return response;
}

wire::AlterPartitionReassignmentsResponse rejected(
    const wire::AlterPartitionReassignmentsRequest& request, const Rejection& rejection) {
    wire::AlterPartitionReassignmentsResponse response{.error_code = rejection.code,
                                                       .error_message = rejection.message};
    for (const auto& topic : request.topics) {
        auto& responses = response.responses.emplace_back();
        responses.name = topic.name;
        for (const auto& partition : topic.partitions) {
            responses.partitions.push_back({.partition_index = partition.partition_index,
                                            .error_code = rejection.code,
                                            .error_message = rejection.message});
        }
    }
    return response;
}

wire::ListPartitionReassignmentsResponse rejected(
    const wire::ListPartitionReassignmentsRequest& request, const Rejection& rejection) {
    wire::ListPartitionReassignmentsResponse response{.error_code = rejection.code,
                                                      .error_message = rejection.message};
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

wire::AlterClientQuotasResponse rejected(const wire::AlterClientQuotasRequest& request,
                                         const Rejection& rejection) {
    wire::AlterClientQuotasResponse response;
    for (const auto& entry : request.entries) {
        auto& reply = response.entries.emplace_back();
        reply.error_code = rejection.code;
        reply.error_message = rejection.message;
        for (const auto& each : entry.entity) {
            reply.entity.push_back({each.entity_type, each.entity_name});
        }
    }
    return response;
}

wire::AlterUserScramCredentialsResponse rejected(
    const wire::AlterUserScramCredentialsRequest& request, const Rejection& rejection) {
    std::set<std::string> users;
    for (const auto& deletion : request.deletions) users.insert(deletion.name);
    for (const auto& upsertion : request.upsertions) users.insert(upsertion.name);
    wire::AlterUserScramCredentialsResponse response;
    for (const std::string& user : users) {
        response.results.push_back({user, rejection.code, rejection.message});
    }
    return response;
}

wire::CreateAclsResponse rejected(const wire::CreateAclsRequest& request,
                                  const Rejection& rejection) {
    wire::CreateAclsResponse response;
    response.results.assign(request.creations.size(), {rejection.code, rejection.message});
    return response;
}

wire::DeleteAclsResponse rejected(const wire::DeleteAclsRequest& request,
                                  const Rejection& rejection) {
    wire::DeleteAclsResponse response;
    response.filter_results.assign(request.filters.size(), {rejection.code, rejection.message});
    return response;
}

}  // namespace assize::model::metadata
