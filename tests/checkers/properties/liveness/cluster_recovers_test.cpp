#include "checkers/properties/liveness/cluster_recovers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

/// A trial with one fault, that is to be healed.
class ClusterRecoversTest : public testing::Test {
protected:
    ClusterRecoversTest() {
        trial.begin();
        trial.fault();
        trial.phase(Phase::kHealing);
    }
    PropertyVerdict verdict() { return trial.about(Property::kClusterRecovers); }
    ScriptedTrial trial;
};

// --- What it accepts.

TEST_F(ClusterRecoversTest, holds_when_all_brokers_serve_again) {
    trial.healed(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
    EXPECT_EQ(verdict().guaranteed, Guaranteed::kYes);
}

TEST_F(ClusterRecoversTest, holds_when_another_broker_leads) {
    trial.crash("broker-1");
    trial.elect(2, 1, {2, 3});
    trial.healed(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ClusterRecoversTest, holds_when_a_crashed_broker_is_back) {
    trial.crash("broker-1");
    trial.start("broker-1");
    trial.healed(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ClusterRecoversTest, holds_when_a_paused_broker_resumes) {
    trial.pause("broker-1");
    trial.resume("broker-1");
    trial.healed(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ClusterRecoversTest, a_follower_that_is_not_healed_may_stay_down) {
    trial.crash("broker-3");
    trial.healed(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST(ClusterRecovers, without_a_fault_there_is_nothing_to_recover_from) {
    ScriptedTrial trial;
    trial.begin();
    trial.phase(Phase::kHealing);
    trial.healed(true);
    EXPECT_EQ(trial.about(Property::kClusterRecovers).status, Status::kVacuous);
}

TEST(ClusterRecovers, nothing_is_guaranteed_while_faults_go_on) {
    ScriptedTrial trial;
    trial.begin();
    trial.fault();
    const auto verdict = trial.about(Property::kClusterRecovers);
    EXPECT_EQ(verdict.status, Status::kVacuous);
    EXPECT_EQ(verdict.guaranteed, Guaranteed::kNo);
}

// --- What it rejects.

TEST_F(ClusterRecoversTest, rejects_a_replica_that_does_not_come_back) {
    trial.healed(false, "the ISR of orders-0 is missing broker-3");
    EXPECT_EQ(in_short(verdict()), "violated*");

    EXPECT_EQ(verdict().summary,
              "the cluster did not recover: the ISR of orders-0 is missing broker-3");
    EXPECT_EQ(verdict().witness.back().role, "violated here");
}

TEST_F(ClusterRecoversTest, rejects_a_leaderless_partition_with_a_running_isr_member) {
    trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {2}});
    trial.healed(false, "orders-0 has no leader: its ISR is {2}");
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ClusterRecoversTest, rejects_a_leaderless_partition_with_a_running_elr_member) {
    trial.crash("broker-1");
    trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1}, .elr = {2}});
    trial.healed(false, "orders-0 has no leader");
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ClusterRecoversTest, rejects_a_crashed_leader_though_the_metadata_looks_healthy) {
    trial.crash("broker-1");
    trial.healed(true);
    EXPECT_EQ(in_short(verdict()), "violated*");
    EXPECT_THAT(verdict().summary, HasSubstr("orders-0 has no leader"));
}

TEST_F(ClusterRecoversTest, rejects_a_missing_active_controller_though_a_majority_runs) {
    trial.crash("broker-3");
    trial.healed(false, "there is no controller");
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ClusterRecoversTest, rejects_a_directory_that_failed_in_an_earlier_incarnation) {
    trial.tell("broker-1", model::LogDirectoryFailed{
                               .broker = 1, .path = "/a", .operation = "sync", .error = "EIO"});
    trial.crash("broker-1");
    trial.start("broker-1");
    trial.healed(false, "broker-1 is starting");
    EXPECT_EQ(in_short(verdict()), "violated*");
}

// --- Known causes.

TEST_F(ClusterRecoversTest, nothing_is_guaranteed_if_all_members_of_isr_and_elr_are_down) {
    trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1}, .elr = {}});
    trial.crash("broker-1");
    trial.healed(false, "orders-0 has no leader");
    EXPECT_EQ(in_short(verdict()), "violated eligible-replicas-stay-down");
    EXPECT_EQ(verdict().reason,
              "orders-0 has no leader, because the only member of the ISR and the ELR is down "
              "(broker-1)");
    EXPECT_EQ(trial.finish().result, Result::kViolated);
}

