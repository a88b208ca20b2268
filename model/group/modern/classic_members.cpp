#include <algorithm>
#include <string_view>
#include <utility>

#include "model/group/assignors/consumer_protocol.h"
#include "model/group/modern/consumer_groups.h"
#include "model/group/modern/conversion.h"
#include "model/group/modern/group_changes.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;
using MemberMetadata = wire::ConsumerGroupMemberMetadataValue;

constexpr std::string_view kConsumers = "consumer";
// The first version in which a member without an id is assigned one, and has to rejoin with it.
constexpr std::int16_t kFirstWithKnownMemberId = 4;

template <class Protocols>
bool has_protocol(const Protocols& protocols, const std::string& name) {
    return std::ranges::any_of(protocols, [&](const auto& each) { return each.name == name; });
}

/// Returns true if the member has a protocol in common with all classic members.
bool supports(const ConsumerGroup& group, const wire::JoinGroupRequest& request) {
    if (request.protocol_type != kConsumers) return false;
    return std::ranges::any_of(request.protocols, [&](const auto& protocol) {
        return std::ranges::all_of(group.members(), [&](const auto& member) {
            const auto& classic = member.second->metadata.classic_member_metadata;
            return !classic || has_protocol(classic->supported_protocols, protocol.name);
        });
    });
}

MemberMetadata classic_metadata(MemberMetadata metadata, const wire::JoinGroupRequest& request,
                                const wire::ConsumerProtocolSubscription& subscription,
                                const RequestOrigin& origin) {
    metadata.client_id = origin.client_id;
    metadata.client_host = origin.client_host;
    if (request.group_instance_id) metadata.instance_id = request.group_instance_id;
    if (subscription.rack_id) metadata.rack_id = subscription.rack_id;
    metadata.rebalance_timeout_ms = request.rebalance_timeout_ms == -1
                                        ? request.session_timeout_ms
                                        : request.rebalance_timeout_ms;
    metadata.subscribed_topic_regex = "";
    metadata.subscribed_topic_names = subscription.topics;
    std::ranges::sort(metadata.subscribed_topic_names);
    MemberMetadata::ClassicMemberMetadata classic{.session_timeout_ms = request.session_timeout_ms};
    for (const auto& protocol : request.protocols) {
        classic.supported_protocols.push_back(
            {.name = protocol.name, .metadata = protocol.metadata});
    }
    metadata.classic_member_metadata = std::move(classic);
    return metadata;
}

coordinator::Outcome<wire::JoinGroupResponse> reject_join(ErrorCode error,
                                                          std::string member = {}) {
    return {.response = {.error_code = error,
                         .generation_id = -1,
                         .protocol_name = std::nullopt,
                         .member_id = std::move(member)}};
}

/// Codes: kUnknownMemberId, kFencedInstanceId, kIllegalGeneration.
template <class Request>
ErrorCode check_classic_member(const ConsumerGroup& group, const Request& request) {
    if (request.group_instance_id) {
        const std::string* holder = group.member_of(*request.group_instance_id);
        if (!holder) return ErrorCode::kUnknownMemberId;
        if (*holder != request.member_id) return ErrorCode::kFencedInstanceId;
    }
    const ConsumerMember* member = group.find(request.member_id);
    if (!member || !member->metadata.classic_member_metadata) return ErrorCode::kUnknownMemberId;
    const bool is_current = request.generation_id == member->assignment.epoch;
    return is_current ? ErrorCode::kNone : ErrorCode::kIllegalGeneration;
}

}  // namespace

ErrorCode ConsumerGroups::admit_classic(GroupDraft& draft, const wire::JoinGroupRequest& request,
                                        const std::string& member) const {
    const bool is_full = std::cmp_greater_equal(draft.group().members().size(), settings_.max_size);
    const std::string* holder =
        request.group_instance_id ? draft.group().member_of(*request.group_instance_id) : nullptr;
    if (is_full && !holder && !draft.group().find(member)) return ErrorCode::kGroupMaxSizeReached;
    const bool may_migrate = settings_.may_upgrade || settings_.may_downgrade;
    if (!may_migrate || !supports(draft.group(), request)) {
        return ErrorCode::kInconsistentGroupProtocol;
    }
    if (!request.group_instance_id) return ErrorCode::kNone;
    if (request.member_id.empty()) {
        if (holder) replace_member(draft, std::string(*holder), member);
        return ErrorCode::kNone;
    }
    if (!holder) return ErrorCode::kUnknownMemberId;
    return *holder == member ? ErrorCode::kNone : ErrorCode::kFencedInstanceId;
}

