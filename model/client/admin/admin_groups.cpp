
#include "model/client/admin/admin.h"
#include "model/client/admin/admin_requests.h"
#include "model/client/coordinator.h"
#include "model/client/offset_fetch.h"
#include "model/client/versions.h"
#include "model/group/assignors/consumer_protocol.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/offset_commit.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

using GroupInResponse = wire::ConsumerGroupDescribeResponse::Group;
using ClassicGroupInResponse = wire::DescribeGroupsResponse::Group;

DescribedMember described(const GroupInResponse::Member& reported) {
    DescribedMember member{.member_id = reported.member_id,
                           .instance_id = reported.instance_id,
                           .client_id = reported.client_id,
                           .assignment = {},
                           .epoch = reported.member_epoch};
    for (const auto& topic : reported.assignment.topic_partitions) {
        for (const std::int32_t partition : topic.partitions) {
            member.assignment.push_back({topic.topic_name, partition});
        }
    }
    return member;
}

DescribedMember described(const ClassicGroupInResponse::Member& reported) {
    const auto assignment = group::decode_assignment(reported.member_assignment);
    return {.member_id = reported.member_id,
            .instance_id = reported.group_instance_id,
            .client_id = reported.client_id,
            .assignment =
                assignment ? group::partitions_of(*assignment) : std::vector<TopicPartition>(),
            .epoch = std::nullopt};
}

DescribedGroup described(const GroupInResponse& reported, BrokerId coordinator) {
    DescribedGroup group{.group = reported.group_id,
                         .type = "consumer",
                         .state = reported.group_state,
                         .assignor = reported.assignor_name,
                         .coordinator = coordinator,
                         .epoch = reported.group_epoch,
                         .members = {}};
    for (const auto& member : reported.members) group.members.push_back(described(member));
    return group;
}

DescribedGroup described(const ClassicGroupInResponse& reported, BrokerId coordinator) {
    DescribedGroup group{.group = reported.group_id,
                         .type = "classic",
                         .state = reported.group_state,
                         .assignor = reported.protocol_data,
                         .coordinator = coordinator,
                         .epoch = std::nullopt,
                         .members = {}};
    for (const auto& member : reported.members) group.members.push_back(described(member));
    return group;
}

}  // namespace

// Requests for one type of group do not find groups of the other.
AdminResult<DescribedGroup> Admin::describe_group(sim::Fiber& fiber, std::string_view group) {
    const auto attempt = [&](Coordinator& coordinator) -> AdminResult<DescribedGroup> {
        const wire::ConsumerGroupDescribeRequest modern{.group_ids = {std::string(group)}};
        const auto response =
            TRY(ask_broker(fiber, coordinator, modern, versions::kConsumerGroupDescribe));
        const auto reported = first_item(response.groups);
        if (reported) return described(*reported, coordinator.broker());
        if (reported.error().code != wire::ErrorCode::kGroupIdNotFound &&
            reported.error().code != wire::ErrorCode::kUnsupportedVersion) {
            return sim::Failure(reported.error());
        }

        const wire::DescribeGroupsRequest classic{.groups = {std::string(group)}};
        const auto other = TRY(ask_broker(fiber, coordinator, classic, versions::kDescribeGroups));
        const auto classic_group = TRY(first_item(other.groups));
        // Before version 6, a group that does not exist is described as dead.
        if (classic_group.group_state == "Dead" && config_.release == config::Release::k3_9) {
            return admin_failure(wire::ErrorCode::kGroupIdNotFound);
        }
        return described(classic_group, coordinator.broker());
    };
    return ask_coordinator(fiber, CoordinatorType::kGroup, group, attempt);
}

AdminResult<Offsets> Admin::group_offsets(sim::Fiber& fiber, std::string_view group,
                                          StableOffsets require_stable) {
    const auto attempt = [&](Coordinator& coordinator) -> AdminResult<Offsets> {
        const auto committed = fetch_offsets(
            fiber, coordinator, {.partitions = std::nullopt, .require_stable = require_stable});
        if (!committed) return admin_failure(committed.error());
        Offsets offsets;
        for (const auto& [partition, offset] : *committed) {
            if (offset) offsets.emplace(partition, *offset);
        }
        return offsets;
    };
    return ask_coordinator(fiber, CoordinatorType::kGroup, group, attempt);
}

AdminResult<void> Admin::alter_group_offset(sim::Fiber& fiber, std::string_view group,
                                            const TopicPartition& partition, Offset offset) {
    constexpr std::int16_t kLastVersionWithNames = 9;
    wire::OffsetCommitRequest request{.group_id = std::string(group)};
    request.topics.push_back(
        {.name = partition.topic, .partitions = {{partition.partition, offset.value()}}});
    const auto attempt = [&](Coordinator& coordinator) -> AdminResult<void> {
        const auto response = TRY(ask_broker(fiber, coordinator, request, kLastVersionWithNames));
        return admin_verdict(first_error(response));
    };
    return ask_coordinator(fiber, CoordinatorType::kGroup, group, attempt);
}

}  // namespace assize::model::client
