#include "model/group/classic/classic_groups.h"

#include "model/group/assignors/consumer_protocol.h"
#include "model/planted_bug_list.h"
#include "sim/invariant.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

constexpr std::int16_t kGroupValueVersion = 3;  // The last one without tagged fields, as in Kafka.

}  // namespace

const ClassicGroup* ClassicGroups::find(const std::string& group) const {
    return sim::lookup(groups_, group);
}

ClassicGroup* ClassicGroups::find_mutable(const std::string& group) {
    return sim::lookup(groups_, group);
}

bool ClassicGroups::expire_next(coordinator::Now now) {
    const auto expired = timers_.take_expired(now.monotonic);
    if (!expired) return false;
    ClassicGroup* group = find_mutable(expired->group);
    if (!group) return true;
    switch (expired->kind) {
        case TimerKind::kSession: expire_session(*group, expired->member, now); break;
        case TimerKind::kSync: expire_sync(*group, now); break;
        case TimerKind::kJoin:
            if (initial_rebalances_.contains(group->id())) {
                extend_or_complete_initial(*group, now);
            } else {
                complete_join(*group, now);
            }
            break;
    }
    return true;
}

// --- Events.

void ClassicGroups::emit_state(const ClassicGroup& group, std::string_view reason,
                               std::optional<ClassicState> from) const {
    trace_->state_changed({.group = group.id(),
                           .protocol = "classic",
                           .from = from ? to_string(*from) : "",
                           .to = to_string(group.state()),
                           .generation = group.generation(),
                           .members = group.members().size(),
                           .reason = reason});
}

void ClassicGroups::emit_assignment(const ClassicGroup& group) const {
    for (const auto& [id, member] : group.members()) emit_assignment(group, member);
}

void ClassicGroups::emit_assignment(const ClassicGroup& group, const ClassicMember& member) const {
    // The coordinator can decode only the assignments of consumers.
    auto assignment =
        group.is_consumer_group() ? decode_assignment(member.assignment) : std::nullopt;
    trace_->member_assigned({group.id(), member.id, group.generation()},
                            partitions_of(assignment.value_or(wire::ConsumerProtocolAssignment())));
}

// --- Effects.

void ClassicGroups::write_group(const ClassicGroup& group,
                                const std::map<std::string, wire::Bytes>& assignment,
                                Continuation then) {
    INVARIANT(effects_.records.empty(), "an operation stores its group once");
    effects_.records.push_back(coordinator::make_record(wire::GroupMetadataKey{.group = group.id()},
                                                        group.to_value(assignment),
                                                        kGroupValueVersion));
    effects_.then = std::move(then);
}

// Stores the group for the next coordinator, although no generation has an assignment yet.
void ClassicGroups::write_new_group(const ClassicGroup& group, WaiterId waiter) {
    wire::GroupMetadataValue value{.protocol = std::nullopt, .leader = std::nullopt};
    effects_.records.push_back(coordinator::make_record(wire::GroupMetadataKey{.group = group.id()},
                                                        value, kGroupValueVersion));
    effects_.then = continuation::GroupCreated{group.id(), waiter};
}

void ClassicGroups::respond_to_join(ClassicMember& member, wire::JoinGroupResponse response) {
    if (!member.awaiting_join) return;
    effects_.replies.push_back({*std::exchange(member.awaiting_join, {}), std::move(response)});
}

void ClassicGroups::respond_to_sync(ClassicMember& member, wire::SyncGroupResponse response) {
    if (!member.awaiting_sync) return;
    effects_.replies.push_back({*std::exchange(member.awaiting_sync, {}), std::move(response)});
}

void ClassicGroups::on_written(const Continuation& continuation, WriteResult result,
                               coordinator::Now now) {
    if (const auto* created = std::get_if<continuation::GroupCreated>(&continuation)) {
        if (result.error == ErrorCode::kNone || result.is_in_log) return;
        groups_.erase(created->group);
        effects_.replies.push_back(
            {created->waiter, join_error(error_of_append(result.error), {})});
    } else if (const auto* stored = std::get_if<continuation::AssignmentStored>(&continuation)) {
        on_assignment_stored(*stored, result, now);
    } else if (const auto* replaced =
                   std::get_if<continuation::StaticMemberReplaced>(&continuation)) {
        on_static_member_stored(*replaced, result, now);
    }
}

// --- The log.

void ClassicGroups::replay(const wire::GroupMetadataKey& key,
                           const std::optional<wire::GroupMetadataValue>& value) {
    if (ClassicGroup* group = find_mutable(key.group)) {
        respond_to_all(*group, ErrorCode::kRebalanceInProgress);
        timers_.cancel({TimerKind::kJoin, key.group});
        timers_.cancel({TimerKind::kSync, key.group});
        initial_rebalances_.erase(key.group);
        if (!value) {
            group->transition_to(ClassicState::kDead, 0);
            emit_state(*group, "the group was deleted, or changed its protocol");
        }
        groups_.erase(key.group);
    }
    if (value) groups_.try_emplace(key.group, key.group, *value);
}

void ClassicGroups::erase_simple(const std::string& group) {
    const ClassicGroup* known = find(group);
    if (known && known->members().empty() && !known->protocol_type()) groups_.erase(group);
}

void ClassicGroups::start_downgraded(const std::string& id, Assignment assignment,
                                     coordinator::Now now) {
    ClassicGroup* group = find_mutable(id);
    if (!group || group->state() != ClassicState::kStable) return;
    for (const auto& [member_id, member] : group->members()) renew_session(*group, member, now);
    if (assignment == Assignment::kStale)
        return prepare_rebalance(*group, "the last member of the new protocol left", now);
    emit_state(*group, "the last member of the new protocol was replaced", std::nullopt);
    emit_assignment(*group);
}

void ClassicGroups::interrupt(const std::string& id, coordinator::Now now) {
    ClassicGroup& group = *find_mutable(id);
    for (const auto& [member_id, member] : group.members()) {
        // The session could not expire while the member waited.
        if (member.awaiting_join || member.awaiting_sync) renew_session(group, member, now);
    }
    respond_to_all(group, ErrorCode::kRebalanceInProgress);
}

void ClassicGroups::on_loaded(coordinator::Now now) {
    for (auto& [id, group] : groups_) {
        for (const auto& [member_id, member] : group.members()) renew_session(group, member, now);
        emit_state(group, "loaded", std::nullopt);
        emit_assignment(group);
    }
}

void ClassicGroups::on_unloaded() {
    for (auto& [id, group] : groups_) respond_to_all(group, ErrorCode::kNotCoordinator);
}

void ClassicGroups::respond_to_all(ClassicGroup& group, ErrorCode error) {
    for (const auto& [id, found] : group.members()) {
        ClassicMember& member = *group.find(id);
        respond_to_join(member, join_error(error, id));
        respond_to_sync(member, sync_error(error));
    }
}

// --- Responses.

wire::JoinGroupResponse joined_response(const ClassicGroup& group, const std::string& member) {
    return {.generation_id = group.generation(),
            .protocol_type = group.protocol_type(),
            .protocol_name = group.protocol_name(),
            .leader = group.leader().value_or(""),
            .member_id = member};
}

wire::JoinGroupResponse join_error(ErrorCode error, std::string member) {
    return {.error_code = error, .protocol_name = std::nullopt, .member_id = std::move(member)};
}

wire::SyncGroupResponse sync_error(ErrorCode error) {
    return {.error_code = error};
}

// --- Handles Heartbeat, LeaveGroup and expired sessions for ClassicGroups.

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
