#include <string_view>
#include <utility>

#include "model/group/modern/consumer_groups.h"

namespace assize::model::group {
namespace {

using DescribedGroup = wire::ConsumerGroupDescribeResponse::Group;
using DescribedMember = DescribedGroup::Member;

constexpr std::int8_t kClassicMember = 0;
constexpr std::int8_t kConsumerMember = 1;

/// Returns the partitions without those of deleted topics.
template <class Assignment>
Assignment described(const TopicPartitions& partitions, const metadata::TopicsImage& topics) {
    Assignment assignment;
    for (const auto& [id, numbers] : partitions) {
        const auto* topic = topics.find(id);
        if (!topic) continue;
        assignment.topic_partitions.push_back({.topic_id = id,
                                               .topic_name = topic->name,
                                               .partitions = {numbers.begin(), numbers.end()}});
    }
    return assignment;
}

DescribedMember described(const std::string& id, const ConsumerMember& member,
                          const metadata::TopicsImage& topics) {
    const auto& metadata = member.metadata;
    return {
        .member_id = id,
        .instance_id = metadata.instance_id,
        .rack_id = metadata.rack_id,
        .member_epoch = member.assignment.epoch,
        .client_id = metadata.client_id,
        .client_host = metadata.client_host,
        .subscribed_topic_names = metadata.subscribed_topic_names,
        .subscribed_topic_regex = metadata.subscribed_topic_regex,
        .assignment = described<DescribedMember::Assignment>(owned_by(member.assignment), topics),
        .target_assignment = described<DescribedMember::TargetAssignment>(member.target, topics),
        .member_type = metadata.classic_member_metadata ? kClassicMember : kConsumerMember};
}

}  // namespace

DescribedGroup ConsumerGroups::describe(const std::string& id) const {
    const ConsumerGroup* group = find(id);
    if (!group) {
        const auto error =
            id.empty() ? wire::ErrorCode::kInvalidGroupId : wire::ErrorCode::kGroupIdNotFound;
        return {.error_code = error, .group_id = id};
    }
    DescribedGroup result{.group_id = id,
                          .group_state = std::string(to_string(group->state())),
                          .group_epoch = group->epoch(),
                          .assignment_epoch = group->target_epoch(),
                          .assignor_name = std::string(group->assignor().name)};
    for (const auto& [member, state] : group->members()) {
        result.members.push_back(described(member, *state, topics_));
    }
    return result;
}

}  // namespace assize::model::group
