#include "model/group/assignors/server_assignor.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "tests/model/group/assignors/random_groups.h"

namespace assize::model::group {
namespace {

/// Topic "t3" has the id 3.
Uuid id_of(const std::string& topic) {
    return Uuid(0, std::stoull(topic.substr(1)) + 1);
}

GroupSpec any_group() {
    const auto partitions = any_partitions();
    GroupSpec group;
    for (const auto& [id, subscription] : any_subscriptions(partitions)) {
        AssignedMember& member = group.members[id];
        member.instance_id = subscription.instance_id;
        for (const std::string& topic : subscription.topics) {
            const auto count = partitions.find(topic);
            if (count == partitions.end()) continue;
            member.topics.insert(id_of(topic));
            group.partitions[id_of(topic)] = count->second;
        }
    }
    return group;
}

std::size_t size_of(const TopicPartitions& partitions) {
    std::size_t size = 0;
    for (const auto& [topic, numbers] : partitions) size += numbers.size();
    return size;
}

/// Fails unless every partition has exactly one member, which subscribes to it.
void expect_complete(const GroupSpec& group, const TargetAssignment& target) {
    std::map<Uuid, std::set<std::int32_t>> assigned;
    RC_ASSERT(target.size() == group.members.size());
    for (const auto& [member, partitions] : target) {
        for (const auto& [topic, numbers] : partitions) {
            RC_ASSERT(group.members.at(member).topics.contains(topic));
            RC_ASSERT(!numbers.empty());
            for (const std::int32_t each : numbers) RC_ASSERT(assigned[topic].insert(each).second);
        }
    }
    for (const auto& [topic, count] : group.partitions) {
        RC_ASSERT(assigned[topic].size() == static_cast<std::size_t>(count));
    }
}

void assign_to(GroupSpec& group, const TargetAssignment& target) {
    for (auto& [id, member] : group.members) member.assigned = target.at(id);
}

RC_GTEST_PROP(ServerAssignor, assigns_each_partition_once_to_a_subscriber, ()) {
    auto group = any_group();
    for (const ServerAssignor& assignor : kServerAssignors) {
        expect_complete(group, assignor.assign(group));
    }
    // And after the group has changed.
    assign_to(group, assign_uniformly(group));
    if (group.members.size() > 1) group.members.erase(group.members.begin());
    for (auto& [topic, count] : group.partitions) count += static_cast<std::int32_t>(below(3));
    std::erase_if(group.partitions, [&](const auto& topic) {
        return std::ranges::none_of(group.members, [&](const auto& member) {
            return member.second.topics.contains(topic.first);
        });
    });
    for (const ServerAssignor& assignor : kServerAssignors) {
        expect_complete(group, assignor.assign(group));
    }
}

RC_GTEST_PROP(UniformAssignor, changes_nothing_without_a_reason, ()) {
    auto group = any_group();
    const auto target = assign_uniformly(group);
    assign_to(group, target);
    RC_ASSERT(assign_uniformly(group) == target);
}

RC_GTEST_PROP(UniformAssignor, gives_members_that_subscribe_alike_as_many, ()) {
    auto group = any_group();
    const auto topics = group.members.begin()->second.topics;
    for (auto& [id, member] : group.members) member.topics = topics;
    std::erase_if(group.partitions, [&](const auto& each) { return !topics.contains(each.first); });
    std::set<std::size_t> sizes;
    for (const auto& [member, partitions] : assign_uniformly(group)) {
        sizes.insert(size_of(partitions));
    }
    RC_ASSERT(*sizes.rbegin() - *sizes.begin() <= 1U);
}

TEST(RangeAssignor, gives_each_member_the_same_part_of_every_topic) {
    const Uuid left(0, 1);
    const Uuid right(0, 2);
    const AssignedMember member{.instance_id = {}, .topics = {left, right}, .assigned = {}};
    const GroupSpec group{.members = {{"alice", member}, {"bob", member}},
                          .partitions = {{left, 3}, {right, 3}}};
    const TargetAssignment expected{{"alice", {{left, {0, 1}}, {right, {0, 1}}}},
                                    {"bob", {{left, {2}}, {right, {2}}}}};
    EXPECT_EQ(assign_server_ranges(group), expected);
}

}  // namespace
}  // namespace assize::model::group
