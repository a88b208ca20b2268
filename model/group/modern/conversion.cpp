#include "model/group/modern/conversion.h"

#include <algorithm>
#include <utility>

#include "model/group/assignors/consumer_protocol.h"
#include "model/wire/messages/group_metadata_key.h"

namespace assize::model::group {
namespace {

using ClassicGroupValue = wire::GroupMetadataValue;
using MemberMetadata = wire::ConsumerGroupMemberMetadataValue;

MemberMetadata classic_metadata_of(const ClassicGroupValue& group,
                                   const ClassicGroupValue::Member& member,
                                   const wire::ConsumerProtocolSubscription& subscription) {
    MemberMetadata::ClassicMemberMetadata classic{.session_timeout_ms = member.session_timeout};
    classic.supported_protocols.push_back(
        {.name = group.protocol.value_or(""), .metadata = member.subscription});
    MemberMetadata metadata{.instance_id = member.group_instance_id,
                            .rack_id = subscription.rack_id,
                            .client_id = member.client_id,
                            .client_host = member.client_host,
                            .subscribed_topic_names = subscription.topics,
                            .subscribed_topic_regex = "",
                            .rebalance_timeout_ms = member.rebalance_timeout,
                            .server_assignor = std::nullopt,
                            .classic_member_metadata = std::move(classic)};
    std::ranges::sort(metadata.subscribed_topic_names);
    return metadata;
}

MemberAssignment assigned_in(std::int32_t generation, const TopicPartitions& partitions) {
    MemberAssignment assignment{.epoch = generation, .previous_epoch = generation};
    for (const auto& [topic, numbers] : partitions) {
        for (const std::int32_t partition : numbers) {
            assignment.assigned[topic][partition] = generation;
        }
    }
    return assignment;
}

/// Returns the first protocol of the first member that all members support.
std::string common_protocol(const ConsumerGroup& group) {
    const auto supports = [](const ConsumerMember& member, const std::string& name) {
        const auto& protocols = member.metadata.classic_member_metadata->supported_protocols;
        return std::ranges::any_of(protocols, [&](const auto& each) { return each.name == name; });
    };
    const auto& first = group.members().begin()->second->metadata.classic_member_metadata;
    for (const auto& protocol : first->supported_protocols) {
        const bool is_common = std::ranges::all_of(group.members(), [&](const auto& member) {
            return supports(*member.second, protocol.name);
        });
        if (is_common) return protocol.name;
    }
    return first->supported_protocols.front().name;
}

}  // namespace

std::optional<GroupDraft> from_classic(const std::string& id, const ClassicGroupValue& group,
                                       const metadata::TopicsImage& topics) {
    if (group.protocol_type != "consumer") return std::nullopt;
    GroupDraft draft{metadata::Shared(ConsumerGroup(id))};
    draft.write_beside(coordinator::tombstone(wire::GroupMetadataKey{.group = id}));
    draft.write(wire::ConsumerGroupMetadataKey{.group_id = id},
                wire::ConsumerGroupMetadataValue{.epoch = group.generation});
    draft.write(
        wire::ConsumerGroupTargetAssignmentMetadataKey{.group_id = id},
        wire::ConsumerGroupTargetAssignmentMetadataValue{.assignment_epoch = group.generation});
    for (const auto& member : group.members) {
        const auto subscription = decode_subscription(member.subscription);
        if (!subscription) return std::nullopt;
        // A member without any assignment so far has no bytes.
        const auto assignment = member.assignment.empty() ? wire::ConsumerProtocolAssignment()
                                                          : decode_assignment(member.assignment);
        // The user data of a custom assignor would be lost.
        if (!assignment || (assignment->user_data && !assignment->user_data->empty()))
            return std::nullopt;
        const auto partitions = with_topic_ids(partitions_of(*assignment), topics);
        draft.write(
            wire::ConsumerGroupMemberMetadataKey{.group_id = id, .member_id = member.member_id},
            classic_metadata_of(group, member, *subscription));
        write_target(draft, member.member_id, partitions);
        write_assignment(draft, member.member_id, assigned_in(group.generation, partitions));
    }
    return draft;
}

bool has_only_classic_members(const ConsumerGroup& group) {
    return !group.members().empty() && std::ranges::all_of(group.members(), [](const auto& each) {
        return each.second->metadata.classic_member_metadata.has_value();
    });
}

void become_classic(GroupDraft& draft, const metadata::TopicsImage& topics, std::int64_t now_ms) {
    const std::string protocol = common_protocol(draft.group());
    ClassicGroupValue value{.protocol_type = "consumer",
                            .generation = draft.group().epoch(),
                            .protocol = protocol,
                            .leader = std::nullopt,
                            .current_state_timestamp = now_ms};
    for (const auto& [id, member] : draft.group().members()) {
        const auto& metadata = member->metadata;
        const auto& classic = *metadata.classic_member_metadata;
        const auto* chosen = sim::find_by(classic.supported_protocols, protocol,
                                          [](const auto& each) { return each.name; });
        value.members.push_back({.member_id = id,
                                 .group_instance_id = metadata.instance_id,
                                 .client_id = metadata.client_id,
                                 .client_host = metadata.client_host,
                                 .rebalance_timeout = metadata.rebalance_timeout_ms,
                                 .session_timeout = classic.session_timeout_ms,
                                 .subscription = chosen ? chosen->metadata : wire::Bytes(),
                                 .assignment = encode_assignment(
                                     to_assignment(with_topic_names(member->target, topics)))});
    }
    const std::string id = draft.id();
    erase_group(draft);
    draft.write_beside(coordinator::make_record(wire::GroupMetadataKey{.group = id}, value));
}

TopicPartitions with_topic_ids(const std::vector<TopicPartition>& partitions,
                               const metadata::TopicsImage& topics) {
    TopicPartitions result;
    for (const TopicPartition& each : partitions) {
        if (const auto* topic = topics.find(each.topic)) result[topic->id].insert(each.partition);
    }
    return result;
}

std::vector<TopicPartition> with_topic_names(const TopicPartitions& partitions,
                                             const metadata::TopicsImage& topics) {
    std::vector<TopicPartition> result;
    for (const auto& [id, numbers] : partitions) {
        const auto* topic = topics.find(id);
        if (!topic) continue;
        for (const std::int32_t partition : numbers) result.push_back({topic->name, partition});
    }
    return result;
}

}  // namespace assize::model::group
