#include "model/group/modern/group_changes.h"

#include <bit>

#include "sim/running_hash.h"

namespace assize::model::group {
namespace {

using Assignment = wire::ConsumerGroupCurrentMemberAssignmentValue;
using Metadata = wire::ConsumerGroupMemberMetadataValue;
using Target = wire::ConsumerGroupTargetAssignmentMemberValue;
using Expression = wire::ConsumerGroupRegularExpressionValue;

GroupSpec to_spec(const ConsumerGroup& group, const metadata::TopicsImage& topics) {
    GroupSpec spec;
    for (const auto& [id, member] : group.members()) {
        AssignedMember& assigned = spec.members[id];
        assigned.instance_id = member->metadata.instance_id;
        assigned.topics = group.subscribed_ids(*member, topics);
        assigned.assigned = member->target;
        for (const Uuid& topic : assigned.topics) {
            const auto count = static_cast<std::int32_t>(topics.find(topic)->partitions.size());
            spec.partitions.emplace(topic, count);
        }
    }
    return spec;
}

}  // namespace

void write_assignment(GroupDraft& draft, const std::string& member,
                      const MemberAssignment& assignment) {
    draft.write(
        wire::ConsumerGroupCurrentMemberAssignmentKey{.group_id = draft.id(), .member_id = member},
        to_value(assignment));
}

void write_target(GroupDraft& draft, const std::string& member, const TopicPartitions& target) {
    Target value;
    for (const auto& [topic, partitions] : target) {
        value.topic_partitions.push_back(
            {.topic_id = topic, .partitions = {partitions.begin(), partitions.end()}});
    }
    draft.write(
        wire::ConsumerGroupTargetAssignmentMemberKey{.group_id = draft.id(), .member_id = member},
        value);
}

std::int64_t hash_of_topics(const ConsumerGroup& group, const metadata::TopicsImage& topics) {
    sim::RunningHash hash;
    bool is_empty = true;
    for (const std::string& name : group.subscribed_topics()) {
        const auto* topic = topics.find(name);
        if (!topic) continue;
        is_empty = false;
        hash.add(name);
        hash.add(topic->id.most_significant());
        hash.add(topic->id.least_significant());
        hash.add(topic->partitions.size());
    }
    return is_empty ? 0 : std::bit_cast<std::int64_t>(hash.value());
}

void write_first_epoch(GroupDraft& draft) {
    draft.write(wire::ConsumerGroupMetadataKey{.group_id = draft.id()},
                wire::ConsumerGroupMetadataValue{.epoch = draft.group().epoch()});
}

void bump_epoch(GroupDraft& draft, const metadata::TopicsImage& topics) {
    draft.write(
        wire::ConsumerGroupMetadataKey{.group_id = draft.id()},
        wire::ConsumerGroupMetadataValue{.epoch = draft.group().epoch() + 1,
                                         .metadata_hash = hash_of_topics(draft.group(), topics)});
}

void update_target(GroupDraft& draft, const metadata::TopicsImage& topics, std::int64_t now_ms) {
    const auto target = draft.group().assignor().assign(to_spec(draft.group(), topics));
    for (const auto& [member, partitions] : target) {
        if (partitions != draft.group().find(member)->target) {
            write_target(draft, member, partitions);
        }
    }
    draft.write(wire::ConsumerGroupTargetAssignmentMetadataKey{.group_id = draft.id()},
                wire::ConsumerGroupTargetAssignmentMetadataValue{
                    .assignment_epoch = draft.group().epoch(), .assignment_timestamp = now_ms});
}

void erase_unused_expressions(GroupDraft& draft) {
    const auto subscribers = draft.group().expression_subscribers();
    const auto resolved = draft.group().resolved_expressions();
    for (const auto& [expression, topics] : resolved) {
        if (subscribers.contains(expression)) continue;
        draft.erase<Expression>(wire::ConsumerGroupRegularExpressionKey{
            .group_id = draft.id(), .regular_expression = expression});
    }
}

void erase_member(GroupDraft& draft, const std::string& member) {
    draft.erase<Assignment>(
        wire::ConsumerGroupCurrentMemberAssignmentKey{.group_id = draft.id(), .member_id = member});
    draft.erase<Target>(
        wire::ConsumerGroupTargetAssignmentMemberKey{.group_id = draft.id(), .member_id = member});
    draft.erase<Metadata>(
        wire::ConsumerGroupMemberMetadataKey{.group_id = draft.id(), .member_id = member});
}

void reassign_erased(GroupDraft& draft, const metadata::TopicsImage& topics) {
    erase_unused_expressions(draft);
    bump_epoch(draft, topics);
    if (!draft.group().members().empty()) return;
    // An empty group needs no assignment, so the next member does not have to wait for one.
    draft.write(wire::ConsumerGroupTargetAssignmentMetadataKey{.group_id = draft.id()},
                wire::ConsumerGroupTargetAssignmentMetadataValue{.assignment_epoch =
                                                                     draft.group().epoch()});
}

void replace_member(GroupDraft& draft, const std::string& old_id, const std::string& new_id) {
    ConsumerMember member = *draft.group().find(old_id);
    erase_member(draft, old_id);
    draft.write(wire::ConsumerGroupMemberMetadataKey{.group_id = draft.id(), .member_id = new_id},
                member.metadata);
    write_target(draft, new_id, member.target);
    member.assignment.epoch = kJoinEpoch;
    member.assignment.previous_epoch = kJoinEpoch;
    write_assignment(draft, new_id, member.assignment);
}

void erase_group(GroupDraft& draft) {
    while (!draft.group().members().empty()) {
        erase_member(draft, std::string(draft.group().members().begin()->first));
    }
    erase_unused_expressions(draft);
    draft.erase<wire::ConsumerGroupTargetAssignmentMetadataValue>(
        wire::ConsumerGroupTargetAssignmentMetadataKey{.group_id = draft.id()});
    draft.erase<wire::ConsumerGroupMetadataValue>(
        wire::ConsumerGroupMetadataKey{.group_id = draft.id()});
}

}  // namespace assize::model::group
