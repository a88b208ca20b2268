// Handles SyncGroup for ClassicGroups.

#include "model/group/classic/classic_groups.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

/// Compares optional names: before version 5 members do not send the protocol.
bool differs(const std::optional<std::string>& named, const std::optional<std::string>& actual) {
    return named && actual && named != actual;
}

ErrorCode rejection_of_sync(const ClassicGroup* group, const wire::SyncGroupRequest& request) {
    if (!group || group->state() == ClassicState::kEmpty) return ErrorCode::kUnknownMemberId;
    const ErrorCode error = group->check_member(request.member_id, request.group_instance_id);
    if (error != ErrorCode::kNone) return error;
    if (request.generation_id != group->generation()) return ErrorCode::kIllegalGeneration;
    if (differs(request.protocol_type, group->protocol_type()) ||
        differs(request.protocol_name, group->protocol_name())) {
        return ErrorCode::kInconsistentGroupProtocol;
    }
    return group->state() == ClassicState::kPreparingRebalance ? ErrorCode::kRebalanceInProgress
                                                               : ErrorCode::kNone;
}

wire::SyncGroupResponse assignment_response(const ClassicGroup& group,
                                            const ClassicMember& member) {
    return {.protocol_type = group.protocol_type(),
            .protocol_name = group.protocol_name(),
            .assignment = member.assignment};
}

}  // namespace

void ClassicGroups::sync(const wire::SyncGroupRequest& request, WaiterId waiter, coordinator::Now) {
    ClassicGroup* group = find_mutable(request.group_id);
    const ErrorCode rejection = rejection_of_sync(group, request);
    if (rejection != ErrorCode::kNone) {
        effects_.replies.push_back({waiter, sync_error(rejection)});
        return;
    }
    ClassicMember& member = *group->find(request.member_id);
    complete_sync(*group, member.id);
    if (group->state() == ClassicState::kStable) {
        effects_.replies.push_back({waiter, assignment_response(*group, member)});
        return;
    }
    respond_to_sync(member, sync_error(ErrorCode::kRebalanceInProgress));
    member.awaiting_sync = waiter;
    if (group->is_leader(member.id)) store_assignment(request, *group);
}

void ClassicGroups::complete_sync(ClassicGroup& group, const std::string& member) {
    group.pending_sync().erase(member);
    if (group.pending_sync().empty()) timers_.cancel({TimerKind::kSync, group.id()});
}

// The group becomes stable when its assignment is committed. Members missing in it get none.
void ClassicGroups::store_assignment(const wire::SyncGroupRequest& request, ClassicGroup& group) {
    continuation::AssignmentStored stored{
        .group = group.id(), .generation = group.generation(), .assignment = {}};
    for (const auto& [member, assigned] : request.assignments) {
        stored.assignment.insert_or_assign(member, assigned);
    }
    write_group(group, stored.assignment, stored);
}

void ClassicGroups::on_assignment_stored(const continuation::AssignmentStored& stored,
                                         WriteResult result, coordinator::Now now) {
    // Another member may have joined meanwhile, which started a new rebalance.
    ClassicGroup* group = find_mutable(stored.group);
    if (!group || group->state() != ClassicState::kCompletingRebalance ||
        group->generation() != stored.generation) {
        return;
    }
    const bool failed = result.error != ErrorCode::kNone;
    for (const auto& [id, member] : group->members()) {
        const auto assigned = stored.assignment.find(id);
        const bool has_none = failed || assigned == stored.assignment.end();
        group->find(id)->assignment = has_none ? wire::Bytes() : assigned->second;
    }
    if (failed) {
        propagate_assignment(*group, error_of_append(result.error), now);
        return rebalance_or_complete(*group, "the assignment could not be stored", now);
    }
    emit_assignment(*group);
    propagate_assignment(*group, ErrorCode::kNone, now);
    group->transition_to(ClassicState::kStable, now.wall_ms);
    emit_state(*group, "the assignment is stored");
}

void ClassicGroups::propagate_assignment(ClassicGroup& group, ErrorCode error,
                                         coordinator::Now now) {
    for (const auto& [id, found] : group.members()) {
        ClassicMember& member = *group.find(id);
        if (!member.awaiting_sync) continue;
        respond_to_sync(member, error == ErrorCode::kNone ? assignment_response(group, member)
                                                          : sync_error(error));
        // The session could not expire while the member waited.
        renew_session(group, member, now);
    }
}

void ClassicGroups::expire_sync(ClassicGroup& group, coordinator::Now now) {
    const std::set<std::string> silent = group.pending_sync();
    if (silent.empty() || !group.can_rebalance() || group.state() == ClassicState::kEmpty) return;
    for (const std::string& member : silent) {
        remove_member(group, member, MemberRemoval::kRebalanceTimeout);
    }
    prepare_rebalance(group, "members did not sync in time", now);
}

}  // namespace assize::model::group
