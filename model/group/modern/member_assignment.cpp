#include "model/group/modern/member_assignment.h"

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
    const auto found = epochs->second.find(partition);
    return found == epochs->second.end() ? nullptr : &found->second;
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

}  // namespace assize::model::group
