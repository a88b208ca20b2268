#include "model/broker/handlers/coordinators/handlers.h"

#include <cstdint>
#include <string>

#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

// The first version of each request with a certain difference.
constexpr std::int16_t kJoinWithNullProtocol = 7;
constexpr std::int16_t kSyncWithProtocol = 5;
constexpr std::int16_t kLeaveWithSeveralMembers = 3;

/// Simulated hosts have names, but no IP addresses. Members are described as clients on one
/// machine.
constexpr const char* kClientHost = "/127.0.0.1";

ErrorCode rejection_of_join(const config::BrokerConfig& config,
                            const wire::JoinGroupRequest& request) {
    if (request.group_id.empty()) return ErrorCode::kInvalidGroupId;
    const auto session_timeout = sim::Duration::milliseconds(request.session_timeout_ms);
    const bool is_in_range = config.group_min_session_timeout <= session_timeout &&
                             session_timeout <= config.group_max_session_timeout;
    return is_in_range ? ErrorCode::kNone : ErrorCode::kInvalidSessionTimeout;
}

group::RequestOrigin origin_of(const rpc::RequestContext& context) {
    return {.client_id = context.header.client_id.value_or(""),
            .client_host = kClientHost,
            .version = context.header.api_version};
}

}  // namespace

wire::JoinGroupResponse on_join_group(sim::Fiber& fiber, BrokerServices& broker,
                                      const rpc::RequestContext& context,
                                      const wire::JoinGroupRequest& request) {
    const std::int16_t version = context.header.api_version;
    const ErrorCode rejection = rejection_of_join(broker.config, request);
    wire::JoinGroupResponse response;
    if (!broker.rights(context).allows(AclOperation::kRead, ResourceType::kGroup,
                                       request.group_id)) {
        response = group::join_error(ErrorCode::kGroupAuthorizationFailed, "");
    } else if (rejection != ErrorCode::kNone) {
        response = group::join_error(rejection, request.member_id);
    } else {
        response = broker.groups.join(fiber, request, origin_of(context));
    }
    if (version < kJoinWithNullProtocol && !response.protocol_name) response.protocol_name = "";
    if (version >= kJoinWithNullProtocol && response.protocol_name == "") {
        response.protocol_name.reset();
    }
    return response;
}

wire::SyncGroupResponse on_sync_group(sim::Fiber& fiber, BrokerServices& broker,
                                      const rpc::RequestContext& context,
                                      const wire::SyncGroupRequest& request) {
    const bool missing_protocol = context.header.api_version >= kSyncWithProtocol &&
                                  (!request.protocol_type || !request.protocol_name);
    if (missing_protocol) return group::sync_error(ErrorCode::kInconsistentGroupProtocol);
    if (!broker.rights(context).allows(AclOperation::kRead, ResourceType::kGroup,
                                       request.group_id)) {
        return group::sync_error(ErrorCode::kGroupAuthorizationFailed);
    }
    if (request.group_id.empty()) return group::sync_error(ErrorCode::kInvalidGroupId);
    return broker.groups.sync(fiber, request);
}

wire::HeartbeatResponse on_heartbeat(sim::Fiber& fiber, BrokerServices& broker,
                                     const rpc::RequestContext&,
                                     const wire::HeartbeatRequest& request) {
    if (!request.group_id.empty()) return broker.groups.heartbeat(fiber, request);
    return {.error_code = ErrorCode::kInvalidGroupId};
}

wire::LeaveGroupResponse on_leave_group(sim::Fiber& fiber, BrokerServices& broker,
                                        const rpc::RequestContext& context,
                                        const wire::LeaveGroupRequest& request) {
    if (request.group_id.empty()) return {.error_code = ErrorCode::kInvalidGroupId};
    if (context.header.api_version >= kLeaveWithSeveralMembers) {
        return broker.groups.leave(fiber, request);
    }
    wire::LeaveGroupRequest of_one = request;
    of_one.members = {{.member_id = request.member_id}};
    wire::LeaveGroupResponse response = broker.groups.leave(fiber, of_one);
    if (!response.members.empty()) response.error_code = response.members.front().error_code;
    return response;
}

wire::ConsumerGroupHeartbeatResponse on_consumer_group_heartbeat(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ConsumerGroupHeartbeatRequest& request) {
    const Rights rights = broker.rights(context);
    group::RequestOrigin origin = origin_of(context);
    if (rights.are_checked()) {
        for (const auto& topic :
             request.subscribed_topic_names.value_or(std::vector<std::string>())) {
            if (rights.allows(AclOperation::kDescribe, ResourceType::kTopic, topic)) continue;
            return {.error_code = ErrorCode::kTopicAuthorizationFailed};
        }
        origin.may_describe = [&](std::string_view topic) {
            return rights.may_list(ResourceType::kTopic, topic);
        };
    }
    return broker.groups.heartbeat(fiber, request, origin);
}

}  // namespace assize::model::broker
