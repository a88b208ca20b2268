// Handles Heartbeat, LeaveGroup and expired sessions for ClassicGroups.

#include <utility>

#include "model/group/classic/classic_groups.h"

namespace assize::model::group {

using wire::ErrorCode;

void ClassicGroups::renew_session(const ClassicGroup& group, const ClassicMember& member,
                                  coordinator::Now now) {
    const int timeouts = config_.bug == PlantedBug::kSessionExpiresLate ? 3 : 1;
    schedule({TimerKind::kSession, group.id(), member.id}, member.session_timeout * timeouts, now);
}

wire::HeartbeatResponse ClassicGroups::heartbeat(const wire::HeartbeatRequest& request,
                                                 coordinator::Now now) {
    wire::HeartbeatResponse response;
    const ClassicGroup* group = find(request.group_id);
    response.error_code = group ? group->check_member(request.member_id, request.group_instance_id)
                                : ErrorCode::kUnknownMemberId;
    if (response.error_code != ErrorCode::kNone) return response;
    if (request.generation_id != group->generation()) {
        response.error_code = ErrorCode::kIllegalGeneration;
        return response;
    }
    renew_session(*group, *group->find(request.member_id), now);
    if (group->state() == ClassicState::kPreparingRebalance) {
        response.error_code = ErrorCode::kRebalanceInProgress;
    }
    return response;
}

void ClassicGroups::on_commit(const std::string& group, const std::string& member,
                              coordinator::Now now) {
    const ClassicGroup* known = find(group);
    const ClassicMember* committer = known ? known->find(member) : nullptr;
    if (committer) renew_session(*known, *committer, now);
}

// --- Leaving.

wire::LeaveGroupResponse ClassicGroups::leave(const wire::LeaveGroupRequest& request,
                                              coordinator::Now now) {
    wire::LeaveGroupResponse response;
    ClassicGroup* group = find_mutable(request.group_id);
    bool has_left = false;
    for (const auto& leaving : request.members) {
        const ErrorCode error =
            group ? remove_leaving(*group, leaving) : ErrorCode::kUnknownMemberId;
        has_left = has_left || error == ErrorCode::kNone;
        response.members.push_back({.member_id = leaving.member_id,
                                    .group_instance_id = leaving.group_instance_id,
                                    .error_code = error});
    }
    if (has_left && group->state() != ClassicState::kEmpty) {
        rebalance_or_complete(*group, "a member left", now);
    }
    return response;
}

// An administrator can remove a static member by its instance id alone.
ErrorCode ClassicGroups::remove_leaving(ClassicGroup& group,
                                        const wire::LeaveGroupRequest::Member& leaving) {
    if (leaving.member_id.empty()) {
        const std::string* member =
            leaving.group_instance_id ? group.member_of(*leaving.group_instance_id) : nullptr;
        if (!member) return ErrorCode::kUnknownMemberId;
        remove_member(group, std::string(*member), MemberRemoval::kLeft);
        return ErrorCode::kNone;
    }
    if (!group.is_pending(leaving.member_id)) {
        const ErrorCode error = group.check_member(leaving.member_id, leaving.group_instance_id);
        if (error != ErrorCode::kNone) return error;
    }
    remove_member(group, leaving.member_id, MemberRemoval::kLeft);
    return ErrorCode::kNone;
}

// A waiting join is answered: if the client still runs, it joins again.
void ClassicGroups::remove_member(ClassicGroup& group, const std::string& member,
                                  MemberRemoval reason) {
    timers_.cancel({TimerKind::kSession, group.id(), member});
    if (ClassicMember* leaving = group.find(member)) {
        respond_to_join(*leaving, join_error(ErrorCode::kUnknownMemberId, {}));
        respond_to_sync(*leaving, sync_error(ErrorCode::kUnknownMemberId));
        trace_->member_removed({group.id(), member, group.generation()}, reason);
    }
    group.remove(member);
}

// --- Expired sessions.

void ClassicGroups::expire_session(ClassicGroup& group, const std::string& member,
                                   coordinator::Now now) {
    const ClassicMember* silent = group.find(member);
    if (!silent && !group.is_pending(member)) return;
    if (silent && silent->may_be_silent()) return;
    const bool was_member = silent != nullptr;
    if (was_member && config_.bug == PlantedBug::kExpiredMemberKeepsPartitions) return;
    remove_member(group, member, MemberRemoval::kSessionExpired);
    if (group.state() == ClassicState::kPreparingRebalance) {
        if (group.all_joined()) complete_join(group, now);
    } else if (was_member) {
        prepare_rebalance(group, "the session of a member expired", now);
    }
}

}  // namespace assize::model::group
