#include "model/group/assignors/client_assignor.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "tests/model/group/assignors/random_groups.h"

namespace assize::model::group {
namespace {

bool is_subscribed(const MemberSubscription& subscription, const std::string& topic) {
    return std::ranges::count(subscription.topics, topic) > 0;
}

std::set<TopicPartition> subscribed_partitions_of(const PartitionCounts& partitions,
                                                  const Subscriptions& subscriptions) {
    std::set<TopicPartition> result;
    for (const auto& [topic, count] : partitions) {
        const bool wanted = std::ranges::any_of(
            subscriptions, [&](const auto& member) { return is_subscribed(member.second, topic); });
        for (std::int32_t i = 0; wanted && i < count; ++i) result.insert({topic, i});
    }
    return result;
}

/// Fails if a partition has two members, or one that does not subscribe. Returns all partitions.
std::set<TopicPartition> checked_partitions(const Subscriptions& subscriptions,
                                            const ClientAssignment& assignment) {
    std::set<TopicPartition> assigned;
    RC_ASSERT(assignment.size() == subscriptions.size());
    for (const auto& [member, partitions] : assignment) {
        for (const TopicPartition& partition : partitions) {
            RC_ASSERT(is_subscribed(subscriptions.at(member), partition.topic));
            RC_ASSERT(assigned.insert(partition).second);
        }
    }
    return assigned;
}

/// Returns the members as they join the next rebalance.
Subscriptions with_owned(Subscriptions members, const ClientAssignment& assignment,
                         std::int32_t generation) {
    for (auto& [member, subscription] : members) {
        subscription.owned_partitions = assignment.at(member);
        subscription.generation = generation;
    }
    return members;
}

/// Fails if moving one partition to another subscriber would improve the balance of the two
/// members.
void expect_balanced(const Subscriptions& subscriptions, const ClientAssignment& assignment) {
    for (const auto& [member, partitions] : assignment) {
        for (const auto& [other, others] : assignment) {
            if (partitions.size() <= others.size() + 1) continue;
            for (const TopicPartition& partition : partitions) {
                RC_ASSERT(!is_subscribed(subscriptions.at(other), partition.topic));
            }
        }
    }
}

RC_GTEST_PROP(ClientAssignor, assigns_each_subscribed_partition_once_to_a_subscriber, ()) {
    const auto partitions = any_partitions();
    const auto subscriptions = any_subscriptions(partitions);
    for (const auto* name : {"range", "roundrobin", "sticky", "cooperative-sticky"}) {
        const auto assignment = find_client_assignor(name)->assign(partitions, subscriptions);
        RC_ASSERT(checked_partitions(subscriptions, assignment) ==
                  subscribed_partitions_of(partitions, subscriptions));
    }
}

RC_GTEST_PROP(StickyAssignor, is_balanced_and_changes_nothing_without_a_reason, ()) {
    const auto partitions = any_partitions();
    const auto members = any_subscriptions(partitions);
    const auto first = assign_sticky(partitions, members);
    expect_balanced(members, first);
    RC_ASSERT(assign_sticky(partitions, with_owned(members, first, 1)) == first);
}

RC_GTEST_PROP(StickyAssignor, takes_nothing_from_the_others_when_a_member_leaves, ()) {
    const auto partitions = any_partitions();
    auto members = any_subscriptions(partitions);
    RC_PRE(members.size() > 1);
    for (auto& [id, member] : members) member.topics = members.begin()->second.topics;
    const auto before = assign_sticky(partitions, members);
    members.erase(members.begin());
    const auto after = assign_sticky(partitions, with_owned(members, before, 1));
    expect_balanced(members, after);
    for (const auto& [member, assigned] : after) {
        RC_ASSERT(std::ranges::includes(assigned, before.at(member)));
    }
}

RC_GTEST_PROP(CooperativeStickyAssignor, moves_a_partition_only_after_it_was_given_up, ()) {
    const auto partitions = any_partitions();
    auto members = any_subscriptions(partitions);
    ClientAssignment owned = assign_cooperative_sticky(partitions, members);
    members["new"] = members.begin()->second;
    members["new"].instance_id.reset();
    owned["new"];
    for (std::int32_t generation = 1; generation <= 2; ++generation) {
        const auto next =
            assign_cooperative_sticky(partitions, with_owned(members, owned, generation));
        checked_partitions(members, next);
        for (const auto& [member, assigned] : next) {
            for (const auto& [other, others] : owned) {
                if (other == member) continue;
                for (const auto& each : assigned) RC_ASSERT(std::ranges::count(others, each) == 0);
            }
        }
        owned = next;
    }
    expect_balanced(members, owned);
    RC_ASSERT(checked_partitions(members, owned) == subscribed_partitions_of(partitions, members));
}

const PartitionCounts kOrders{{"orders", 2}};

MemberSubscription owner_of(std::vector<std::int32_t> partitions, std::int32_t generation) {
    MemberSubscription member{
        .topics = {"orders"}, .instance_id = {}, .owned_partitions = {}, .generation = generation};
    for (const std::int32_t each : partitions) member.owned_partitions.push_back({"orders", each});
    return member;
}

TEST(StickyAssignor, believes_the_claim_of_the_latest_generation) {
    const Subscriptions members{{"a", owner_of({0, 1}, 3)}, {"b", owner_of({0}, 4)}};
    const ClientAssignment expected{{"a", {{"orders", 1}}}, {"b", {{"orders", 0}}}};
    EXPECT_EQ(assign_sticky(kOrders, members), expected);
}

TEST(CooperativeStickyAssignor, assigns_to_nobody_what_two_members_claim_in_one_generation) {
    const Subscriptions members{{"a", owner_of({0}, 4)}, {"b", owner_of({0, 1}, 4)}};
    const ClientAssignment expected{{"a", {}}, {"b", {{"orders", 1}}}};
    EXPECT_EQ(assign_cooperative_sticky(kOrders, members), expected);
}

TEST(RangeAssignor, serves_static_members_first_by_their_instance_id) {
    Subscriptions members{{"a", owner_of({}, 0)}, {"b", owner_of({}, 0)}, {"c", owner_of({}, 0)}};
    members["b"].instance_id = "i2";
    members["c"].instance_id = "i1";
    const ClientAssignment expected{{"a", {}}, {"b", {{"orders", 1}}}, {"c", {{"orders", 0}}}};
    EXPECT_EQ(assign_ranges(kOrders, members), expected);
}

TEST(ClientAssignor, is_null_for_an_unknown_name) {
    EXPECT_EQ(find_client_assignor("uniform"), nullptr);
}

}  // namespace
}  // namespace assize::model::group
