#include "checkers/invariants/replication/eligible_replicas.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/invariants/invariant_table.h"
#include "sim/events.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

/// With eligible leader replicas, min.insync.replicas=2, and three replicas.
class EligibleLossTest : public testing::Test {
protected:
    explicit EligibleLossTest(std::int32_t min_isr = 2) : trial(setup(min_isr)) {
        trial.begin();
        for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    }
    static RunConfig setup(std::int32_t min_isr) {
        RunConfig setup = ScriptedTrial::usual();
        setup.topics[0].min_insync_replicas = min_isr;
        setup.elr = true;
        return setup;
    }
    /// broker-1 loses power and all its records, and is elected again.
    Loss::Cause elect_after_loss() {
        trial.lose_from(1, 0);
        trial.elect(1, 1, {1});
        const auto& losses = trial.judge().white_box().losses().losses();
        return losses.empty() ? Loss::Cause::kMetadataLost : losses[0].cause;
    }
    /// Stops broker-2 in that way, and registers its next process.
    void restart_second(sim::Death death) {
        trial.tell("broker-2", model::BrokerStateChanged{.broker = 2,
                                                         .from = model::BrokerState::kRecovery,
                                                         .to = model::BrokerState::kRunning});
        trial.tell("broker-2", sim::ProcessDied{death});
        trial.start("broker-2");
        trial.tell("broker-3", model::BrokerRegistrationAccepted{.controller = 3,
                                                                 .epoch = 1,
                                                                 .offset = 99,
                                                                 .broker = 2,
                                                                 .broker_epoch = 99,
                                                                 .incarnation = "second",
                                                                 .previous_epoch = 0,
                                                                 .fenced = true});
    }
    bool violates_elr_rule() {
        const auto& all = trial.judge().white_box().violations();
        return std::ranges::count(all, Invariant::kReplicaStaysInElr,
                                  &InvariantViolation::invariant) > 0;
    }
    /// broker-2 is in the ELR and restarts. broker-1 loses its records, and is elected as the last
    /// known leader by a controller that has dropped broker-2.
    Loss::Cause elect_last_known_leader(sim::Death death_of_second) {
        trial.decide({.isr = {1, 2}});
        trial.decide({.isr = {1}, .elr = {2}});
        restart_second(death_of_second);
        trial.lose_from(1, 0);
        trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {}, .last_known_elr = {1}});
        trial.decide({.leader = 1, .leader_epoch = 2, .isr = {1}, .unclean = true});
        trial.lead(1, 2, {1});
        return trial.judge().white_box().losses().losses().at(0).cause;
    }
    ScriptedTrial trial;
};

TEST_F(EligibleLossTest, a_replica_that_stopped_in_order_rules_out_the_last_known_leader) {
    EXPECT_EQ(elect_last_known_leader(sim::Death::kReturned), Loss::Cause::kNone);
    EXPECT_TRUE(violates_elr_rule());
}

TEST_F(EligibleLossTest, a_replica_leaves_the_elr_when_it_registers_after_a_crash) {
    EXPECT_EQ(elect_last_known_leader(sim::Death::kCrash), Loss::Cause::kAllLost);
    EXPECT_FALSE(violates_elr_rule());
}

TEST_F(EligibleLossTest, a_replica_that_crashed_stays_in_the_elr_until_it_registers) {
    trial.decide({.isr = {1}, .elr = {2, 3}});
    trial.crash("broker-2");
    trial.decide({.isr = {1}, .elr = {3}});
    EXPECT_TRUE(violates_elr_rule());
}

TEST_F(EligibleLossTest, the_elr_is_cleared_when_the_isr_is_large_enough) {
    trial.decide({.isr = {1}, .elr = {2, 3}});
    trial.decide({.isr = {1, 2}});
    EXPECT_FALSE(violates_elr_rule());
}

TEST_F(EligibleLossTest, replicas_that_left_a_small_isr_must_save_the_records_of_the_last_member) {
    trial.decide({.isr = {1, 2}});
    trial.decide({.isr = {1}});  // The controller does not add broker-2 to the ELR.
    EXPECT_EQ(elect_after_loss(), Loss::Cause::kNone);
}

TEST_F(EligibleLossTest, a_replica_that_left_a_large_enough_isr_need_not_save_the_records) {
    trial.decide({.isr = {1, 2}});
    restart_second(sim::Death::kCrash);
    trial.decide({.isr = {1}});
    EXPECT_EQ(elect_after_loss(), Loss::Cause::kAllLost);
}

TEST_F(EligibleLossTest, a_change_of_min_isr_makes_elr_members_ineligible) {
    trial.decide({.isr = {1}});
    trial.tell("broker-3", model::ConfigChanged{.controller = 3,
                                                .epoch = 1,
                                                .offset = 9,
                                                .resource_type = "topic",
                                                .resource = "orders",
                                                .key = "min.insync.replicas",
                                                .value = "2"});
    EXPECT_EQ(elect_after_loss(), Loss::Cause::kAllLost);
}

class RemovedReplicaTest : public EligibleLossTest {
protected:
    /// A reassignment removes broker 2, which stays in the ELR.
    void remove() { trial.decide({.isr = {1}, .elr = {2}, .replicas = {1, 3}}); }
    /// Broker 2 is a replica and in the ELR. It is elected with an empty log.
    std::string elect_empty() {
        trial.truncate(2, 0);
        trial.elect(2, 1, {2});
        return trial.caveats_of_loss(0, 0);
    }
    std::string caveats_without_leader(const ScriptedTrial::Brokers& elr) {
        trial.decide({.leader = std::nullopt,
                      .leader_epoch = 1,
                      .isr = {},
                      .elr = elr,
                      .last_known_elr = {1},
                      .replicas = {1, 3}});
        return trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"});
    }
};

