#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/consumer/group/classic_member.h"
#include "model/client/consumer/group/group_context.h"
#include "model/client/consumer/group/group_leader.h"
#include "model/client/consumer/heartbeat_timers.h"
#include "model/client/consumer/membership.h"
#include "model/group/assignors/client_assignor.h"
#include "model/group/assignors/consumer_protocol.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/messages/join_group.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::client {

/// Membership in a group of the classic protocol: JoinGroup, SyncGroup and heartbeats.
///
/// One fiber joins, so that poll() can return records of other partitions meanwhile, and another
/// one sends heartbeats. Both wake poll() by `Assignment::arrived`. All calls to the application
/// are made in poll() and leave().
/// Source: Kafka, AbstractCoordinator and ConsumerCoordinator; KIP-429.
class ClassicMembership final : public Membership {
public:
    /// Requires: destroyed after the fibers of `context.tasks`.
    ClassicMembership(sim::Fiber& owner, GroupContext context, sim::Random random);

    sim::Result<bool, wire::ErrorCode> poll(sim::Fiber& fiber, sim::Deadline deadline) override;
    bool needs_poll(sim::MonotonicInstant now) override;
    sim::Deadline next_poll() const override;
    void leave(sim::Fiber& fiber, sim::Deadline deadline, const std::string& reason) override;
    MemberIdentity identity() const override;
    sim::Result<MemberIdentity, wire::ErrorCode> identity_for_commit() const override;
    wire::ErrorCode on_commit_error(wire::ErrorCode error, const MemberIdentity& sent) override;

private:
    /// Result of a JoinGroup and the following SyncGroup.
    struct Joined {
        wire::ErrorCode error = wire::ErrorCode::kNone;
        NextAttempt next_attempt = NextAttempt::kAtOnce;  // After an error.
        std::string assignor = {};
        wire::Bytes assignment = {};
    };

    // Called in poll().
    bool must_join();
    void match_pattern();
    bool refresh_pattern(sim::Fiber& fiber, sim::Deadline deadline);
    sim::Result<bool, wire::ErrorCode> join_if_needed(sim::Fiber& fiber, sim::Deadline deadline);
    bool prepare_to_join(sim::Fiber& fiber, sim::Deadline deadline);
    bool commit_before_joining(sim::Fiber& fiber, sim::Deadline deadline);
    void give_up_before_joining(sim::Fiber& fiber);
    void on_assignment(sim::Fiber& fiber, const Joined& joined);
    bool accept_topics(const std::vector<TopicPartition>& assigned);

    // Called in the joining fiber.
    void start_to_join(sim::Fiber& fiber);
    Joined join(sim::Fiber& fiber);
    Joined synchronise(sim::Fiber& fiber, const wire::JoinGroupResponse& generation);
    wire::JoinGroupRequest join_request();

    // Called in the heartbeat fiber.
    void send_heartbeats(sim::Fiber& fiber);
    void find_coordinator(sim::Fiber& fiber);
    void send_heartbeat(sim::Fiber& fiber);
    void send_leave(sim::Fiber& fiber, sim::Deadline deadline, const std::string& reason);

    GroupContext context_;
    const Backoff backoff_;
    sim::Random random_;
    const group::RebalanceProtocol protocol_;
    ClassicMemberMachine member_;
    GroupLeader leader_;
    HeartbeatTimers timers_;
    MemberIdentity assigned_as_;                          // Identity at the last assignment.
    group::PreviousAssignment last_assignment_;           // For the assignor `sticky`.
    std::optional<std::set<std::string>> joined_topics_;  // The subscription in the last JoinGroup.
    std::uint64_t matched_version_ = 0;  // Metadata version of the last pattern match.

    bool joining_ = false;          // The joining fiber runs, or its result was not used yet.
    std::optional<Joined> joined_;  // Its result.
    bool rebalance_began_ = false;  // Failed attempts belong to the same rebalance.
    sim::MonotonicInstant join_at_ = sim::MonotonicInstant::origin();  // After a failure.
    std::optional<sim::Deadline> prepared_by_;  // Deadline for commits before joining.
    std::optional<wire::ErrorCode> failure_;    // From heartbeats.
    std::uint32_t failed_heartbeats_ = 0;       // In a row.
    sim::Condition membership_changed_;         // Wakes the heartbeat fiber.
};

}  // namespace assize::model::client
