#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/group/assignors/consumer_protocol.h"
#include "tests/model/group/modern/group_world.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;

constexpr const char* kReaders = "readers";

wire::Bytes subscription(std::vector<TopicPartition> owned = {}) {
    return encode_subscription(
        {.topics = {"orders"}, .owned_partitions = to_owned_partitions(std::move(owned))});
}
wire::Bytes assignment(std::vector<TopicPartition> partitions) {
    return encode_assignment(to_assignment(std::move(partitions)));
}

wire::JoinGroupRequest classic_join(const std::string& member, const wire::Bytes& metadata) {
    return {.group_id = kReaders,
            .session_timeout_ms = 60'000,
            .member_id = member,
            .protocol_type = "consumer",
            .protocols = {{.name = "range", .metadata = metadata}}};
}
wire::SyncGroupRequest classic_sync(const std::string& member, std::int32_t generation) {
    return {.group_id = kReaders,
            .generation_id = generation,
            .member_id = member,
            .protocol_type = "consumer",
            .protocol_name = "range"};
}
wire::HeartbeatRequest classic_heartbeat(const std::string& member, std::int32_t generation) {
    return {.group_id = kReaders, .generation_id = generation, .member_id = member};
}
wire::ConsumerGroupHeartbeatRequest modern_join(const std::string& member) {
    return {.group_id = kReaders,
            .member_id = member,
            .rebalance_timeout_ms = 60'000,
            .subscribed_topic_names = {{"orders"}},
            .topic_partitions = {{}}};
}
wire::ConsumerGroupHeartbeatRequest modern(const std::string& member, std::int32_t epoch) {
    return {.group_id = kReaders, .member_id = member, .member_epoch = epoch};
}
std::size_t partitions_in(const wire::ConsumerGroupHeartbeatResponse& response) {
    if (!response.assignment || response.assignment->topic_partitions.empty()) return 0;
    return response.assignment->topic_partitions[0].partitions.size();
}

/// Returns a simulation without an assignment interval, with a topic of two partitions.
GroupWorld world_with_orders() {
    GroupWorld world({.assignment_interval = sim::Duration::zero()});
    world.create_topic("orders", 2);
    return world;
}

/// Returns the classic group with leader alice, who owns its partitions.
wire::GroupMetadataValue group_of_alice() {
    return {.protocol_type = "consumer",
            .generation = 1,
            .protocol = "range",
            .leader = "alice",
            .members = {{.member_id = "alice",
                         .rebalance_timeout = 60'000,
                         .session_timeout = 60'000,
                         .subscription = subscription(),
                         .assignment = assignment({{"orders", 0}, {"orders", 1}})}}};
}

// The answers of Kafka 4.4 in these cases.
TEST(Migration, a_classic_group_is_upgraded_when_a_member_of_the_new_protocol_joins) {
    GroupWorld world = world_with_orders();
    world.classic() = group_of_alice();
    const auto joined = world.heartbeat(modern_join("bob"));
    EXPECT_EQ(joined.member_epoch, 2);
    EXPECT_EQ(partitions_in(joined), 0U);
    EXPECT_FALSE(world.classic());
    EXPECT_EQ(world.groups().describe(kReaders).members[0].member_type, 0);

    // The classic member has to rejoin, and sends the partitions that it still owns.
    EXPECT_EQ(world.heartbeat(classic_heartbeat("alice", 1)), ErrorCode::kRebalanceInProgress);
    const auto rejoined = world.join(classic_join("alice", subscription({{"orders", 0}})));
    EXPECT_EQ(rejoined.generation_id, 2);
    EXPECT_EQ(rejoined.leader, "");
    EXPECT_EQ(world.sync(classic_sync("alice", 1)).error_code, ErrorCode::kIllegalGeneration);
    EXPECT_EQ(world.sync(classic_sync("alice", 2)).assignment, assignment({{"orders", 0}}));
    EXPECT_EQ(world.heartbeat(classic_heartbeat("alice", 2)), ErrorCode::kNone);
    EXPECT_EQ(partitions_in(world.heartbeat(modern("bob", 2))), 1U);

    const auto left = world.leave({.group_id = kReaders, .members = {{.member_id = "alice"}}});
    EXPECT_EQ(left.members[0].error_code, ErrorCode::kNone);
    EXPECT_EQ(partitions_in(world.heartbeat(modern("bob", 2))), 2U);
}

TEST(Migration, a_classic_member_need_not_rejoin_before_the_next_target_assignment) {
    GroupWorld world({.assignment_interval = sim::Duration::seconds(15)});
    world.create_topic("orders", 2);
    world.heartbeat(modern_join("bob"));
    const auto epoch = world.join(classic_join("alice", subscription())).generation_id;
    ASSERT_LT(epoch, world.groups().find(kReaders)->epoch());

    EXPECT_EQ(world.sync(classic_sync("alice", epoch)).error_code, ErrorCode::kNone);
    EXPECT_EQ(world.heartbeat(classic_heartbeat("alice", epoch)), ErrorCode::kNone);
}

TEST(Migration, a_group_is_downgraded_when_its_last_member_of_the_new_protocol_leaves) {
    GroupWorld world = world_with_orders();
    world.heartbeat(modern_join("bob"));
    const auto rejected = world.join(classic_join("", subscription()));
    EXPECT_EQ(rejected.error_code, ErrorCode::kMemberIdRequired);
    EXPECT_EQ(world.join(classic_join("alice", subscription())).generation_id, 3);
    EXPECT_EQ(world.sync(classic_sync("alice", 3)).assignment, assignment({}));

    EXPECT_EQ(world.heartbeat(modern("bob", kLeaveEpoch)).error_code, ErrorCode::kNone);
    EXPECT_EQ(world.groups().find(kReaders), nullptr);
    ASSERT_TRUE(world.classic());
    EXPECT_EQ(world.classic()->generation, 3);
    EXPECT_EQ(world.classic()->leader, std::nullopt);
    ASSERT_EQ(world.classic()->members.size(), 1U);
    EXPECT_EQ(world.classic()->members[0].subscription, subscription());
    EXPECT_EQ(world.classic()->members[0].assignment, assignment({{"orders", 1}}));
}

TEST(Migration, a_group_rejects_classic_members_that_are_no_consumers) {
    GroupWorld world = world_with_orders();
    world.heartbeat(modern_join("alice"));
    const auto inconsistent = ErrorCode::kInconsistentGroupProtocol;
    auto request = classic_join("", subscription());
    request.protocol_type = "connect";
    EXPECT_EQ(world.join(request, 3).error_code, inconsistent);
    EXPECT_EQ(world.join(classic_join("", wire::Bytes::copy_of("?")), 3).error_code, inconsistent);
    request = classic_join("", subscription());
    request.protocols.clear();
    EXPECT_EQ(world.join(request, 3).error_code, inconsistent);
    EXPECT_EQ(world.heartbeat(classic_heartbeat("alice", 2)), ErrorCode::kUnknownMemberId);
    EXPECT_EQ(world.sync(classic_sync("alice", 2)).error_code, ErrorCode::kUnknownMemberId);
}

TEST(Migration, a_group_of_other_clients_is_not_upgraded) {
    GroupWorld world = world_with_orders();
    world.classic() = group_of_alice();
    world.classic()->protocol_type = "connect";
    EXPECT_EQ(world.heartbeat(modern_join("bob")).error_code, ErrorCode::kGroupIdNotFound);
}

}  // namespace
}  // namespace assize::model::group
