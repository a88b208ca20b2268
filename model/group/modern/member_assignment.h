#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "model/group/assignors/server_assignor.h"
#include "model/types.h"
#include "model/wire/messages/consumer_group_current_member_assignment_value.h"

namespace assize::model::group {

/// Partitions by topic id, each with the member epoch in which it was assigned. Topics without
/// partitions are omitted.
using PartitionEpochs = std::map<Uuid, std::map<std::int32_t, std::int32_t>>;

/// The progress of a member towards its target assignment. The numbers are those of the record.
enum class MemberState : std::int8_t {
    kStable = 0,                // Has its target assignment.
    kUnrevokedPartitions = 1,   // Must revoke partitions first and confirm that in a heartbeat.
    kUnreleasedPartitions = 2,  // Waits for partitions that another member has to revoke.
};

/// Special values of the member epoch in a heartbeat.
inline constexpr std::int32_t kJoinEpoch = 0;
inline constexpr std::int32_t kLeaveEpoch = -1;
/// A static member leaves temporarily: its partitions stay assigned.
inline constexpr std::int32_t kLeaveStaticEpoch = -2;

/// The current partitions of a member, and its epoch.
/// Invariant: no partition is both assigned and pending revocation.
/// Source: Kafka 4.4, ConsumerGroupMember; KIP-848, KIP-1251.
struct MemberAssignment {
    std::int32_t epoch = kJoinEpoch;
    std::int32_t previous_epoch = -1;
    MemberState state = MemberState::kStable;
    PartitionEpochs assigned = {};
    PartitionEpochs pending_revocation = {};  // Owned until the member confirms the revocation.

    bool operator==(const MemberAssignment&) const = default;

    /// Returns true if the member has its target assignment of that epoch.
    bool is_reconciled_to(std::int32_t target_epoch) const {
        return state == MemberState::kStable && epoch == target_epoch;
    }
    /// Returns true if the member may still read the partition.
    bool owns(const Uuid& topic, std::int32_t partition) const;
    /// Returns the epoch in which a partition that it owns was assigned.
    std::optional<std::int32_t> epoch_of(const Uuid& topic, std::int32_t partition) const;
};

MemberAssignment to_member_assignment(const wire::ConsumerGroupCurrentMemberAssignmentValue& value);
wire::ConsumerGroupCurrentMemberAssignmentValue to_value(const MemberAssignment& assignment);

TopicPartitions without_epochs(const PartitionEpochs& partitions);
/// Returns the assigned partitions and the partitions that the member has yet to revoke.
TopicPartitions owned_by(const MemberAssignment& assignment);
bool contains(const PartitionEpochs& partitions, const Uuid& topic, std::int32_t partition);

/// Input for the next step of a member towards its target assignment.
struct Reconciliation {
    std::int32_t target_epoch;
    const TopicPartitions& target;
    /// The topics that the member subscribes to. The target assignment can be older.
    std::set<Uuid> subscribed_topics;
    bool subscription_changed;  // In this heartbeat.
    /// The partitions that the member reports as owned. None if not reported.
    std::optional<TopicPartitions> owned;
    /// Returns true if no other member owns the partition.
    std::function<bool(const Uuid& topic, std::int32_t partition)> is_free;
};

/// Moves a member one step closer to its target assignment. First it revokes partitions, and stays
/// in its epoch until a heartbeat confirms that; then it moves to the epoch of the target
/// assignment and gets the free partitions; the others follow when they are free.
/// Returns an equal assignment if no step is possible.
/// Source: Kafka 4.4, CurrentAssignmentBuilder.
MemberAssignment reconcile(const MemberAssignment& member, const Reconciliation& next);

}  // namespace assize::model::group
