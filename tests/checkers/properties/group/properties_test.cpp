#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/offsets_topic.h"
#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::CommitOutcome;
using model::Phase;
using model::PositionReason;
using testing::HasSubstr;

/// __consumer_offsets has one partition, and the group is stable with both members.
class GroupPropertiesTest : public testing::Test, public GroupScript {
protected:
    GroupPropertiesTest() {
        tell("broker-1",
             model::PartitionChanged{.controller = 1,
                                     .epoch = 1,
                                     .offset = 1,
                                     .topic = "__consumer_offsets",
                                     .topic_id = "offsets-id",
                                     .partition = 0,
                                     .reason = "test",
                                     .leader = std::nullopt,
                                     .leader_epoch = 0,
                                     .partition_epoch = 0,
                                     .replicas = {1},
                                     .isr = {1},
                                     .isr_broker_epochs = {},
                                     .elr = {},
                                     .last_known_elr = {},
                                     .adding = {},
                                     .removing = {},
                                     .min_isr = 1,
                                     .leader_elected = false,
                                     .unclean = false,
                                     .recovering = false},
             {});
    }
    void enter(std::string_view from, std::string_view to, std::int32_t generation,
               std::string_view protocol = "classic", std::int32_t coordinator_epoch = 0) {
        tell("broker-1",
             model::GroupStateChanged{.group = "billing",
                                      .protocol = protocol,
                                      .coordinator_epoch = coordinator_epoch,
                                      .from = from,
                                      .to = to,
                                      .generation = generation,
                                      .members = 2,
                                      .reason = "test"},
             {});
    }
    void unload(std::int32_t coordinator_epoch) {
        tell("broker-1",
             model::CoordinatorUnloaded{.partition = "__consumer_offsets-0",
                                        .coordinator_epoch = coordinator_epoch},
             {{"group", trace().intern("billing"), 1, 2}});
    }
    void remove(std::string_view member) {
        tell("broker-1",
             model::GroupMemberRemoved{.group = "billing",
                                       .member = member,
                                       .generation = 1,
                                       .reason = model::MemberRemoval::kSessionExpired},
             {});
    }
    void own(std::string_view consumer, std::int32_t generation) {
        tell(consumer,
             model::PartitionAssigned{.group = "billing",
                                      .partition = "orders-0",
                                      .member = consumer,
                                      .generation = generation},
             {});
    }
    void begin(Phase phase) { tell("reader-1", model::PhaseBegan{.phase = phase}, {}); }
    void await(bool caught_up) {
        tell("reader-1", model::ConsumersAwaited{.caught_up = caught_up}, {});
    }
};

TEST(OffsetsTopicTest, hashes_texts_as_java_does) {
    EXPECT_EQ(hash_of_text(""), 0);
    EXPECT_EQ(hash_of_text("billing"), -109829509);
    EXPECT_EQ(hash_of_text("\xc3\xa4"), 228);  // One unit of UTF-16.
}

// --- group.single-owner

TEST_F(GroupPropertiesTest, a_partition_may_move_from_one_owner_to_the_next) {
    own("consumer-1", 1);
    give_back("consumer-1");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "held*");
}

TEST_F(GroupPropertiesTest, a_member_that_was_removed_may_still_believe_to_have_a_partition) {
    enter("", "Stable", 1, "consumer");
    own("consumer-1", 1);
    remove("consumer-1");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "held*");
    EXPECT_EQ(verdict(Property::kSingleOwner).exposure.at("zombies"), 1);
}

TEST_F(GroupPropertiesTest, a_member_that_a_replaced_coordinator_removes_is_still_an_owner) {
    enter("", "Stable", 1, "consumer");
    tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 1, "orders-0"}, {});
    own("consumer-1", 1);
    tell("broker-2", model::MemberAssigned{"billing", "consumer-1", 1, 1, "orders-0"}, {});
    remove("consumer-1");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

TEST_F(GroupPropertiesTest, a_removal_counts_when_its_replaced_coordinator_is_elected_again) {
    enter("", "Stable", 1, "consumer");
    tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 1, "orders-0"}, {});
    own("consumer-1", 1);
    tell("broker-2", model::MemberAssigned{"billing", "consumer-1", 1, 1, "orders-0"}, {});
    remove("consumer-1");
    tell("broker-1", model::MemberAssigned{"billing", "consumer-2", 2, 2, "orders-0"}, {});
    own("consumer-2", 2);
    EXPECT_EQ(verdict(Property::kSingleOwner).exposure.at("zombies"), 1);
}

