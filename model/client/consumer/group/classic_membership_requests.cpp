#include <algorithm>
#include <utility>

#include "model/client/consumer/group/classic_membership.h"
#include "model/client/consumer/group/group_facts.h"
#include "model/client/versions.h"
#include "model/facts/group_client.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/sync_group.h"

namespace assize::model::client {
namespace {

constexpr const char* kProtocolType = "consumer";

std::int32_t in_milliseconds(sim::Duration duration) {
    return static_cast<std::int32_t>(duration / sim::Duration::milliseconds(1));
}

}  // namespace

void ClassicMembership::start_to_join(sim::Fiber& fiber) {
    if (!rebalance_began_) {
        emit_rebalance_began(fiber, context_.coordinator.group(), member_.identity(),
                             member_.join_reason());
    }
    rebalance_began_ = true;
    joining_ = true;
    member_.on_join_sent();
    context_.tasks.spawn([this](sim::Fiber& task) {
        joined_ = join(task);
        context_.assignment.arrived.notify_all();
    });
}

ClassicMembership::Joined ClassicMembership::join(sim::Fiber& fiber) {
    const MemberIdentity sent = member_.identity();
    const auto answer =
        context_.coordinator.call_with_retries(fiber, join_request(), versions::kJoinGroup);
    const wire::ErrorCode error = answer ? answer->error_code : answer.error();
    if (error != wire::ErrorCode::kNone) {
        context_.coordinator.on_error(error);
        const std::string member_id = answer ? answer->member_id : "";
        return {.error = error, .next_attempt = member_.on_join_error(error, sent, member_id)};
    }
    const bool still_wanted =
        member_.on_joined({.member_id = answer->member_id, .generation = answer->generation_id});
    if (!still_wanted) return {.error = wire::ErrorCode::kUnknownMemberId};
    timers_.reset(fiber.now());
    membership_changed_.notify_all();
    return synchronise(fiber, *answer);
}

wire::JoinGroupRequest ClassicMembership::join_request() {
    const std::set<std::string>& topics = context_.subscription.topics;
    joined_topics_ = topics;
    wire::JoinGroupRequest request{
        .group_id = context_.coordinator.group(),
        .session_timeout_ms = in_milliseconds(context_.config.session_timeout),
        .rebalance_timeout_ms = in_milliseconds(context_.config.max_poll_interval),
        .member_id = member_.identity().member_id,
        .group_instance_id = context_.config.group_instance_id,
        .protocol_type = kProtocolType,
        .reason = member_.join_reason()};
    wire::ConsumerProtocolSubscription subscription{
        .topics = {topics.begin(), topics.end()},
        .owned_partitions = group::to_owned_partitions(context_.owned.all()),
        .generation_id = member_.identity().generation.value_or(-1)};
    if (!context_.config.client_rack.empty()) subscription.rack_id = context_.config.client_rack;
    for (const config::Assignor assignor : context_.config.partition_assignment_strategy) {
        subscription.user_data.reset();
        const bool has_been_assigned = last_assignment_.generation.has_value();
        if (assignor == config::Assignor::kSticky && has_been_assigned) {
            subscription.user_data = group::encode_sticky_user_data(last_assignment_);
        }
        request.protocols.push_back({.name = std::string(to_string(assignor)),
                                     .metadata = group::encode_subscription(subscription)});
    }
    return request;
}

ClassicMembership::Joined ClassicMembership::synchronise(
    sim::Fiber& fiber, const wire::JoinGroupResponse& generation) {
    const MemberIdentity sent = member_.identity();
    wire::SyncGroupRequest request{.group_id = context_.coordinator.group(),
                                   .generation_id = generation.generation_id,
                                   .member_id = generation.member_id,
                                   .group_instance_id = context_.config.group_instance_id,
                                   .protocol_type = kProtocolType,
                                   .protocol_name = generation.protocol_name};
    if (generation.leader == generation.member_id) {
        request.assignments = leader_.assign(fiber, generation);
    }
    const auto answer = context_.coordinator.call(fiber, request, versions::kSyncGroup);
    wire::ErrorCode error = answer ? answer->error_code : answer.error();
    // The heartbeats may have detected the end of the generation before.
    if (error == wire::ErrorCode::kNone && !member_.on_synced()) {
        error = wire::ErrorCode::kIllegalGeneration;
    }
    if (error != wire::ErrorCode::kNone) {
        context_.coordinator.on_error(error);
        return {.error = error, .next_attempt = member_.on_sync_error(error, sent)};
    }
    return {.assignor = generation.protocol_name.value_or(""), .assignment = answer->assignment};
}

void ClassicMembership::send_heartbeats(sim::Fiber& fiber) {
    for (;;) {
        const sim::MonotonicInstant now = fiber.now();
        // A session begins anew when the coordinator is found, also by another fiber.
        if (context_.coordinator.is_known())
            timers_.on_coordinator(context_.coordinator.found_at());
        if (!member_.has_joined()) {
            membership_changed_.wait(fiber);
        } else if (!context_.coordinator.is_known()) {
            find_coordinator(fiber);
        } else if (timers_.session_ends_at() <= now) {
            context_.coordinator.forget();
        } else if (timers_.poll_due_at() <= now) {
            send_leave(fiber, sim::Deadline::never(), kPollTimeoutReason);
        } else if (timers_.heartbeat_at() <= now) {
            send_heartbeat(fiber);
        } else {
            membership_changed_.wait(fiber, sim::Deadline::at(timers_.next()));
        }
    }
}

void ClassicMembership::find_coordinator(sim::Fiber& fiber) {
    const auto found =
        context_.coordinator.find(fiber, fiber.after(context_.config.heartbeat_interval));
    if (!found) fiber.sleep(context_.config.retry_backoff);
}

void ClassicMembership::send_heartbeat(sim::Fiber& fiber) {
    const MemberIdentity sent = member_.identity();
    const wire::HeartbeatRequest request{.group_id = context_.coordinator.group(),
                                         .generation_id = sent.generation.value_or(-1),
                                         .member_id = sent.member_id,
                                         .group_instance_id = context_.config.group_instance_id};
    timers_.on_sent(fiber.now());
    const auto answer = context_.coordinator.call(
        fiber, request, versions::kHeartbeat,
        sim::Deadline::at(std::min(timers_.session_ends_at(), timers_.poll_due_at())));
    const wire::ErrorCode error = answer ? answer->error_code : answer.error();
    context_.coordinator.on_error(error);
    if (member_.on_heartbeat(error, sent)) {
        failed_heartbeats_ = 0;
        timers_.on_coordinator(fiber.now());
    } else {
        failed_heartbeats_ += 1;
        timers_.retry_after(fiber.now(), backoff_.before_attempt(failed_heartbeats_, random_));
    }
    if (error == wire::ErrorCode::kFencedInstanceId) failure_ = error;
    if (error != wire::ErrorCode::kNone) context_.assignment.arrived.notify_all();
}

// A static member stays in the group until its session expires, so that it can return.
void ClassicMembership::send_leave(sim::Fiber& fiber, sim::Deadline deadline,
                                   const std::string& reason) {
    const MemberIdentity member = member_.identity();
    const bool was_member = member_.state() != MemberState::kUnjoined && !member.member_id.empty();
    member_.on_left(reason);
    context_.assignment.arrived.notify_all();
    if (!was_member || context_.config.group_instance_id) return;
    wire::LeaveGroupRequest request{.group_id = context_.coordinator.group()};
    request.members.push_back({.member_id = member.member_id, .reason = reason});
    static_cast<void>(context_.coordinator.call(fiber, request, versions::kLeaveGroup, deadline));
}

}  // namespace assize::model::client
