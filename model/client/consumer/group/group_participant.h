#pragma once

#include <memory>
#include <optional>
#include <string>

#include "model/client/connections.h"
#include "model/client/consumer/committed_positions.h"
#include "model/client/consumer/group/group_context.h"
#include "model/client/consumer/group/owned_partitions.h"
#include "model/client/consumer/membership.h"
#include "model/client/consumer/offset_commits.h"
#include "model/client/consumer/partition_state.h"
#include "model/client/coordinator.h"
#include "model/client/metadata.h"
#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "sim/fiber.h"
#include "sim/random.h"
#include "sim/sync/task_group.h"
#include "sim/time.h"

namespace assize::model::client {

/// The part of a consumer that uses its `group.id`: it commits and fetches offsets, and is a member
/// of the group if the consumer subscribes to topics.
class GroupParticipant {
public:
    /// Requires: `config` has a group.id.
    GroupParticipant(sim::Fiber& owner, const config::ConsumerConfig& config,
                     Connections& connections, Metadata& metadata, Assignment& assignment,
                     sim::Random random, std::optional<PlantedBug> bug);

    bool is_subscribed() const { return is_subscribed_; }
    /// Joins the group in the next poll(), or changes the subscription of the member.
    void subscribe(Subscription subscription);
    /// Revokes all partitions and leaves the group. Waits for the coordinator until the deadline.
    void unsubscribe(sim::Fiber& fiber, sim::Deadline deadline, const std::string& reason);

    /// Called in Consumer::poll() before records are returned.
    /// Fails: like Membership::poll().
    sim::Result<void, wire::ErrorCode> poll(sim::Fiber& fiber, sim::Deadline deadline);
    /// Returns true if poll() has work to do now.
    bool needs_poll(sim::MonotonicInstant now);
    /// Returns the next time at which poll() has work to do if no event occurs before.
    sim::Deadline next_poll(sim::MonotonicInstant now) const;

    OffsetCommits& commits() { return commits_; }
    CommittedPositions& positions() { return positions_; }
    MemberIdentity identity() const;

private:
    /// Returns the broker that gets OffsetCommit and OffsetFetch.
    Coordinator& offset_store() { return zookeeper_offsets_ ? *zookeeper_offsets_ : coordinator_; }

    const config::ConsumerConfig& config_;
    Metadata& metadata_;
    Coordinator coordinator_;
    std::unique_ptr<Coordinator> zookeeper_offsets_;  // Null unless offsets.storage is zookeeper.
    Subscription subscription_;
    OwnedPartitions owned_;
    OffsetCommits commits_;
    CommittedPositions positions_;
    std::unique_ptr<Membership> membership_;
    bool is_subscribed_ = false;
    bool is_settled_ = true;  // No rebalance was in progress at the last poll().
    sim::TaskGroup tasks_;    // Destroyed first: its fibers use all of the above.
};

}  // namespace assize::model::client