TEST_F(RemovedReplicaTest, may_be_elected_without_records_after_it_is_added_again) {
    remove();
    trial.decide({.isr = {1}, .elr = {2}});
    EXPECT_EQ(elect_empty(), "removed-replica-stays-eligible");
}

TEST_F(RemovedReplicaTest, is_not_a_member_of_the_elr_that_was_always_a_replica) {
    trial.decide({.isr = {1}, .elr = {2}});
    EXPECT_EQ(elect_empty(), "");
}

TEST_F(RemovedReplicaTest, must_have_all_records_after_it_has_joined_the_isr) {
    remove();
    trial.decide({.isr = {1, 2}});
    trial.decide({.isr = {1}, .elr = {2}});
    EXPECT_EQ(elect_empty(), "");
}

TEST_F(RemovedReplicaTest, blocks_the_election_of_the_last_known_leader) {
    remove();
    EXPECT_EQ(caveats_without_leader({2}), "removed-replica-stays-eligible");
}

TEST_F(RemovedReplicaTest, does_not_block_the_election_of_another_member_of_the_elr) {
    remove();
    EXPECT_EQ(caveats_without_leader({1, 2}), "");
}

/// The controllers have min.insync.replicas=2, and broker 1 leads with the initial value 1.
class StaleMinIsrTest : public EligibleLossTest {
protected:
    StaleMinIsrTest() : EligibleLossTest(1) { apply_metadata_from(0); }
    void raise_min_isr() {
        model::ConfigChanged changed{};
        changed.key = "min.insync.replicas";
        changed.value = "2";
        changed.offset = 50;
        trial.tell("broker-3", changed);
    }
    void apply_metadata_from(std::int64_t offset) {
        model::MetadataApplied applied{};
        applied.node = 1;
        applied.from = applied.end = offset;
        trial.tell("broker-1", applied);
    }
    /// The ISR shrinks, broker 1 commits a record with it, and broker 2 is elected.
    Loss::Cause elect_after_commit_with(const ScriptedTrial::Brokers& isr,
                                        const ScriptedTrial::Brokers& elr) {
        trial.decide({.isr = isr, .elr = elr});
        trial.write(3, 1, 0, {1});
        trial.elect(2, 1, {2});
        return trial.judge().white_box().losses().losses().at(0).cause;
    }
};

TEST_F(StaleMinIsrTest, a_member_of_the_elr_may_lack_what_the_leader_committed_by_the_old_minimum) {
    raise_min_isr();
    EXPECT_EQ(elect_after_commit_with({1}, {2}), Loss::Cause::kStaleMinIsr);
    EXPECT_EQ(trial.caveats_of_loss(3, 0), "stale-min-isr");
}

TEST_F(StaleMinIsrTest, an_elr_member_must_have_all_if_min_isr_never_changed) {
    EXPECT_EQ(elect_after_commit_with({1}, {2}), Loss::Cause::kNone);
    EXPECT_EQ(trial.caveats_of_loss(3, 0), "");
}

TEST_F(StaleMinIsrTest, an_elr_member_must_have_all_if_the_leader_knows_the_new_min_isr) {
    raise_min_isr();
    trial.tell("broker-1", model::MinIsrChanged{.broker = model::BrokerId(1),
                                                .topic_id = ScriptedTrial::kTopicId,
                                                .leader_epoch = model::LeaderEpoch(0),
                                                .from = 1,
                                                .to = 2});
    EXPECT_EQ(elect_after_commit_with({1}, {2}), Loss::Cause::kNone);
}

TEST_F(StaleMinIsrTest, an_elr_member_must_have_all_if_the_leader_applied_min_isr_and_ignores_it) {
    raise_min_isr();
    apply_metadata_from(51);
    EXPECT_EQ(elect_after_commit_with({1}, {2}), Loss::Cause::kNone);
}

TEST_F(StaleMinIsrTest, an_elr_member_has_to_have_what_was_committed_while_it_was_in_sync) {
    raise_min_isr();
    trial.truncate(2, 2);
    EXPECT_EQ(elect_after_commit_with({1}, {2}), Loss::Cause::kNone);
}

TEST_F(StaleMinIsrTest, a_member_of_the_isr_has_to_have_all) {
    raise_min_isr();
    EXPECT_EQ(elect_after_commit_with({1, 2}, {}), Loss::Cause::kNone);
}

TEST(RevertedIsr, violates_R4_if_the_controller_has_made_the_change) {
    for (const bool is_made : {false, true}) {
        ScriptedTrial trial;
        trial.begin();
        trial.elect(1, 1, {1, 2});
        trial.propose(1, 1, {1, 2, 3});
        if (is_made) trial.decide({.leader_epoch = 1});
        using namespace model;
        trial.tell("broker-1", IsrChangeReverted{BrokerId(1),
                                                 ScriptedTrial::kTopicId,
                                                 LeaderEpoch(1),
                                                 PartitionEpoch(1),
                                                 {BrokerId(1), BrokerId(2)},
                                                 "error"});
        EXPECT_EQ(trial.about(Property::kInSyncReplicas).status == Status::kViolated, is_made);
    }
}

}  // namespace
}  // namespace assize::checkers
