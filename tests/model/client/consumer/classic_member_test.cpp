#include "model/client/consumer/group/classic_member.h"

#include <gtest/gtest.h>

namespace assize::model::client {
namespace {

using wire::ErrorCode;

const MemberIdentity kAlice{.member_id = "alice", .generation = 3};

/// Returns a member with an assignment.
ClassicMemberMachine stable_member() {
    ClassicMemberMachine member;
    member.on_prepared();
    member.on_join_sent();
    EXPECT_TRUE(member.on_joined(kAlice));
    EXPECT_TRUE(member.on_synced());
    member.on_assigned();
    return member;
}

TEST(ClassicMemberMachine, joins_with_the_id_that_the_coordinator_gives_it) {
    ClassicMemberMachine member;
    EXPECT_TRUE(member.must_join());
    member.on_join_sent();
    EXPECT_EQ(member.on_join_error(ErrorCode::kMemberIdRequired, {}, "alice"),
              NextAttempt::kAtOnce);
    EXPECT_EQ(member.identity(), MemberIdentity{.member_id = "alice"});
    EXPECT_TRUE(member.must_join());
}

TEST(ClassicMemberMachine, has_to_join_again_when_the_group_rebalances) {
    ClassicMemberMachine member = stable_member();
    EXPECT_FALSE(member.must_join());
    EXPECT_TRUE(member.on_heartbeat(ErrorCode::kRebalanceInProgress, kAlice));
    EXPECT_TRUE(member.must_join());
    EXPECT_TRUE(member.must_prepare());
    EXPECT_EQ(member.state(), JoinState::kStable);  // It can commit until it joins.
    EXPECT_EQ(member.identity(), kAlice);
}

TEST(ClassicMemberMachine, keeps_its_id_when_only_its_generation_is_over) {
    ClassicMemberMachine member = stable_member();
    EXPECT_TRUE(member.on_heartbeat(ErrorCode::kIllegalGeneration, kAlice));
    EXPECT_EQ(member.identity(), MemberIdentity{.member_id = "alice"});

    member = stable_member();
    EXPECT_TRUE(member.on_heartbeat(ErrorCode::kUnknownMemberId, kAlice));
    EXPECT_EQ(member.identity(), MemberIdentity());
    EXPECT_EQ(member.state(), JoinState::kUnjoined);
}

TEST(ClassicMemberMachine, ignores_errors_about_an_older_generation) {
    ClassicMemberMachine member = stable_member();
    const MemberIdentity older{.member_id = "alice", .generation = 2};
    EXPECT_TRUE(member.on_heartbeat(ErrorCode::kIllegalGeneration, older));
    EXPECT_EQ(member.identity(), kAlice);
    EXPECT_FALSE(member.must_join());
}

TEST(ClassicMemberMachine, fails_a_late_commit_for_good_only_if_it_does_not_join_already) {
    ClassicMemberMachine member = stable_member();
    EXPECT_EQ(member.on_commit_error(ErrorCode::kRebalanceInProgress, kAlice),
              ErrorCode::kRebalanceInProgress);
    EXPECT_TRUE(member.must_join());

    member.on_join_sent();
    const MemberIdentity older{.member_id = "alice", .generation = 2};
    EXPECT_EQ(member.on_commit_error(ErrorCode::kIllegalGeneration, older),
              ErrorCode::kRebalanceInProgress);
    EXPECT_EQ(member.identity(), kAlice);

    member = stable_member();
    EXPECT_EQ(member.on_commit_error(ErrorCode::kUnknownMemberId, kAlice),
              ErrorCode::kUnknownMemberId);
    EXPECT_EQ(member.identity(), MemberIdentity());
}

TEST(ClassicMemberMachine,
     tries_again_at_once_after_a_rebalance_and_later_when_the_coordinator_is_away) {
    ClassicMemberMachine member;
    member.on_join_sent();
    const auto next_after = [&](ErrorCode error) { return member.on_join_error(error, {}, ""); };
    EXPECT_EQ(next_after(ErrorCode::kUnknownMemberId), NextAttempt::kAtOnce);
    EXPECT_EQ(next_after(ErrorCode::kNotCoordinator), NextAttempt::kAfterBackoff);
    EXPECT_EQ(next_after(ErrorCode::kCoordinatorLoadInProgress), NextAttempt::kAfterBackoff);
    EXPECT_EQ(next_after(ErrorCode::kNetworkException), NextAttempt::kAfterBackoff);
    EXPECT_EQ(next_after(ErrorCode::kInconsistentGroupProtocol), NextAttempt::kWhenPolled);
    EXPECT_EQ(next_after(ErrorCode::kGroupMaxSizeReached), NextAttempt::kWhenPolled);
}

TEST(ClassicMemberMachine, does_not_go_on_with_a_join_after_it_has_left) {
    ClassicMemberMachine member;
    member.on_join_sent();
    member.on_left("the consumer is closed");
    EXPECT_FALSE(member.on_joined(kAlice));

    member.on_join_sent();
    EXPECT_TRUE(member.on_joined(kAlice));
    member.on_left("poll() was not called in time");
    EXPECT_FALSE(member.on_synced());
    EXPECT_TRUE(member.must_join());
}

}  // namespace
}  // namespace assize::model::client
