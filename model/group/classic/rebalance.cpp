// Rebalances of ClassicGroups.

#include <algorithm>
#include <string_view>
#include <vector>

#include "model/group/classic/classic_groups.h"

namespace assize::model::group {

using wire::ErrorCode;

namespace {

constexpr sim::Duration kTick = sim::Duration::milliseconds(1);  // Resolution of Kafka's timer.

}  // namespace

void ClassicGroups::rebalance_or_complete(ClassicGroup& group, std::string_view reason,
                                          coordinator::Now now) {
    if (group.can_rebalance()) {
        prepare_rebalance(group, reason, now);
    } else {
        complete_join_if_ready(group, now);
    }
}

void ClassicGroups::prepare_rebalance(ClassicGroup& group, std::string_view reason,
                                      coordinator::Now now) {
    if (group.state() == ClassicState::kCompletingRebalance) {
        for (const auto& [id, member] : group.members()) group.find(id)->assignment = {};
        propagate_assignment(group, ErrorCode::kRebalanceInProgress, now);
    }
    group.pending_sync().clear();
    timers_.cancel({TimerKind::kSync, group.id()});

    const bool is_initial = group.state() == ClassicState::kEmpty;
    group.transition_to(ClassicState::kPreparingRebalance, now.wall_ms);
    emit_state(group, reason);
    if (is_initial) {
        const sim::Duration delay = config_.group_initial_rebalance_delay;
        const sim::Duration remaining =
            std::max(group.rebalance_timeout() - delay, sim::Duration::zero());
        initial_rebalances_.insert_or_assign(
            group.id(), InitialRebalance{.delay = delay, .remaining = remaining});
        schedule({TimerKind::kJoin, group.id()}, delay, now);
    } else if (group.all_joined()) {
        complete_join(group, now);
    } else {
        schedule({TimerKind::kJoin, group.id()}, group.rebalance_timeout(), now);
    }
}

// The first members of a group join one after another: waiting combines them in one rebalance.
void ClassicGroups::extend_or_complete_initial(ClassicGroup& group, coordinator::Now now) {
    InitialRebalance& initial = initial_rebalances_.at(group.id());
    if (!group.member_joined_lately || initial.remaining == sim::Duration::zero()) {
        return complete_join(group, now);
    }
    group.member_joined_lately = false;
    const sim::Duration delay = std::min(config_.group_initial_rebalance_delay, initial.remaining);
    initial.remaining = std::max(initial.remaining - initial.delay, sim::Duration::zero());
    initial.delay = delay;
    schedule({TimerKind::kJoin, group.id()}, delay, now);
}

void ClassicGroups::complete_join_if_ready(ClassicGroup& group, coordinator::Now now) {
    const bool is_ready = group.state() == ClassicState::kPreparingRebalance &&
                          group.previous_state() != ClassicState::kEmpty && group.all_joined();
    if (is_ready) complete_join(group, now);
}

void ClassicGroups::complete_join(ClassicGroup& group, coordinator::Now now) {
    timers_.cancel({TimerKind::kJoin, group.id()});
    initial_rebalances_.erase(group.id());
    std::vector<std::string> absent;
    for (const auto& [id, member] : group.members()) {
        if (!member.awaiting_join && !member.instance_id) absent.push_back(id);
    }
    for (const std::string& id : absent) {
        remove_member(group, id, MemberRemoval::kRebalanceTimeout);
    }
    if (!group.elect_joined_leader() && !group.members().empty()) {
        // Only static members are left, and none has rejoined: waits for them until their sessions
        // expire.
        const sim::Duration again = std::max(group.rebalance_timeout(), kTick);
        return schedule({TimerKind::kJoin, group.id()}, again, now);
    }
    group.begin_generation(now.wall_ms);
    if (group.state() == ClassicState::kEmpty) {
        emit_state(group, "no member is left");
        return write_group(group, {}, {});
    }
    emit_state(group, absent.empty() ? "all members have joined" : "the rebalance timeout expired");
    respond_to_joined(group, now);
    schedule({TimerKind::kSync, group.id()}, group.rebalance_timeout(), now);
}

}  // namespace assize::model::group