TEST_F(GroupPropertiesTest, a_removal_that_the_successor_lacked_counts_again_after_a_return) {
    enter("", "Stable", 1, "consumer");
    tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 1, "orders-0"}, {});
    own("consumer-1", 1);
    remove("consumer-1");
    tell("broker-2", model::MemberAssigned{"billing", "consumer-1", 1, 1, "orders-0"}, {});
    tell("broker-2", model::GroupMemberAdded{"billing", "consumer-1", "", 1}, {});
    tell("broker-1", model::MemberAssigned{"billing", "consumer-2", 2, 2, "orders-0"}, {});
    own("consumer-2", 2);
    EXPECT_EQ(verdict(Property::kSingleOwner).exposure.at("zombies"), 1);
}

TEST_F(GroupPropertiesTest, a_static_member_that_has_left_may_still_believe_to_have_a_partition) {
    enter("", "Stable", 1, "consumer");
    own("consumer-1", 1);
    tell("broker-1",
         model::MemberAssigned{.group = "billing",
                               .member = "consumer-1",
                               .coordinator_epoch = 0,
                               .generation = -2,
                               .partitions = ""},
         {});
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated static-member-leaves-while-processing");
}

class WithdrawnPartitionTest : public GroupPropertiesTest {
protected:
    WithdrawnPartitionTest() {
        enter("", "Stable", 1, "consumer");
        store(1, "orders-0");
    }
    void store(std::int32_t generation, std::string_view partitions) {
        tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, generation, partitions},
             {});
    }
};

