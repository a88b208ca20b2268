#include "model/client/consumer/group/classic_member.h"

#include <utility>

namespace assize::model::client {
namespace {

bool ends_membership(wire::ErrorCode error) {
    return error == wire::ErrorCode::kUnknownMemberId ||
           error == wire::ErrorCode::kIllegalGeneration ||
           error == wire::ErrorCode::kFencedInstanceId;
}

/// Returns true if the coordinator has to be contacted again, or looked up.
bool concerns_coordinator(wire::ErrorCode error) {
    return error == wire::ErrorCode::kCoordinatorNotAvailable ||
           error == wire::ErrorCode::kNotCoordinator || error == wire::ErrorCode::kNetworkException;
}

}  // namespace

void ClassicMemberMachine::request_join(std::string reason) {
    must_join_ = true;
    join_reason_ = std::move(reason);
}

bool ClassicMemberMachine::on_joined(MemberIdentity identity) {
    if (state_ != JoinState::kPreparingRebalance) return false;
    state_ = JoinState::kCompletingRebalance;
    identity_ = std::move(identity);
    return true;
}

bool ClassicMemberMachine::on_synced() {
    if (state_ != JoinState::kCompletingRebalance) return false;
    state_ = JoinState::kStable;
    must_join_ = false;
    join_reason_.clear();
    return true;
}

NextAttempt ClassicMemberMachine::on_join_error(wire::ErrorCode error, const MemberIdentity& sent,
                                                const std::string& member_id) {
    if (error == wire::ErrorCode::kMemberIdRequired) {
        identity_ = MemberIdentity{.member_id = member_id};
        return NextAttempt::kAtOnce;
    }
    request_join("joining failed: " + std::string(to_string(error)));
    if (error == wire::ErrorCode::kUnknownMemberId) {
        if (identity_ == sent) reset_after(error);
        return NextAttempt::kAtOnce;
    }
    if (error == wire::ErrorCode::kRebalanceInProgress) return NextAttempt::kAtOnce;
    const bool retried =
        concerns_coordinator(error) || error == wire::ErrorCode::kCoordinatorLoadInProgress;
    return retried ? NextAttempt::kAfterBackoff : NextAttempt::kWhenPolled;
}

NextAttempt ClassicMemberMachine::on_sync_error(wire::ErrorCode error, const MemberIdentity& sent) {
    request_join("the assignment failed: " + std::string(to_string(error)));
    if (error == wire::ErrorCode::kRebalanceInProgress) return NextAttempt::kAtOnce;
    if (error == wire::ErrorCode::kUnknownMemberId ||
        error == wire::ErrorCode::kIllegalGeneration) {
        if (identity_ == sent) reset_after(error);
        return NextAttempt::kAtOnce;
    }
    return concerns_coordinator(error) ? NextAttempt::kAfterBackoff : NextAttempt::kWhenPolled;
}

bool ClassicMemberMachine::on_heartbeat(wire::ErrorCode response, const MemberIdentity& sent) {
    if (response == wire::ErrorCode::kNone) return true;
    if (response == wire::ErrorCode::kRebalanceInProgress) {
        // Other members rejoin. This one rejoins in the next poll(), and sends heartbeats until
        // then.
        if (state_ == JoinState::kStable) request_join("the group rebalances");
        return true;
    }
    if (!ends_membership(response)) return false;
    if (identity_ == sent) reset_after(response);
    return true;
}

wire::ErrorCode ClassicMemberMachine::on_commit_error(wire::ErrorCode error,
                                                      const MemberIdentity& sent) {
    if (error == wire::ErrorCode::kRebalanceInProgress) {
        request_join("a commit failed: the group rebalances");
        return error;
    }
    if (!ends_membership(error)) return error;
    const bool joins_already = identity_ != sent && state_ == JoinState::kPreparingRebalance;
    if (joins_already) return wire::ErrorCode::kRebalanceInProgress;
    if (error != wire::ErrorCode::kFencedInstanceId) reset_after(error);
    return error;
}

void ClassicMemberMachine::on_left(std::string reason) {
    reset(MemberId::kForgotten, std::move(reason));
}

void ClassicMemberMachine::reset_after(wire::ErrorCode error) {
    reset(error == wire::ErrorCode::kIllegalGeneration ? MemberId::kKept : MemberId::kForgotten,
          "no longer a member: " + std::string(to_string(error)));
}

void ClassicMemberMachine::reset(MemberId member_id, std::string reason) {
    state_ = JoinState::kUnjoined;
    identity_.generation.reset();
    if (member_id == MemberId::kForgotten) identity_.member_id.clear();
    must_prepare_ = true;
    request_join(std::move(reason));
}

}  // namespace assize::model::client
