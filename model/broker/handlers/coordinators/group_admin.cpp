#include "model/broker/handlers/coordinators/handlers.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "model/broker/request_needs.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

using wire::ErrorCode;

namespace {

bool may_describe_assigned(const Rights& rights,
                           const wire::ConsumerGroupDescribeResponse::Group& group) {
    std::set<std::string_view> topics;
    for (const auto& member : group.members) {
        for (const auto& each : member.assignment.topic_partitions) topics.insert(each.topic_name);
        for (const auto& each : member.target_assignment.topic_partitions)
            topics.insert(each.topic_name);
    }
    return std::ranges::all_of(topics, [&](std::string_view topic) {
        return rights.allows(AclOperation::kDescribe, ResourceType::kTopic, topic);
    });
}

}  // namespace

wire::DescribeGroupsResponse on_describe_groups(sim::Fiber&, BrokerServices& broker,
                                                const rpc::RequestContext& context,
                                                const wire::DescribeGroupsRequest& request) {
    constexpr std::int16_t kFirstWithGroupNotFound = 6;
    const Rights rights = broker.rights(context);
    wire::DescribeGroupsResponse response;
    for (const std::string& group : request.groups) {
        if (!rights.allows(AclOperation::kDescribe, ResourceType::kGroup, group)) {
            response.groups.push_back(
                {.error_code = ErrorCode::kGroupAuthorizationFailed, .group_id = group});
            continue;
        }
        auto described = broker.groups.describe(group);
        if (described.error_code == ErrorCode::kGroupIdNotFound &&
            context.header.api_version < kFirstWithGroupNotFound) {
            described.error_code = ErrorCode::kNone;
        }
        if (request.include_authorized_operations && described.error_code == ErrorCode::kNone) {
            described.authorized_operations =
                rights.authorized_operations(ResourceType::kGroup, group);
        }
        response.groups.push_back(std::move(described));
    }
    return response;
}

wire::ConsumerGroupDescribeResponse on_consumer_group_describe(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ConsumerGroupDescribeRequest& request) {
    const Rights rights = broker.rights(context);
    wire::ConsumerGroupDescribeResponse response;
    for (const std::string& group : request.group_ids) {
        auto described = broker.groups.describe_modern(group);
        if (!rights.allows(AclOperation::kDescribe, ResourceType::kGroup, group)) {
            described = {.error_code = ErrorCode::kGroupAuthorizationFailed, .group_id = group};
        } else if (rights.are_checked() && !may_describe_assigned(rights, described)) {
            described = {.error_code = ErrorCode::kTopicAuthorizationFailed,
                         .error_message = "The group has a topic that the client may not describe.",
                         .group_id = group};
        }
        if (request.include_authorized_operations && described.error_code == ErrorCode::kNone) {
            described.authorized_operations =
                rights.authorized_operations(ResourceType::kGroup, group);
        }
        response.groups.push_back(std::move(described));
    }
    return response;
}

wire::ListGroupsResponse on_list_groups(sim::Fiber&, BrokerServices& broker,
                                        const rpc::RequestContext& context,
                                        const wire::ListGroupsRequest& request) {
    const Rights rights = broker.rights(context);
    wire::ListGroupsResponse response = broker.groups.list(request);
    if (rights.may_list(ResourceType::kCluster, security::kClusterName)) return response;
    std::erase_if(response.groups, [&](const auto& group) {
        return !rights.may_list(ResourceType::kGroup, group.group_id);
    });
    return response;
}

wire::DeleteGroupsResponse on_delete_groups(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::DeleteGroupsRequest& request) {
    wire::DeleteGroupsResponse response;
    std::set<std::string_view> named;
    for (const std::string& group : request.groups_names) {
        if (!named.insert(group).second) continue;
        response.results.push_back(
            {.group_id = group,
             .error_code = denial_of(broker.rights(context), AclOperation::kDelete,
                                     ResourceType::kGroup, group)});
    }
    // Deleting waits, so all rights are checked before it.
    for (auto& result : response.results) {
        if (result.error_code != ErrorCode::kNone) continue;
        result.error_code = broker.groups.delete_group(fiber, result.group_id);
    }
    return response;
}

}  // namespace assize::model::broker
