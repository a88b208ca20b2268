// Handles JoinGroup for ClassicGroups.

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/group/classic/classic_groups.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

// Versions of JoinGroup.
constexpr std::int16_t kFirstWithMemberIdRequired = 4;
constexpr std::int16_t kFirstWithSkipAssignment = 9;

/// Session timeout of a new member while its join waits: it cannot send heartbeats yet.
constexpr sim::Duration kNewMemberJoinTimeout = sim::Duration::seconds(300);

sim::Duration rebalance_timeout_of(const wire::JoinGroupRequest& request) {
    // Version 0 has one timeout for both.
    return sim::Duration::milliseconds(request.rebalance_timeout_ms == -1
                                           ? request.session_timeout_ms
                                           : request.rebalance_timeout_ms);
}

/// Returns the protocols of a request. If a name is repeated, the first one counts.
std::vector<Protocol> protocols_of(const wire::JoinGroupRequest& request) {
    std::vector<Protocol> protocols;
    for (const Protocol& each : request.protocols) {
        const bool is_new = std::ranges::count(protocols, each.name, &Protocol::name) == 0;
        if (is_new) protocols.push_back(each);
    }
    return protocols;
}

/// Returns the members for the leader, which assigns partitions to them.
std::vector<wire::JoinGroupResponse::Member> described_members(const ClassicGroup& group) {
    std::vector<wire::JoinGroupResponse::Member> members;
    for (const auto& [id, member] : group.members()) {
        members.push_back({.member_id = id,
                           .group_instance_id = member.instance_id,
                           .metadata = member.metadata(group.protocol_name().value_or(""))});
    }
    return members;
}

}  // namespace

void ClassicGroups::join(const wire::JoinGroupRequest& request, const RequestOrigin& origin,
                         WaiterId waiter, coordinator::Now now) {
    const Join join{request, origin, waiter, now};
    const bool has_id = !request.member_id.empty();
    const bool is_new_group = !groups_.contains(request.group_id);
    if (is_new_group && has_id) {
        return reject(join, ErrorCode::kUnknownMemberId, request.member_id);
    }
    ClassicGroup& group = groups_.try_emplace(request.group_id, request.group_id).first->second;
    if (!accepts(group, request.member_id)) {
        remove_member(group, request.member_id, MemberRemoval::kGroupFull);
        reject(join, ErrorCode::kGroupMaxSizeReached);
    } else if (has_id) {
        join_as_member(join, group);
    } else {
        join_as_new_member(join, group);
    }
    if (is_new_group && effects_.records.empty()) write_new_group(group, waiter);
}

void ClassicGroups::reject(const Join& join, ErrorCode error, std::string member) {
    effects_.replies.push_back({join.waiter, join_error(error, std::move(member))});
}

// In a rebalance, the first `group.max.size` members that join are accepted. Later ones are
// removed, even if they were members before.
bool ClassicGroups::accepts(const ClassicGroup& group, const std::string& member) const {
    const auto places = static_cast<std::size_t>(config_.group_max_size);
    const ClassicMember* known = group.find(member);
    switch (group.state()) {
        case ClassicState::kEmpty: return true;
        case ClassicState::kPreparingRebalance:
            return (known && known->awaiting_join) || group.awaiting_join() < places;
        case ClassicState::kCompletingRebalance:
        case ClassicState::kStable: return known || group.members().size() < places;
        case ClassicState::kDead: break;
    }
    return false;
}

// --- Without a member id.

