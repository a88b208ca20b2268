#include <gtest/gtest.h>

#include <string>

#include "tests/model/group/modern/group_world.h"

namespace assize::model::group {
namespace {

using wire::ErrorCode;
using Request = wire::ConsumerGroupHeartbeatRequest;

Request good_join() {
    Request request{.group_id = "readers", .member_id = "alice"};
    request.rebalance_timeout_ms = 60'000;
    request.subscribed_topic_names = {"orders"};
    request.topic_partitions.emplace();
    return request;
}

ErrorCode error_of(const Request& request) {
    GroupWorld world;
    world.create_topic("orders", 1);
    const ErrorCode error = world.heartbeat(request).error_code;
    EXPECT_EQ(world.groups().groups().empty(), error != ErrorCode::kNone);
    return error;
}

/// Returns a valid join with one change.
template <class Change>
ErrorCode error_with(Change change) {
    Request request = good_join();
    change(request);
    return error_of(request);
}

// As Kafka 4.4 answers.
TEST(ConsumerGroupHeartbeat, is_rejected_if_any_field_is_invalid) {
    EXPECT_EQ(error_of(good_join()), ErrorCode::kNone);
    const auto invalid = ErrorCode::kInvalidRequest;
    EXPECT_EQ(error_with([](Request& join) { join.group_id = ""; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.group_id = "  "; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.member_id = ""; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.rebalance_timeout_ms = -1; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.topic_partitions.reset(); }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.topic_partitions->emplace_back(); }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.subscribed_topic_names.reset(); }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.rack_id = " "; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.instance_id = ""; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.member_epoch = -2; }), invalid);
    EXPECT_EQ(error_with([](Request& join) { join.member_epoch = -3; }), invalid);
}

TEST(ConsumerGroupHeartbeat, is_rejected_with_an_unknown_assignor) {
    const auto unsupported = ErrorCode::kUnsupportedAssignor;
    EXPECT_EQ(error_with([](Request& join) { join.server_assignor = "missing"; }), unsupported);
    EXPECT_EQ(error_with([](Request& join) { join.server_assignor = ""; }), unsupported);
}

TEST(ConsumerGroupHeartbeat, joins_in_the_first_epoch_without_topics) {
    GroupWorld world;
    Request request = good_join();
    request.subscribed_topic_names->clear();
    EXPECT_EQ(world.heartbeat(request).member_epoch, 1);
    request.subscribed_topic_names = {"missing"};
    EXPECT_EQ(world.heartbeat(request).member_epoch, 2);
}

TEST(ConsumerGroupDescribe, leaves_out_what_a_member_did_not_say) {
    GroupWorld world;
    world.heartbeat(good_join());
    const auto group = world.groups().describe("readers");
    ASSERT_EQ(group.members.size(), 1U);
    EXPECT_EQ(group.members[0].instance_id, std::nullopt);
    EXPECT_EQ(group.members[0].rack_id, std::nullopt);
    EXPECT_EQ(group.members[0].subscribed_topic_regex, "");
    EXPECT_EQ(group.members[0].client_id, "witness");
    EXPECT_EQ(group.members[0].member_type, 1);
}

TEST(ConsumerGroups, forget_a_group_that_is_erased) {
    GroupWorld world;
    world.create_topic("orders", 3);
    world.heartbeat(good_join());
    world.erase("readers");
    EXPECT_TRUE(world.groups().groups().empty());
    EXPECT_TRUE(world.loaded().groups().empty());
    EXPECT_EQ(world.heartbeat(good_join()).member_epoch, 2);
}

}  // namespace
}  // namespace assize::model::group