TEST_F(ClusterRecoversTest, the_reason_names_both_members_of_isr_and_elr_that_are_down) {
    RunConfig setup = ScriptedTrial::usual();
    setup.nodes.push_back({.id = 4, .name = "controller-4", .is_broker = false});
    for (NodeSetup& node : setup.nodes) node.is_voter = false;
    ScriptedTrial other(setup);
    other.begin();
    other.fault();
    other.phase(Phase::kHealing);
    other.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {}, .elr = {1, 2}});
    other.crash("broker-1");
    other.pause("broker-2");
    other.healed(false, "orders-0 has no leader");
    EXPECT_EQ(other.about(Property::kClusterRecovers).reason,
              "orders-0 has no leader, because both members of the ISR and the ELR are down "
              "(broker-1, broker-2)");
}

TEST_F(ClusterRecoversTest, is_not_guaranteed_if_most_controllers_are_down) {
    trial.crash("broker-2");
    trial.crash("broker-3");
    trial.healed(false, "there is no controller: most of them are down");
    EXPECT_EQ(in_short(verdict()), "violated quorum-stays-down");
    EXPECT_EQ(verdict().reason, "the controllers have no majority, because 2 of 3 are down");
}

TEST_F(ClusterRecoversTest, is_guaranteed_if_most_controllers_have_failed_without_a_disk_fault) {
    for (const char* name : {"broker-2", "broker-3"}) {
        trial.tell(name, model::NodeFailed{.node = name[7] - '0', .why = "a bug"});
        trial.tell(name, sim::ProcessDied{.death = sim::Death::kReturned});
    }
    trial.phase(model::Phase::kHealing);
    trial.decide({});
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "");
    trial.fire_at_sync("broker-2", "fails");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "");
    trial.fire_at_sync("broker-3", "fails");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "quorum-stays-down");
}

TEST_F(ClusterRecoversTest, is_not_guaranteed_if_a_broker_runs_without_a_failed_directory) {
    trial.fire_at_sync("broker-1", "fails");
    trial.tell("broker-1", model::LogDirectoryFailed{
                               .broker = 1, .path = "/a", .operation = "sync", .error = "EIO"});
    trial.decide({.leader = 2, .leader_epoch = 1, .isr = {2, 3}});
    trial.healed(false, "the ISR of orders-0 is {2 3} of {1 2 3}");
    EXPECT_EQ(in_short(verdict()), "violated failed-log-directory");
    EXPECT_EQ(verdict().reason, "broker-1 continues without its log directory /a, which failed");
}

TEST_F(ClusterRecoversTest, is_guaranteed_for_a_partition_that_such_a_broker_still_leads) {
    trial.fire_at_sync("broker-1", "fails");
    trial.tell("broker-1", model::LogDirectoryFailed{1, "/a", "sync", "EIO"});
    trial.decide({.isr = {1, 2}});
    trial.healed(false, "the ISR of orders-0 is {1 2} of {1 2 3}");
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ClusterRecoversTest, is_not_guaranteed_if_a_directory_fails_again_after_a_restart) {
    trial.fire_at_sync("broker-1", "fails");
    for (int restarts = 0; restarts < 2; ++restarts) {
        trial.tell("broker-1", model::LogDirectoryFailed{1, "/a", "sync", "EIO"});
        trial.crash("broker-1");
        trial.start("broker-1");
    }
    trial.healed(false, "broker-1 is starting");
    EXPECT_EQ(in_short(verdict()), "violated failed-log-directory");
}

TEST_F(ClusterRecoversTest, is_undecided_if_the_run_ended_too_early) {
    EXPECT_EQ(verdict().status, Status::kUndecided);
    EXPECT_EQ(verdict().guaranteed, Guaranteed::kYes);
}

}  // namespace
}  // namespace assize::checkers