TEST_F(WithdrawnPartitionTest, may_still_be_taken_by_a_slow_member) {
    store(2, "");
    own("consumer-2", 2);
    own("consumer-1", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated* assignment-taken-late");
}

TEST_F(WithdrawnPartitionTest, has_to_be_revoked_first_if_the_member_had_taken_it) {
    own("consumer-1", 1);
    store(2, "");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

TEST_F(WithdrawnPartitionTest, counts_again_when_it_is_assigned_again) {
    store(2, "");
    store(3, "orders-0");
    own("consumer-2", 3);
    own("consumer-1", 3);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

TEST_F(WithdrawnPartitionTest, is_not_waited_for_after_a_downgrade_that_the_member_missed) {
    own("consumer-1", 1);
    enter("", "Stable", 2);
    enter("", "Stable", 3, "consumer");
    store(2, "");
    own("consumer-2", 3);
    EXPECT_EQ(status(Property::kSingleOwner), "violated* downgrade-stores-target-assignment");
}

TEST_F(WithdrawnPartitionTest, is_waited_for_after_a_downgrade_in_the_generation_of_the_member) {
    own("consumer-1", 1);
    enter("", "Stable", 1);
    enter("", "Stable", 2, "consumer");
    store(1, "");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

class LateHeartbeatTest : public WithdrawnPartitionTest {
protected:
    void receive_late_heartbeat() {
        for (const std::int32_t id : {8, 7}) {
            tell("broker-1",
                 model::MessageReceived{.api = "ConsumerGroupHeartbeat",
                                        .side = model::MessageSide::kRequest,
                                        .peer = sim::HostId(0),
                                        .correlation_id = id,
                                        .bytes = 50},
                 {});
        }
    }
};

TEST_F(LateHeartbeatTest, may_release_the_partitions_of_its_member) {
    own("consumer-1", 1);
    receive_late_heartbeat();
    store(2, "");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated* late-join-heartbeat");
}

TEST_F(LateHeartbeatTest, does_not_release_those_that_the_next_assignment_has) {
    own("consumer-1", 1);
    receive_late_heartbeat();
    store(2, "orders-0");
    store(3, "");
    own("consumer-2", 3);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

TEST_F(LateHeartbeatTest, does_not_release_those_that_the_member_takes_later) {
    receive_late_heartbeat();
    own("consumer-1", 1);
    store(2, "");
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

TEST_F(GroupPropertiesTest, two_current_members_must_not_have_one_partition) {
    enter("", "Stable", 1, "consumer");
    own("consumer-1", 1);
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
    EXPECT_EQ(verdict(Property::kSingleOwner).summary,
              "consumer-1 and consumer-2 both owned orders-0 in group billing");
}

TEST_F(GroupPropertiesTest, two_members_of_one_classic_generation_must_not_have_one_partition) {
    enter("", "Stable", 2);
    own("consumer-1", 2);
    own("consumer-2", 2);
    EXPECT_EQ(status(Property::kSingleOwner), "violated*");
}

// --- group.commit-monotonic

TEST_F(GroupPropertiesTest, offsets_that_go_up_are_as_guaranteed) {
    take("consumer-1", 0);
    commit("consumer-1", 3);
    commit("consumer-1", 5);
    EXPECT_EQ(status(Property::kCommitMonotonic), "held*");
}

TEST_F(GroupPropertiesTest, an_offset_may_go_back_with_the_position_of_the_consumer) {
    take("consumer-1", 0);
    commit("consumer-1", 5);
    move_to("consumer-1", 1, PositionReason::kSeek);
    commit("consumer-1", 2);
    EXPECT_EQ(status(Property::kCommitMonotonic), "held*");
    EXPECT_EQ(verdict(Property::kCommitMonotonic).exposure.at("set_back_by_right"), 1);
}

TEST_F(GroupPropertiesTest, an_offset_that_goes_back_without_a_reason_breaks_the_guarantee) {
    take("consumer-1", 0);
    commit("consumer-1", 5);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
    EXPECT_EQ(verdict(Property::kCommitMonotonic).summary,
              "the committed offset of group billing for orders-0 went back from 5 to 3");
}

TEST_F(GroupPropertiesTest, a_change_of_the_position_before_both_commits_is_no_reason) {
    take("consumer-1", 0);
    move_to("consumer-1", 1, PositionReason::kSeek);
    commit("consumer-1", 5);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
}

TEST_F(GroupPropertiesTest, two_owners_must_not_set_an_offset_back_unless_an_assignment_was_lost) {
    take("consumer-1", 0);
    take("consumer-2", 0);
    commit("consumer-1", 5);
    commit("consumer-2", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
}

TEST_F(GroupPropertiesTest, a_delayed_commit_of_the_same_member_is_accepted) {
    take("consumer-1", 0);
    const std::int64_t late = begin_commit("consumer-1", 3);
    commit("consumer-1", 5);
    write_offset(3, 1);
    end_commit("consumer-1", late, 3, CommitOutcome::kOk);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated late-offset-commit");
    EXPECT_THAT(verdict(Property::kCommitMonotonic).reason, HasSubstr("one commit was delayed"));
}

TEST_F(GroupPropertiesTest, a_commit_of_an_old_generation_must_be_rejected) {
    enter("", "Empty", 1);
    enter("Empty", "PreparingRebalance", 1);
    enter("PreparingRebalance", "CompletingRebalance", 2);
    enter("CompletingRebalance", "Stable", 2);
    write_offset(3, 1);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
    EXPECT_THAT(verdict(Property::kCommitMonotonic).summary,
                HasSubstr("only_current_members_commit"));
}

// --- group.protocol

TEST_F(GroupPropertiesTest, a_group_must_not_become_stable_without_a_rebalance) {
    enter("", "Empty", 1);
    enter("Empty", "Stable", 2);
    EXPECT_EQ(status(Property::kGroupProtocol), "violated*");
    EXPECT_THAT(verdict(Property::kGroupProtocol).summary, HasSubstr("valid_group_states"));
}

// --- group.offsets-survive

TEST_F(GroupPropertiesTest, the_last_commit_is_returned) {
    take("consumer-1", 0);
    commit("consumer-1", 3);
    commit("consumer-1", 5);
    fetch_offset(5);
    EXPECT_EQ(status(Property::kOffsetsSurvive), "held*");
}

/// Offset 5 is asked for twice and written twice, with a late commit of offset 3 in between.
class RepeatedCommitTest : public GroupPropertiesTest {
protected:
    std::string survival_after_responses(std::int64_t responses) {
        take("consumer-1", 0);
        begin_commit("consumer-1", 3);
        const std::int64_t first = begin_commit("consumer-1", 5);
        begin_commit("consumer-1", 5);
        for (const std::int64_t offset : {5, 3, 5}) write_offset(offset, 1);
        for (std::int64_t i = 0; i < responses; ++i)
            end_commit("consumer-1", first + i, 5, CommitOutcome::kOk);
        fetch_offset(3, {.require_stable = true});
        return status(Property::kOffsetsSurvive);
    }
};

TEST_F(RepeatedCommitTest, the_first_answer_does_not_guarantee_the_second_record) {
    EXPECT_EQ(survival_after_responses(1), "held*");
}

TEST_F(RepeatedCommitTest, the_second_answer_guarantees_the_second_record) {
    EXPECT_EQ(survival_after_responses(2), "violated*");
}

TEST_F(GroupPropertiesTest, an_offset_that_expired_is_not_returned) {
    take("consumer-1", 0);
    commit("consumer-1", 5);
    remove_offset(model::OffsetRemoval::kExpired);
    fetch_offset(std::nullopt);
    EXPECT_EQ(status(Property::kOffsetsSurvive), "held*");
}

TEST_F(GroupPropertiesTest, a_new_coordinator_may_lag_behind_for_a_moment) {
    take("consumer-1", 0);
    commit("consumer-1", 3);
    commit("consumer-1", 5);
    offsets_high_watermark("broker-2", 1);
    fetch_offset(3, {.epoch = 1, .coordinator = "broker-2"});
    EXPECT_EQ(status(Property::kOffsetsSurvive), "violated* offset-fetch-below-high-watermark");
    EXPECT_THAT(verdict(Property::kOffsetsSurvive).reason, HasSubstr("without requireStable"));
    EXPECT_EQ(verdict(Property::kOffsetsSurvive).observed, "broker-2 returned offset 3");
}

TEST_F(GroupPropertiesTest, a_coordinator_must_know_the_offsets_below_its_high_watermark) {
    take("consumer-1", 0);
    commit("consumer-1", 3);
    commit("consumer-1", 5);
    offsets_high_watermark("broker-2", 2);
    fetch_offset(3, {.epoch = 1, .coordinator = "broker-2"});
    EXPECT_EQ(status(Property::kOffsetsSurvive), "violated*");
}

TEST_F(GroupPropertiesTest, a_stable_answer_must_not_be_older_either) {
    take("consumer-1", 0);
    commit("consumer-1", 5);
    fetch_offset(std::nullopt, {.epoch = 1, .coordinator = "broker-2", .require_stable = true});
    EXPECT_EQ(status(Property::kOffsetsSurvive), "violated*");
}

class CommitOfNewCoordinator : public GroupPropertiesTest {
protected:
    /// Broker 2 commits an offset in epoch 1, and broker 1 does not return it.
    std::string survival_after_response_in(std::int32_t epoch) {
        take("consumer-1", 0);
        const std::int64_t number = begin_commit("consumer-1", 5);
        write_offset(5, 1, 1, "broker-2");
        end_commit("consumer-1", number, 5, CommitOutcome::kOk);
        fetch_offset(std::nullopt, {.epoch = epoch, .require_stable = true});
        return status(Property::kOffsetsSurvive);
    }
};

TEST_F(CommitOfNewCoordinator, is_unknown_to_a_replaced_one) {
    EXPECT_EQ(survival_after_response_in(0), "violated replaced-coordinator-answers");
}

TEST_F(CommitOfNewCoordinator, must_be_known_to_the_next_one) {
    EXPECT_EQ(survival_after_response_in(2), "violated*");
}

// --- liveness.group-stabilises, liveness.consumers-catch-up

TEST_F(GroupPropertiesTest, a_group_that_is_stable_and_complete_after_the_faults_has_recovered) {
    begin(Phase::kHealing);
    enter("", "Stable", 1);
    take("consumer-1", 0);
    await(true);
    EXPECT_EQ(status(Property::kGroupStabilises), "held*");
}

TEST_F(GroupPropertiesTest, a_partition_that_nobody_reads_after_the_faults_breaks_the_guarantee) {
    enter("", "Stable", 1);
    take("consumer-1", 0);
    die("consumer-1");
    begin(Phase::kHealing);
    await(false);
    EXPECT_EQ(status(Property::kGroupStabilises), "violated*");
    EXPECT_THAT(verdict(Property::kGroupStabilises).observed,
                HasSubstr("no consumer reads orders-0"));
}

TEST_F(GroupPropertiesTest, a_group_without_a_running_coordinator_is_not_stable) {
    enter("", "Stable", 1);
    take("consumer-1", 0);
    die("broker-1");
    begin(Phase::kHealing);
    await(false);
    EXPECT_EQ(status(Property::kGroupStabilises), "violated*");
    EXPECT_EQ(verdict(Property::kGroupStabilises).observed, "no coordinator has the group");
}

TEST_F(GroupPropertiesTest, a_coordinator_that_resumes_late_does_not_take_the_group_away) {
    enter("", "Stable", 1);
    take("consumer-1", 0);
    enter("", "Stable", 1, "classic", 1);
    enter("Stable", "PreparingRebalance", 1);
    unload(0);
    begin(Phase::kHealing);
    await(true);
    EXPECT_EQ(status(Property::kGroupStabilises), "held*");
}

class ReplacedCoordinatorTest : public GroupPropertiesTest {
protected:
    /// Broker 2 coordinates in epoch 1 and dies. Broker 1 does not notice.
    ReplacedCoordinatorTest() {
        enter("", "Stable", 1);
        take("consumer-1", 0);
        tell("broker-2",
             model::GroupStateChanged{"billing", "classic", 1, "", "Empty", 2, 0, "test"}, {});
        die("broker-2");
    }
    std::string status_after_election_in(std::string_view partition) {
        tell("broker-1",
             model::BecameLeader{.broker = model::BrokerId(1),
                                 .topic_id = "elected-id",
                                 .leader_epoch = model::LeaderEpoch(2),
                                 .partition_epoch = model::PartitionEpoch(2),
                                 .start_offset = model::Offset(0),
                                 .replicas = {model::BrokerId(1)},
                                 .isr = {model::BrokerId(1)},
                                 .min_isr = 1},
             {{"records", trace().intern(partition), 0, 0}});
        begin(Phase::kHealing);
        await(true);
        return status(Property::kGroupStabilises);
    }
};

TEST_F(ReplacedCoordinatorTest, has_the_group_again_if_it_is_elected_again) {
    EXPECT_EQ(status_after_election_in("__consumer_offsets-0"), "held*");
}

TEST_F(ReplacedCoordinatorTest, does_not_regain_the_group_if_it_leads_another_partition) {
    EXPECT_EQ(status_after_election_in("__consumer_offsets-1"), "violated*");
}

TEST_F(GroupPropertiesTest, a_partition_that_an_operator_did_not_get_needs_no_reader) {
    RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing);
    setup.topics[0].partitions = 2;
    GroupScript script(std::move(setup));
    script.create_partition(0);
    script.tell("broker-1",
                model::GroupStateChanged{.group = "billing",
                                         .protocol = "classic",
                                         .coordinator_epoch = 0,
                                         .from = "",
                                         .to = "Stable",
                                         .generation = 1,
                                         .members = 2,
                                         .reason = "test"},
                {});
    script.take("consumer-1", 0);
    script.tell("reader-1", model::PhaseBegan{.phase = Phase::kHealing}, {});
    script.tell("reader-1", model::ConsumersAwaited{.caught_up = true}, {});
    EXPECT_EQ(script.status(Property::kGroupStabilises), "held*");
}

TEST_F(GroupPropertiesTest, a_new_partition_is_read_after_the_next_refresh_of_metadata) {
    enter("", "Stable", 1);
    take("consumer-1", 0);
    create_partition(1);
    begin(Phase::kHealing);
    await(true);
    EXPECT_EQ(status(Property::kGroupStabilises), "held*");
}

TEST_F(GroupPropertiesTest, a_group_catches_up_whichever_member_processes) {
    write(4);
    take("consumer-1", 0);
    work("consumer-1", 0, 2);
    commit("consumer-1", 2);
    give_back("consumer-1");
    take("consumer-2", 2);
    work("consumer-2", 2, 4);
    begin(Phase::kHealing);
    final_read(0, 4, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    await(true);
    EXPECT_EQ(status(Property::kConsumersCatchUp), "held*");
}

TEST_F(GroupPropertiesTest, a_group_that_does_not_process_the_last_records_has_not_caught_up) {
    write(4);
    take("consumer-1", 0);
    work("consumer-1", 0, 2);
    begin(Phase::kHealing);
    final_read(0, 4, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    await(false);
    EXPECT_EQ(status(Property::kConsumersCatchUp), "violated*");
    EXPECT_EQ(verdict(Property::kConsumersCatchUp).observed,
              "2 records from 2 on are not; consumer-1 reads the partition");
}

TEST_F(GroupPropertiesTest, a_group_that_gave_a_partition_up_without_a_position_has_not_caught_up) {
    write(2);
    own("consumer-1", 1);
    give_back("consumer-1");
    begin(Phase::kHealing);
    final_read(0, 2, {{0, 0}, {1, 1}});
    await(false);
    EXPECT_EQ(status(Property::kConsumersCatchUp), "violated*");
    EXPECT_EQ(verdict(Property::kConsumersCatchUp).observed,
              "2 records from 0 on are not; no consumer reads the partition");
}

}  // namespace
}  // namespace assize::checkers
