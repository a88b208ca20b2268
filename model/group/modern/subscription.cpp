#include "model/group/modern/subscription.h"

#include <algorithm>
#include <string_view>

#include "model/group/modern/topic_pattern.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;
using Request = wire::ConsumerGroupHeartbeatRequest;
using MemberMetadata = wire::ConsumerGroupMemberMetadataValue;

bool is_blank(std::string_view text) {
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}
bool is_blank(const std::optional<std::string>& text) {
    return text && is_blank(std::string_view(*text));
}

bool is_complete_join(const Request& request) {
    return request.rebalance_timeout_ms != -1 && request.topic_partitions &&
           request.topic_partitions->empty() &&
           (request.subscribed_topic_names || request.subscribed_topic_regex);
}

bool has_valid_epoch(const Request& request) {
    if (request.member_epoch == kJoinEpoch) return is_complete_join(request);
    if (request.member_epoch == kLeaveStaticEpoch) return request.instance_id.has_value();
    return request.member_epoch >= kLeaveEpoch;
}

bool owns_only_assigned(const Request& request, const MemberAssignment& assignment) {
    if (!request.topic_partitions) return false;
    return std::ranges::all_of(*request.topic_partitions, [&](const auto& topic) {
        return std::ranges::all_of(topic.partitions, [&](std::int32_t partition) {
            return contains(assignment.assigned, topic.topic_id, partition);
        });
    });
}

ErrorCode check_epoch(const Request& request, const MemberAssignment& assignment) {
    if (request.member_epoch == assignment.epoch) return ErrorCode::kNone;
    // The response with the member's new epoch may have been lost.
    const bool missed_response = request.member_epoch < assignment.epoch &&
                                 request.member_epoch == assignment.previous_epoch &&
                                 owns_only_assigned(request, assignment);
    return missed_response ? ErrorCode::kNone : ErrorCode::kFencedMemberEpoch;
}

/// Codes: kUnknownMemberId; kFencedInstanceId if another member now has the instance id.
ErrorCode check_identity(const ConsumerGroup& group, const Request& request,
                         const std::string& member) {
    if (request.instance_id) {
        const std::string* holder = group.member_of(*request.instance_id);
        if (!holder) return ErrorCode::kUnknownMemberId;
        if (*holder != member) return ErrorCode::kFencedInstanceId;
    }
    return group.find(member) ? ErrorCode::kNone : ErrorCode::kUnknownMemberId;
}

template <class T>
void update(std::optional<T>& value, const std::optional<T>& newer) {
    if (newer) value = newer;
}

MemberMetadata updated(MemberMetadata metadata, const Request& request,
                       const RequestOrigin& origin) {
    metadata.client_id = origin.client_id;
    metadata.client_host = origin.client_host;
    metadata.classic_member_metadata.reset();
    update(metadata.instance_id, request.instance_id);
    update(metadata.rack_id, request.rack_id);
    update(metadata.server_assignor, request.server_assignor);
    update(metadata.subscribed_topic_regex, request.subscribed_topic_regex);
    if (request.rebalance_timeout_ms != -1) {
        metadata.rebalance_timeout_ms = request.rebalance_timeout_ms;
    }
    if (request.subscribed_topic_names) {
        auto& names = metadata.subscribed_topic_names;
        names = *request.subscribed_topic_names;
        std::ranges::sort(names);
        names.erase(std::unique(names.begin(), names.end()), names.end());
    }
    return metadata;
}

}  // namespace

ErrorCode check_request(const Request& request, std::int16_t version) {
    // From version 1 on, members generate their id themselves (KIP-1082).
    const bool may_lack_id = version == 0 && request.member_epoch == kJoinEpoch;
    if (is_blank(std::string_view(request.member_id)) && !may_lack_id) {
        return ErrorCode::kInvalidRequest;
    }
    if (is_blank(std::string_view(request.group_id)) || is_blank(request.instance_id) ||
        is_blank(request.rack_id) || !has_valid_epoch(request)) {
        return ErrorCode::kInvalidRequest;
    }
    const bool knows_assignor =
        !request.server_assignor || find_server_assignor(*request.server_assignor);
    return knows_assignor ? ErrorCode::kNone : ErrorCode::kUnsupportedAssignor;
}

