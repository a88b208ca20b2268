#pragma once

#include <string>

#include "model/client/offsets.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::client {

/// The membership of a subscribed consumer in its group, by one of Kafka's two protocols. It calls
/// the application's listener only in poll() and leave().
class Membership {
public:
    virtual ~Membership() = default;

    /// Joins the group, takes part in its rebalances and applies assignments. Waits for the
    /// coordinator until the deadline, but not for other members.
    /// Returns true if no work is left: then offsets can be committed automatically.
    /// Fails: errors for the application, such as FENCED_INSTANCE_ID. The next call retries.
    virtual sim::Result<bool, wire::ErrorCode> poll(sim::Fiber& fiber, sim::Deadline deadline) = 0;
    /// Returns true if poll() has work to do now.
    virtual bool needs_poll(sim::MonotonicInstant now) = 0;
    /// Returns the next time at which poll() has work to do if no event occurs before.
    virtual sim::Deadline next_poll() const = 0;

    /// Revokes all partitions and leaves the group. Waits for the coordinator until the deadline.
    virtual void leave(sim::Fiber& fiber, sim::Deadline deadline, const std::string& reason) = 0;

    /// Returns an empty identity before the group was joined.
    virtual MemberIdentity identity() const = 0;
    /// Returns the identity for a commit.
    /// Fails: REBALANCE_IN_PROGRESS while the member joins; UNKNOWN_MEMBER_ID if not a member.
    virtual sim::Result<MemberIdentity, wire::ErrorCode> identity_for_commit() const = 0;
    /// Returns the error for the application when the coordinator has rejected a commit.
    virtual wire::ErrorCode on_commit_error(wire::ErrorCode error, const MemberIdentity& sent) = 0;
};

}  // namespace assize::model::client
