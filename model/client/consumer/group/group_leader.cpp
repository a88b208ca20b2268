#include "model/client/consumer/group/group_leader.h"

#include <algorithm>
#include <utility>

#include "model/group/assignors/consumer_protocol.h"
#include "model/planted_bug_list.h"

namespace assize::model::client {
namespace {

group::Subscriptions subscriptions_in(const wire::JoinGroupResponse& generation) {
    group::Subscriptions subscriptions;
    for (const auto& member : generation.members) {
        // A member with invalid metadata gets no partitions.
        const auto message = group::decode_subscription(member.metadata);
        subscriptions.emplace(member.member_id,
                              group::to_subscription(
                                  message.value_or(wire::ConsumerProtocolSubscription()),
                                  member.group_instance_id, generation.protocol_name.value_or("")));
    }
    return subscriptions;
}

/// Adds to each member's partitions those that it claims from an older generation than others.
void keep_old_claims(group::ClientAssignment& assignment,
                     const group::Subscriptions& subscriptions) {
    std::optional<std::int32_t> latest;
    for (const auto& [member, claims] : subscriptions) latest = std::max(latest, claims.generation);
    for (const auto& [member, claims] : subscriptions) {
        if (claims.generation == latest) continue;
        auto& assigned = assignment[member];
        for (const TopicPartition& partition : claims.owned_partitions) {
            const bool has_it = sim::contains(assigned, partition);
            if (!has_it) assigned.push_back(partition);
        }
    }
}

}  // namespace

GroupLeader::Assignments GroupLeader::assign(sim::Fiber& fiber,
                                             const wire::JoinGroupResponse& generation) {
    const group::Subscriptions subscriptions = subscriptions_in(generation);
    topics_.clear();
    for (const auto& [member, subscription] : subscriptions) {
        topics_.insert(subscription.topics.begin(), subscription.topics.end());
    }
    for (const std::string& topic : topics_) metadata_.add_topic(topic);
    metadata_.changed().wait_until(fiber, sim::Deadline::never(),
                                   [this] { return has_metadata(); });
    assigned_ = partition_counts();
    Assignments assignments;
    if (generation.skip_assignment) return assignments;
    const group::ClientAssignor* assignor =
        group::find_client_assignor(generation.protocol_name.value_or(""));
    // Only a damaged response names another protocol. The coordinator refuses that SyncGroup.
    if (!assignor) return assignments;
    group::ClientAssignment assignment = assignor->assign(*assigned_, subscriptions);
    if (bug_ == PlantedBug::kOwnedPartitionsWithoutGeneration) {
        keep_old_claims(assignment, subscriptions);
    }
    for (auto& [member, partitions] : assignment) {
        const auto message = group::to_assignment(std::move(partitions));
        assignments.push_back(
            {.member_id = member, .assignment = group::encode_assignment(message)});
    }
    return assignments;
}

bool GroupLeader::must_assign_again() {
    if (!assigned_ || compared_version_ == metadata_.version()) return false;
    if (has_metadata() && *assigned_ != partition_counts()) return true;
    compared_version_ = metadata_.version();
    return false;
}

bool GroupLeader::has_metadata() const {
    return std::ranges::all_of(topics_, [this](const std::string& topic) {
        return metadata_.topic_error(topic).has_value();
    });
}

group::PartitionCounts GroupLeader::partition_counts() const {
    group::PartitionCounts counts;
    for (const std::string& topic : topics_) {
        const auto* partitions = metadata_.topic(topic);
        if (partitions) counts.emplace(topic, static_cast<std::int32_t>(partitions->size()));
    }
    return counts;
}

}  // namespace assize::model::client
