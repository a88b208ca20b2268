#include "model/client/consumer/group/modern_member.h"

#include <gtest/gtest.h>

namespace assize::model::client {
namespace {

using wire::ErrorCode;
using Partitions = ModernMember::Partitions;

const Uuid kOrdersId(1, 1);
const ModernMember::Topics kTopics{.names = {"orders"}};

ModernMember new_member() {
    ModernMember member({.group_id = "readers",
                         .member_id = "alice",
                         .server_assignor = "uniform",
                         .rebalance_timeout_ms = 300'000});
    member.join();
    return member;
}

ModernMember::Response respond(std::int32_t epoch,
                               std::optional<std::vector<std::int32_t>> partitions = std::nullopt) {
    ModernMember::Response response{.member_id = "alice", .member_epoch = epoch};
    if (!partitions) return response;
    response.assignment = ModernMember::Response::Assignment();
    if (!partitions->empty()) {
        response.assignment->topic_partitions.push_back(
            {.topic_id = kOrdersId, .partitions = *partitions});
    }
    return response;
}

/// Returns a member that owns these partitions, which the coordinator knows.
ModernMember member_with(const std::vector<std::int32_t>& partitions) {
    ModernMember member = new_member();
    member.heartbeat(kTopics);
    member.on_response(respond(2, partitions));
    member.on_reconciliation_begun();
    member.on_reconciled(member.target());
    member.heartbeat(kTopics);
    member.on_response(respond(2));
    EXPECT_EQ(member.state(), ModernState::kStable);
    return member;
}

TEST(ModernMember, says_everything_when_it_joins_and_then_only_what_has_changed) {
    ModernMember member = new_member();
    const auto first = member.heartbeat(kTopics);
    EXPECT_EQ(first.member_epoch, 0);
    EXPECT_EQ(first.rebalance_timeout_ms, 300'000);
    EXPECT_EQ(first.subscribed_topic_names, std::vector<std::string>{"orders"});
    EXPECT_EQ(first.server_assignor, "uniform");
    EXPECT_EQ(first.topic_partitions, std::vector<ModernMember::Request::TopicPartition>());

    member.on_response(respond(2, {{}}));
    EXPECT_EQ(member.state(), ModernState::kStable);
    const auto second = member.heartbeat(kTopics);
    EXPECT_EQ(second.member_epoch, 2);
    EXPECT_EQ(second.rebalance_timeout_ms, -1);
    EXPECT_EQ(second.subscribed_topic_names, std::nullopt);
    EXPECT_EQ(second.topic_partitions, std::nullopt);

    EXPECT_EQ(member.heartbeat({.regex = "o.*"}).subscribed_topic_regex, "o.*");
    EXPECT_EQ(member.heartbeat(kTopics).subscribed_topic_regex, "");
}

TEST(ModernMember, acknowledges_an_assignment_once_it_is_in_effect) {
    ModernMember member = new_member();
    member.heartbeat(kTopics);
    member.on_response(respond(2, {{0, 1}}));
    EXPECT_EQ(member.state(), ModernState::kReconciling);
    EXPECT_EQ(member.heartbeat(kTopics).topic_partitions, std::nullopt);

    member.on_reconciliation_begun();
    member.on_reconciled(member.target());
    EXPECT_TRUE(member.needs_early_heartbeat());
    EXPECT_EQ(member.heartbeat(kTopics).topic_partitions->front().partitions,
              (std::vector<std::int32_t>{0, 1}));
    EXPECT_EQ(member.state(), ModernState::kStable);
}

TEST(ModernMember, goes_on_to_a_newer_target_after_the_present_one) {
    ModernMember member = member_with({0, 1});
    member.on_response(respond(2, {{0}}));
    member.on_reconciliation_begun();
    const Partitions first = member.target();
    member.on_response(respond(3, {{0, 1}}));  // It gets the partition back that it gives up.
    EXPECT_EQ(member.state(), ModernState::kReconciling);
    member.on_reconciled(first);
    EXPECT_EQ(member.heartbeat(kTopics).topic_partitions->front().partitions,
              std::vector<std::int32_t>{0});
    EXPECT_EQ(member.state(), ModernState::kReconciling);
}

TEST(ModernMember, acknowledges_a_target_that_has_changed_back_before_it_was_reconciled) {
    ModernMember member = member_with({0});
    member.on_response(respond(3, {{0, 1}}));
    member.on_response(respond(3, {{0}}));
    ASSERT_EQ(member.state(), ModernState::kReconciling);
    member.on_reconciliation_begun();
    member.on_reconciled(member.target());
    EXPECT_TRUE(member.heartbeat(kTopics).topic_partitions);
    EXPECT_EQ(member.state(), ModernState::kStable);
}

TEST(ModernMember, has_lost_its_partitions_when_it_is_fenced) {
    for (const ErrorCode error : {ErrorCode::kFencedMemberEpoch, ErrorCode::kUnknownMemberId}) {
        ModernMember member = member_with({0});
        member.on_error(error);
        EXPECT_EQ(member.state(), ModernState::kRemoved);
        EXPECT_EQ(member.identity().generation, std::nullopt);
        EXPECT_FALSE(member.sends_heartbeats());
        member.join();
        EXPECT_EQ(member.heartbeat(kTopics).member_epoch, 0);
    }
}

TEST(ModernMember, repeats_everything_after_an_error) {
    ModernMember member = member_with({0});
    EXPECT_FALSE(member.on_error(ErrorCode::kCoordinatorLoadInProgress));
    EXPECT_TRUE(member.on_error(ErrorCode::kNotCoordinator));
    const auto heartbeat = member.heartbeat(kTopics);
    EXPECT_EQ(heartbeat.member_epoch, 2);
    EXPECT_TRUE(heartbeat.subscribed_topic_names);
    EXPECT_EQ(heartbeat.topic_partitions->size(), 1u);
}

TEST(ModernMember, is_rejected_for_good_by_errors_that_do_not_pass) {
    ModernMember member = new_member();
    member.on_error(ErrorCode::kUnreleasedInstanceId);
    EXPECT_EQ(member.state(), ModernState::kFailed);
}

TEST(ModernMember, leaves_for_good_unless_it_is_static) {
    EXPECT_EQ(new_member().leave_request().member_epoch, -1);
    ModernMember member({.group_id = "readers", .member_id = "alice", .instance_id = "a"});
    EXPECT_EQ(member.leave_request().member_epoch, -2);
}

}  // namespace
}  // namespace assize::model::client
