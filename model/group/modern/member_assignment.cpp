#include "model/group/modern/member_assignment.h"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace assize::model::group {

namespace {

using AssignmentValue = wire::ConsumerGroupCurrentMemberAssignmentValue;

/// `Topic` is one of the two equal structs of the record.
template <class Topic>
PartitionEpochs epochs_of(const std::vector<Topic>& topics, std::int32_t member_epoch) {
    PartitionEpochs result;
    for (const Topic& topic : topics) {
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            // Records of older versions have no epochs.
            const bool has_epoch = topic.assignment_epochs && i < topic.assignment_epochs->size();
            result[topic.topic_id][topic.partitions[i]] =
                has_epoch ? (*topic.assignment_epochs)[i] : member_epoch;
        }
    }
    return result;
}

template <class Topic>
std::vector<Topic> to_topics(const PartitionEpochs& partitions) {
    std::vector<Topic> topics;
    for (const auto& [id, epochs] : partitions) {
        Topic topic{.topic_id = id, .partitions = {}, .assignment_epochs = {}};
        topic.assignment_epochs.emplace();
        for (const auto& [partition, epoch] : epochs) {
            topic.partitions.push_back(partition);
            topic.assignment_epochs->push_back(epoch);
        }
        topics.push_back(std::move(topic));
    }
    return topics;
}

const std::int32_t* find_epoch(const PartitionEpochs& partitions, const Uuid& topic,
                               std::int32_t partition) {
    const auto epochs = partitions.find(topic);
    if (epochs == partitions.end()) return nullptr;
    return sim::lookup(epochs->second, partition);
}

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

bool MemberAssignment::owns(const Uuid& topic, std::int32_t partition) const {
    return epoch_of(topic, partition).has_value();
}

std::optional<std::int32_t> MemberAssignment::epoch_of(const Uuid& topic,
                                                       std::int32_t partition) const {
    const std::int32_t* found = find_epoch(assigned, topic, partition);
    if (!found) found = find_epoch(pending_revocation, topic, partition);
    return found ? std::optional(*found) : std::nullopt;
}

MemberAssignment to_member_assignment(const AssignmentValue& value) {
    return {
        .epoch = value.member_epoch,
        .previous_epoch = value.previous_member_epoch,
        .state = static_cast<MemberState>(value.state),
        .assigned = epochs_of(value.assigned_partitions, value.member_epoch),
        .pending_revocation = epochs_of(value.partitions_pending_revocation, value.member_epoch)};
}

AssignmentValue to_value(const MemberAssignment& assignment) {
    return {
        .member_epoch = assignment.epoch,
        .previous_member_epoch = assignment.previous_epoch,
        .state = static_cast<std::int8_t>(assignment.state),
        .assigned_partitions = to_topics<AssignmentValue::AssignedPartition>(assignment.assigned),
        .partitions_pending_revocation =
            to_topics<AssignmentValue::PartitionsPendingRevocation>(assignment.pending_revocation)};
}

TopicPartitions without_epochs(const PartitionEpochs& partitions) {
    TopicPartitions result;
    for (const auto& [topic, epochs] : partitions) {
        for (const auto& [partition, epoch] : epochs) result[topic].insert(partition);
    }
    return result;
}

TopicPartitions owned_by(const MemberAssignment& assignment) {
    TopicPartitions owned = without_epochs(assignment.assigned);
    for (auto& [topic, partitions] : without_epochs(assignment.pending_revocation)) {
        owned[topic].insert(partitions.begin(), partitions.end());
    }
    return owned;
}

bool contains(const PartitionEpochs& partitions, const Uuid& topic, std::int32_t partition) {
    return find_epoch(partitions, topic, partition) != nullptr;
}

MemberAssignment reconcile(const MemberAssignment& member, const Reconciliation& next) {
    const bool must_revoke = member.state == MemberState::kUnrevokedPartitions &&
                             may_own_any(next.owned, member.pending_revocation);
    if (member.is_reconciled_to(next.target_epoch) || must_revoke) {
        return next.subscription_changed ? drop_unsubscribed(member, next) : member;
    }
    return take_step(member, next);
}

}  // namespace assize::model::group
