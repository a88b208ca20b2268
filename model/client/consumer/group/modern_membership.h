#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/client/backoff.h"
#include "model/client/consumer/group/group_context.h"
#include "model/client/consumer/group/modern_member.h"
#include "model/client/consumer/membership.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/sync/condition.h"
#include "sim/time.h"

namespace assize::model::client {

/// Membership in a group of the protocol `consumer`, which uses only heartbeats.
///
/// A fiber of its own sends them. poll() revokes and adds partitions step by step, as the
/// coordinator requests; other partitions are read meanwhile.
/// Source: KIP-848; Kafka, ConsumerMembershipManager. Departs: partitions change only in poll(),
/// while Kafka's client does it earlier if it has neither a listener nor offsets to commit; and
/// each poll() returns an error after which Kafka's client would do nothing any more.
class ModernMembership final : public Membership {
public:
    /// Requires: destroyed after the fibers of `context.tasks`.
    ModernMembership(sim::Fiber& owner, GroupContext context, sim::Random random);

    sim::Result<bool, wire::ErrorCode> poll(sim::Fiber& fiber, sim::Deadline deadline) override;
    bool needs_poll(sim::MonotonicInstant now) override;
    sim::Deadline next_poll() const override;
    void leave(sim::Fiber& fiber, sim::Deadline deadline, const std::string& reason) override;
    MemberIdentity identity() const override { return member_.identity(); }
    sim::Result<MemberIdentity, wire::ErrorCode> identity_for_commit() const override;
    wire::ErrorCode on_commit_error(wire::ErrorCode error, const MemberIdentity&) override {
        return error;
    }

private:
    /// The part of the target whose topic names are known.
    struct Resolved {
        ModernMember::Partitions by_id = {};
        std::vector<TopicPartition> by_name = {};
        bool is_whole = true;
    };

    void join(sim::Fiber& fiber, const std::string& reason);
    void reconcile(sim::Fiber& fiber);
    Resolved resolve_target();
    void commit_before_revocation(sim::Fiber& fiber);

    void send_heartbeats(sim::Fiber& fiber);
    void send_heartbeat(sim::Fiber& fiber);
    void emit_unreported(sim::Fiber& fiber) const;
    void on_poll_timeout(sim::Fiber& fiber);
    ModernMember::Topics topics() const;

    GroupContext context_;
    const Backoff backoff_;
    sim::Random random_;
    ModernMember member_;
    MemberIdentity assigned_as_;               // Identity at the last assignment.
    std::map<Uuid, std::string> names_;        // Of topics with partitions assigned so far.
    std::optional<wire::ErrorCode> failure_;   // The error that led to kFailed.
    std::uint64_t unresolved_version_ = 0;     // Metadata version without all names of the target.
    std::vector<TopicPartition> being_taken_;  // Their assignment callback is running.
    bool is_reporting_ = false;  // A heartbeat that lists the owned partitions is under way.

    sim::Deadline poll_due_;
    bool was_too_slow_ = false;  // It has left because poll() was not called in time.
    sim::MonotonicInstant heartbeat_at_ = sim::MonotonicInstant::origin();
    std::uint32_t failed_heartbeats_ = 0;  // In a row.
    sim::Condition membership_changed_;    // Wakes the heartbeat fiber.
};

}  // namespace assize::model::client
