#include "model/group/modern/reconciliation.h"

#include <algorithm>
#include <utility>

namespace assize::model::group {
namespace {

/// Returns true if the member may still own a revoked partition. Without a list, it may own any.
bool may_own_any(const std::optional<TopicPartitions>& owned, const PartitionEpochs& revoked) {
    if (!owned) return true;
    return std::ranges::any_of(*owned, [&](const auto& topic) {
        return std::ranges::any_of(topic.second, [&](std::int32_t partition) {
            return contains(revoked, topic.first, partition);
        });
    });
}

/// The partitions of a member, divided by the target assignment.
struct AssignmentSplit {
    PartitionEpochs kept;
    PartitionEpochs revoked;
    TopicPartitions added;
    bool some_unreleased = false;  // Another member still owns other target partitions.
};

AssignmentSplit divide(const MemberAssignment& member, const Reconciliation& next) {
    AssignmentSplit division;
    const auto wants = [&](const Uuid& topic, std::int32_t partition) {
        const auto partitions = next.target.find(topic);
        return partitions != next.target.end() && partitions->second.contains(partition) &&
               next.subscribed_topics.contains(topic);
    };
    for (const auto& [topic, epochs] : member.assigned) {
        for (const auto& [partition, epoch] : epochs) {
            auto& part = wants(topic, partition) ? division.kept : division.revoked;
            part[topic][partition] = epoch;
        }
    }
    for (const auto& [topic, partitions] : next.target) {
        if (!next.subscribed_topics.contains(topic)) continue;
        for (const std::int32_t partition : partitions) {
            if (contains(member.assigned, topic, partition)) continue;
            if (next.is_free(topic, partition)) {
                division.added[topic].insert(partition);
            } else {
                division.some_unreleased = true;
            }
        }
    }
    return division;
}

/// A member keeps its epoch while it must revoke partitions, even if it has just revoked others.
MemberAssignment take_step(const MemberAssignment& member, const Reconciliation& next) {
    AssignmentSplit division = divide(member, next);
    if (!division.revoked.empty() && may_own_any(next.owned, division.revoked)) {
        return {.epoch = member.epoch,
                .previous_epoch = member.epoch,
                .state = MemberState::kUnrevokedPartitions,
                .assigned = std::move(division.kept),
                .pending_revocation = std::move(division.revoked)};
    }
    for (const auto& [topic, partitions] : division.added) {
        for (const std::int32_t partition : partitions) {
            division.kept[topic][partition] = next.target_epoch;
        }
    }
    return {.epoch = next.target_epoch,
            .previous_epoch = member.epoch,
            .state = division.some_unreleased ? MemberState::kUnreleasedPartitions
                                              : MemberState::kStable,
            .assigned = std::move(division.kept)};
}

/// Revokes the partitions of topics that the member does not subscribe to any more, without a new
/// target assignment.
MemberAssignment drop_unsubscribed(const MemberAssignment& member, const Reconciliation& next) {
    MemberAssignment result = member;
    for (const auto& [topic, epochs] : member.assigned) {
        if (next.subscribed_topics.contains(topic)) continue;
        result.assigned.erase(topic);
        result.pending_revocation[topic].insert(epochs.begin(), epochs.end());
    }
    if (result.assigned == member.assigned) return member;
    if (may_own_any(next.owned, result.pending_revocation)) {
        result.state = MemberState::kUnrevokedPartitions;
    } else {
        result.pending_revocation = member.pending_revocation;
    }
    return result;
}

}  // namespace

MemberAssignment reconcile(const MemberAssignment& member, const Reconciliation& next) {
    const bool must_revoke = member.state == MemberState::kUnrevokedPartitions &&
                             may_own_any(next.owned, member.pending_revocation);
    if (member.is_reconciled_to(next.target_epoch) || must_revoke) {
        return next.subscription_changed ? drop_unsubscribed(member, next) : member;
    }
    return take_step(member, next);
}

}  // namespace assize::model::group