void ClassicGroups::join_as_new_member(const Join& join, ClassicGroup& group) {
    const wire::JoinGroupRequest& request = join.request;
    if (!group.supports(request.protocol_type, request.protocols)) {
        return reject(join, ErrorCode::kInconsistentGroupProtocol);
    }
    if (request.group_instance_id) {
        const std::string* known = group.member_of(*request.group_instance_id);
        if (known) return replace_static_member(join, group, std::string(*known));
        return add_member(join, group, draw_member_id(*request.group_instance_id));
    }
    std::string id = draw_member_id(join.origin.client_id);
    if (join.origin.version < kFirstWithMemberIdRequired) {
        return add_member(join, group, std::move(id));
    }
    group.add_pending(id);
    schedule({TimerKind::kSession, group.id(), id},
             sim::Duration::milliseconds(request.session_timeout_ms), join.now);
    reject(join, ErrorCode::kMemberIdRequired, std::move(id));
}

std::string ClassicGroups::draw_member_id(std::string_view prefix) {
    // Departs: Kafka keeps any prefix, and fails to write an id of more than 32 767 bytes.
    prefix = prefix.substr(0, 32'000);
    const std::uint64_t high = member_ids_.next();
    const std::uint64_t low = member_ids_.next();
    // A random UUID: version 4, variant 2.
    return fmt::format("{}-{:08x}-{:04x}-4{:03x}-{:04x}-{:012x}", prefix, high >> 32,
                       (high >> 16) & 0xffff, high & 0xfff, 0x8000 | ((low >> 48) & 0x3fff),
                       low & 0xffffffffffff);
}

void ClassicGroups::add_member(const Join& join, ClassicGroup& group, std::string id) {
    const wire::JoinGroupRequest& request = join.request;
    if (group.state() == ClassicState::kPreparingRebalance &&
        group.previous_state() == ClassicState::kEmpty) {
        group.member_joined_lately = true;
    }
    const ClassicMember& member =
        group.add({.id = std::move(id),
                   .instance_id = request.group_instance_id,
                   .client_id = join.origin.client_id,
                   .client_host = join.origin.client_host,
                   .rebalance_timeout = rebalance_timeout_of(request),
                   .session_timeout = sim::Duration::milliseconds(request.session_timeout_ms),
                   .protocols = protocols_of(request),
                   .awaiting_join = join.waiter,
                   .is_new = true},
                  request.protocol_type);
    trace_->member_added({group.id(), member.id, group.generation()}, member.instance_id);
    schedule({TimerKind::kSession, group.id(), member.id}, kNewMemberJoinTimeout, join.now);
    rebalance_or_complete(group, "a member joined", join.now);
}

// --- With a member id.

void ClassicGroups::join_as_member(const Join& join, ClassicGroup& group) {
    const wire::JoinGroupRequest& request = join.request;
    const std::string& id = request.member_id;
    if (!group.supports(request.protocol_type, request.protocols)) {
        return reject(join, ErrorCode::kInconsistentGroupProtocol, id);
    }
    if (group.is_pending(id)) {
        // Only members without an instance id are assigned an id.
        if (request.group_instance_id) return reject(join, ErrorCode::kUnknownServerError);
        return add_member(join, group, id);
    }
    const ErrorCode error = group.check_member(id, request.group_instance_id);
    if (error != ErrorCode::kNone) return reject(join, error, id);

    ClassicMember& member = *group.find(id);
    const bool is_leader = group.is_leader(id);
    // A leader that rejoins a stable group requests a new assignment: its topics may have changed.
    const bool wants_rebalance = group.state() == ClassicState::kPreparingRebalance ||
                                 (group.state() == ClassicState::kStable && is_leader) ||
                                 member.protocols != protocols_of(request);
    if (wants_rebalance) return update_member(join, group, member);
    // The response to its last join was lost.
    wire::JoinGroupResponse response = joined_response(group, id);
    if (is_leader) response.members = described_members(group);
    effects_.replies.push_back({join.waiter, std::move(response)});
}

void ClassicGroups::update_member(const Join& join, ClassicGroup& group, ClassicMember& member) {
    respond_to_join(member, join_error(ErrorCode::kRebalanceInProgress, member.id));
    settle_member(join, group, member);
    rebalance_or_complete(group, "a member joined again", join.now);
}

void ClassicGroups::settle_member(const Join& join, ClassicGroup& group, ClassicMember& member) {
    group.set_protocols(member, protocols_of(join.request));
    member.rebalance_timeout = rebalance_timeout_of(join.request);
    member.session_timeout = sim::Duration::milliseconds(join.request.session_timeout_ms);
    member.awaiting_join = join.waiter;
}

// --- A static member that returns without its member id.

void ClassicGroups::replace_static_member(const Join& join, ClassicGroup& group,
                                          const std::string& old_id) {
    ClassicMember& old_member = *group.find(old_id);
    respond_to_join(old_member, join_error(ErrorCode::kFencedInstanceId, old_id));
    respond_to_sync(old_member, sync_error(ErrorCode::kFencedInstanceId));
    timers_.cancel({TimerKind::kSession, group.id(), old_id});
    continuation::StaticMemberReplaced replaced{
        .group = group.id(),
        .old_id = old_id,
        .new_id = draw_member_id(*join.request.group_instance_id),
        .old_leader = group.leader(),
        .old_protocols = old_member.protocols,
        .version = join.origin.version};
    ClassicMember& member = replace_member(group, old_id, replaced.new_id);
    settle_member(join, group, member);
    member.is_new = false;  // It does not expire while it waits.
    renew_session(group, member, join.now);

    const bool keeps_assignment =
        group.state() == ClassicState::kStable && group.protocol_name() == group.select_protocol();
    if (!keeps_assignment) {
        return rebalance_or_complete(group, "a static member returned", join.now);
    }
    write_group(group, group.assignment(), std::move(replaced));
}

ClassicMember& ClassicGroups::replace_member(ClassicGroup& group, const std::string& old_id,
                                             const std::string& new_id) {
    trace_->member_removed({group.id(), old_id, group.generation()}, MemberRemoval::kReplaced);
    ClassicMember& member = group.replace(old_id, new_id);
    trace_->member_added({group.id(), new_id, group.generation()}, member.instance_id);
    return member;
}

void ClassicGroups::on_static_member_stored(const continuation::StaticMemberReplaced& stored,
                                            WriteResult result, coordinator::Now now) {
    ClassicGroup* group = find_mutable(stored.group);
    ClassicMember* member = group ? group->find(stored.new_id) : nullptr;
    if (!member) return;  // It left or was replaced again.
    if (result.error != ErrorCode::kNone) {
        wire::JoinGroupResponse response = joined_response(*group, {});
        response.error_code = error_of_append(result.error);
        response.leader = stored.old_leader.value_or("");
        respond_to_join(*member, std::move(response));
        group->set_protocols(*member, stored.old_protocols);
        timers_.cancel({TimerKind::kSession, group->id(), stored.new_id});
        return renew_session(*group, replace_member(*group, stored.new_id, stored.old_id), now);
    }
    // After a rebalance that began meanwhile, its assignment is that of an earlier generation.
    if (group->state() != ClassicState::kCompletingRebalance) emit_assignment(*group, *member);
    wire::JoinGroupResponse response = joined_response(*group, stored.new_id);
    if (stored.version < kFirstWithSkipAssignment) {
        // A client that cannot skip the assignment must not assume that it is the leader.
        response.leader = stored.old_leader.value_or("");
    } else if (group->is_leader(stored.new_id)) {
        response.skip_assignment = true;
        response.members = described_members(*group);
    }
    respond_to_join(*member, std::move(response));
}

// --- The end of the join phase.

void ClassicGroups::respond_to_joined(ClassicGroup& group, coordinator::Now now) {
    for (const auto& [id, joined] : group.members()) {
        ClassicMember& member = *group.find(id);
        wire::JoinGroupResponse response = joined_response(group, id);
        if (group.is_leader(id)) response.members = described_members(group);
        respond_to_join(member, std::move(response));
        member.is_new = false;
        renew_session(group, member, now);
        group.pending_sync().insert(id);
    }
}

}  // namespace assize::model::group
