#pragma once

#include <cstdint>
#include <string>

#include "model/client/offsets.h"
#include "model/wire/error_code.h"

namespace assize::model::client {

/// Kafka's MemberState of a consumer in a classic group.
enum class JoinState : std::uint8_t {
    kUnjoined,
    kPreparingRebalance,   // JoinGroup was sent.
    kCompletingRebalance,  // Joined a generation; SyncGroup was sent.
    kStable,               // Has an assignment.
};

/// Time of the next JoinGroup after a failed one.
enum class NextAttempt : std::uint8_t {
    kAtOnce,
    kAfterBackoff,
    kWhenPolled,  // The application gets the error first.
};

/// The membership of a consumer in a classic group, and its changes by the coordinator's
/// responses. Errors for an older generation do not reset it: `sent` is the identity in the
/// request.
/// Source: Kafka, AbstractCoordinator; docs/internals/rules.md#classic-groups.
class ClassicMemberMachine {
public:
    JoinState state() const { return state_; }
    const MemberIdentity& identity() const { return identity_; }
    /// Returns true while the coordinator expects heartbeats.
    bool has_joined() const {
        return state_ == JoinState::kCompletingRebalance || state_ == JoinState::kStable;
    }
    bool is_rebalancing() const {
        return state_ == JoinState::kPreparingRebalance ||
               state_ == JoinState::kCompletingRebalance;
    }

    /// Returns true if the consumer has to join the group: for the first time, to take part in a
    /// rebalance, or to trigger one.
    bool must_join() const { return must_join_; }
    const std::string& join_reason() const { return join_reason_; }
    void request_join(std::string reason);

    /// Returns true if the consumer has to revoke partitions before it joins: once per rebalance.
    bool must_prepare() const { return must_prepare_; }
    void on_prepared() { must_prepare_ = false; }

    void on_join_sent() { state_ = JoinState::kPreparingRebalance; }
    /// Returns false if the consumer has left the group meanwhile.
    bool on_joined(MemberIdentity identity);
    /// Returns false if the consumer was removed from the generation meanwhile.
    bool on_synced();
    /// Called when the assignment is in effect: a new rebalance needs new preparation.
    void on_assigned() { must_prepare_ = true; }

    /// `member_id`: from the response, which has it with MEMBER_ID_REQUIRED.
    NextAttempt on_join_error(wire::ErrorCode error, const MemberIdentity& sent,
                              const std::string& member_id);
    NextAttempt on_sync_error(wire::ErrorCode error, const MemberIdentity& sent);
    /// Returns false if the heartbeat failed and has to be repeated soon.
    bool on_heartbeat(wire::ErrorCode response, const MemberIdentity& sent);
    /// Returns the error for the application: REBALANCE_IN_PROGRESS if the member only has to
    /// complete a rebalance.
    wire::ErrorCode on_commit_error(wire::ErrorCode error, const MemberIdentity& sent);

    /// Called when the consumer leaves the group, or when it is no longer a member.
    void on_left(std::string reason);

private:
    /// Whether the member id can still be valid in a later generation.
    enum class MemberId : std::uint8_t { kKept, kForgotten };

    void reset(MemberId member_id, std::string reason);
    void reset_after(wire::ErrorCode error);

    JoinState state_ = JoinState::kUnjoined;
    MemberIdentity identity_;
    bool must_join_ = true;
    bool must_prepare_ = true;
    std::string join_reason_ = "the consumer started";
};

}  // namespace assize::model::client