ConsumerGroups::Outcome<wire::JoinGroupResponse> ConsumerGroups::join(
    const wire::JoinGroupRequest& request, const RequestOrigin& origin, coordinator::Now now) {
    GroupDraft draft(groups_.at(request.group_id));
    const bool is_unknown = request.member_id.empty();
    const std::string member = is_unknown ? draw_member_id() : request.member_id;
    if (const auto error = admit_classic(draft, request, member); error != ErrorCode::kNone) {
        return reject_join(error);
    }
    const auto subscription = decode_subscription(request.protocols.front().metadata);
    if (!subscription) return reject_join(ErrorCode::kInconsistentGroupProtocol);
    if (is_unknown && !request.group_instance_id && origin.version >= kFirstWithKnownMemberId) {
        return reject_join(ErrorCode::kMemberIdRequired, member);
    }

    const ConsumerMember* replaced = is_unknown ? draft.group().find(member) : nullptr;
    const bool replaces_modern = replaced && !replaced->metadata.classic_member_metadata;
    const auto change = store_metadata(
        draft, member,
        classic_metadata(metadata_of(draft.group(), member), request, *subscription, origin));
    if (!change) return reject_join(change.error());
    const auto owned = to_subscription(*subscription, {}, "").owned_partitions;
    std::int32_t epoch = kJoinEpoch;
    if (replaces_modern && settings_.may_downgrade && has_only_classic_members(draft.group())) {
        // The classic group gets the current epoch as its generation, even if a new one is due.
        // Source: GroupMetadataManager.classicGroupJoinToConsumerGroup.
        GroupDraft next = draft;
        follow_topics(next, *change);
        if (next.group().epoch() == next.group().target_epoch()) epoch = next.group().epoch();
        become_classic(draft, topics_, now.wall_ms);
    } else {
        advance_member(draft, member, *change, with_topic_ids(owned, topics_), now);
        timers_.cancel({TimerKind::kJoin, draft.id(), member});
        start_session(draft.id(), member, *draft.group().find(member), now);
        start_rebalance(TimerKind::kSync, draft.id(), member, *draft.group().find(member), now);
        epoch = draft.group().find(member)->assignment.epoch;
    }
    return {.records = draft.take_records(),
            .response = {.generation_id = epoch,
                         .protocol_type = std::string(kConsumers),
                         .protocol_name = request.protocols.front().name,
                         .member_id = member}};
}

wire::SyncGroupResponse ConsumerGroups::sync(const wire::SyncGroupRequest& request,
                                             coordinator::Now now) {
    const ConsumerGroup& group = *find(request.group_id);
    if (const auto error = check_classic_member(group, request); error != ErrorCode::kNone) {
        return {.error_code = error};
    }
    const ConsumerMember& member = *group.find(request.member_id);
    const auto& protocol = member.metadata.classic_member_metadata->supported_protocols.front();
    if (request.protocol_type.value_or(std::string(kConsumers)) != kConsumers ||
        request.protocol_name.value_or(protocol.name) != protocol.name) {
        return {.error_code = ErrorCode::kInconsistentGroupProtocol};
    }
    // The group's epoch can be ahead of the target's for a whole assignment interval. Joining again
    // would not help during that time, so the member would repeat its requests without a pause.
    // Source: GroupMetadataManager.throwIfRebalanceInProgress.
    if (group.target_epoch() > member.assignment.epoch &&
        member.assignment.state != MemberState::kUnrevokedPartitions) {
        start_rebalance(TimerKind::kJoin, group.id(), request.member_id, member, now);
        return {.error_code = ErrorCode::kRebalanceInProgress};
    }
    timers_.cancel({TimerKind::kSync, group.id(), request.member_id});
    start_session(group.id(), request.member_id, member, now);
    const auto assigned = with_topic_names(without_epochs(member.assignment.assigned), topics_);
    return {.protocol_type = request.protocol_type,
            .protocol_name = request.protocol_name,
            .assignment = encode_assignment(to_assignment(assigned))};
}

wire::HeartbeatResponse ConsumerGroups::heartbeat(const wire::HeartbeatRequest& request,
                                                  coordinator::Now now) {
    const ConsumerGroup& group = *find(request.group_id);
    if (const auto error = check_classic_member(group, request); error != ErrorCode::kNone) {
        return {.error_code = error};
    }
    const ConsumerMember& member = *group.find(request.member_id);
    start_session(group.id(), request.member_id, member, now);
    const auto& assignment = member.assignment;
    const bool waits_for_others =
        assignment.state == MemberState::kUnreleasedPartitions &&
        std::ranges::any_of(member.target, [&](const auto& topic) {
            return std::ranges::any_of(topic.second, [&](std::int32_t partition) {
                return group.is_owned_by_another(request.member_id, topic.first, partition);
            });
        });
    const bool is_settled = assignment.state == MemberState::kStable || waits_for_others;
    if (assignment.epoch >= group.target_epoch() && is_settled) return {};
    start_rebalance(TimerKind::kJoin, group.id(), request.member_id, member, now);
    return {.error_code = ErrorCode::kRebalanceInProgress};
}

ConsumerGroups::Outcome<wire::LeaveGroupResponse> ConsumerGroups::leave(
    const wire::LeaveGroupRequest& request, coordinator::Now now) const {
    GroupDraft draft(groups_.at(request.group_id));
    wire::LeaveGroupResponse response;
    bool some_left = false;
    for (const auto& leaving : request.members) {
        std::string member = leaving.member_id;
        ErrorCode error = ErrorCode::kNone;
        if (leaving.group_instance_id) {
            const std::string* holder = draft.group().member_of(*leaving.group_instance_id);
            if (holder && !member.empty() && member != *holder) {
                error = ErrorCode::kFencedInstanceId;
            }
            if (holder && member.empty()) member = *holder;
            if (!holder) error = ErrorCode::kUnknownMemberId;
        }
        if (error == ErrorCode::kNone && !draft.group().find(member)) {
            error = ErrorCode::kUnknownMemberId;
        }
        if (error == ErrorCode::kNone) {
            erase_member(draft, member);
            some_left = true;
        }
        response.members.push_back({.member_id = leaving.member_id,
                                    .group_instance_id = leaving.group_instance_id,
                                    .error_code = error});
    }
    if (some_left) on_member_left(draft, now);
    return {.records = draft.take_records(), .response = std::move(response)};
}

}  // namespace assize::model::group