ErrorCode admit(GroupDraft& draft, const Request& request, const std::string& member) {
    if (request.member_epoch != kJoinEpoch) {
        const ErrorCode error = check_identity(draft.group(), request, member);
        if (error != ErrorCode::kNone) return error;
        return check_epoch(request, draft.group().find(member)->assignment);
    }
    if (!request.instance_id) return ErrorCode::kNone;
    const std::string* holder = draft.group().member_of(*request.instance_id);
    if (!holder) return ErrorCode::kNone;
    // A member of the classic protocol cannot release its instance id.
    const ConsumerMember& held = *draft.group().find(*holder);
    if (held.assignment.epoch != kLeaveStaticEpoch && !held.metadata.classic_member_metadata) {
        return ErrorCode::kUnreleasedInstanceId;
    }
    replace_member(draft, std::string(*holder), member);
    return ErrorCode::kNone;
}

MemberMetadata metadata_of(const ConsumerGroup& group, const std::string& member) {
    const ConsumerMember* known = group.find(member);
    if (known) return known->metadata;
    return {.instance_id = std::nullopt,
            .rack_id = std::nullopt,
            .subscribed_topic_regex = "",
            .server_assignor = std::nullopt};
}

sim::Result<SubscriptionChange, ErrorCode> store_metadata(GroupDraft& draft,
                                                          const std::string& member,
                                                          const MemberMetadata& metadata) {
    const MemberMetadata before = metadata_of(draft.group(), member);
    if (draft.group().find(member) && metadata == before) return SubscriptionChange{};

    const auto& expression = metadata.subscribed_topic_regex;
    const bool has_other_topics = metadata.subscribed_topic_names != before.subscribed_topic_names;
    const bool has_other_expression = expression != before.subscribed_topic_regex;
    const bool is_resolved = !expression || expression->empty() ||
                             draft.group().resolved_expressions().contains(*expression);
    if (!is_resolved && !is_valid_expression(*expression)) {
        return sim::Failure(ErrorCode::kInvalidRegularExpression);
    }
    const std::string_view assignor_before = draft.group().assignor().name;
    draft.write(wire::ConsumerGroupMemberMetadataKey{.group_id = draft.id(), .member_id = member},
                metadata);
    if (has_other_expression) erase_unused_expressions(draft);
    return SubscriptionChange{.is_changed = has_other_topics || has_other_expression,
                              .needs_assignment = has_other_topics ||
                                                  (has_other_expression && is_resolved) ||
                                                  draft.group().assignor().name != assignor_before};
}

sim::Result<SubscriptionChange, ErrorCode> update_subscription(GroupDraft& draft,
                                                               const Request& request,
                                                               const std::string& member,
                                                               const RequestOrigin& origin) {
    return store_metadata(draft, member,
                          updated(metadata_of(draft.group(), member), request, origin));
}

ErrorCode leave(GroupDraft& draft, const Request& request) {
    const std::string& member = request.member_id;
    const ErrorCode error = check_identity(draft.group(), request, member);
    if (error != ErrorCode::kNone) return error;
    if (request.member_epoch != kLeaveStaticEpoch) {
        erase_member(draft, member);
        return ErrorCode::kNone;
    }
    MemberAssignment assignment = draft.group().find(member)->assignment;
    assignment.epoch = kLeaveStaticEpoch;
    assignment.state = MemberState::kStable;
    assignment.pending_revocation.clear();
    write_assignment(draft, member, assignment);
    return ErrorCode::kNone;
}

}  // namespace assize::model::group
