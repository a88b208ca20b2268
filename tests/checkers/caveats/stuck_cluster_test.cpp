// The reasons why nodes and partitions may stay stuck: for each a history that is accepted, and one
// that is not.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/caveats/stuck_partitions.h"
#include "checkers/properties/property.h"
#include "sim/disk/facts.h"
#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

class RecoveryAfterFaults : public testing::Test {
protected:
    RecoveryAfterFaults() {
        trial.begin();
        trial.write(0);
        trial.fault();
    }
    PropertyVerdict heal(sim::Duration waited, std::string lacks) {
        trial.phase(Phase::kHealing);
        trial.wait(waited);
        trial.healed(false, std::move(lacks));
        return trial.about(Property::kClusterRecovers);
    }
    /// Nobody leads, and broker 1 alone is in the ISR.
    void lose_leader() { trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1}}); }
    ToldTrial trial;
};

TEST_F(RecoveryAfterFaults, a_leader_with_an_empty_disk_is_elected_by_the_next_check) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(60), "orders-0 has no leader");
    EXPECT_EQ(verdict.promise, Promise::kNone);
    EXPECT_THAT(verdict.reason, HasSubstr("broker-1 came back with an empty disk"));
}

TEST_F(RecoveryAfterFaults,
       a_late_election_of_a_leader_with_an_empty_disk_does_not_change_the_reason) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    trial.phase(Phase::kHealing);
    trial.healed(false, "orders-0 has no leader");
    trial.elect(1, 2, {1});
    EXPECT_EQ(trial.about(Property::kClusterRecovers).promise, Promise::kNone);
}

TEST_F(RecoveryAfterFaults, a_partition_must_have_a_leader_after_the_election_check) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(301), "orders-0 has no leader");
    EXPECT_EQ(verdict.status, Status::kViolated);
    EXPECT_EQ(verdict.promise, Promise::kPromised);
}

TEST_F(RecoveryAfterFaults, a_replica_that_has_its_disk_is_elected_at_once) {
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(60), "orders-0 has no leader");
    EXPECT_EQ(verdict.status, Status::kViolated);
}

TEST_F(RecoveryAfterFaults, a_partition_of_a_deleted_topic_needs_no_leader) {
    lose_leader();
    trial.tell("broker-3", model::TopicDeleted{.controller = 3,
                                               .epoch = 1,
                                               .offset = 9,
                                               .topic = "orders",
                                               .topic_id = ToldTrial::kTopicId});
    trial.phase(Phase::kHealing);
    trial.healed(true);
    EXPECT_EQ(trial.about(Property::kClusterRecovers).status, Status::kHeld);
}

TEST(RecoveryWithRareHeartbeats, is_promised_only_if_a_session_lasts_until_the_next_one) {
    const auto promise_with = [](sim::Duration session) {
        RunConfig setup = ToldTrial::usual();
        setup.cluster.heartbeat_interval = sim::Duration::seconds(2);
        setup.cluster.session_timeout = session;
        ToldTrial trial(setup);
        trial.begin();
        trial.fault();
        trial.phase(Phase::kHealing);
        trial.healed(false, "broker-1 is fenced");
        return trial.about(Property::kClusterRecovers).promise;
    };
    EXPECT_EQ(promise_with(sim::Duration::seconds(2)), Promise::kNone);
    EXPECT_EQ(promise_with(sim::Duration::seconds(3)), Promise::kPromised);
}

TEST_F(RecoveryAfterFaults, followers_cannot_copy_a_damaged_record) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-1");
    const auto verdict = heal(sim::Duration::seconds(60), "the ISR of orders-0 is {1 2}");
    EXPECT_EQ(verdict.promise, Promise::kNone);
    EXPECT_THAT(verdict.reason, HasSubstr("orders-0@0 is damaged on the disk of its leader"));
}

TEST_F(RecoveryAfterFaults, a_damaged_record_on_the_disk_of_a_follower_does_not_block_recovery) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-2");
    const auto verdict = heal(sim::Duration::seconds(60), "the ISR of orders-0 is {1 2}");
    EXPECT_EQ(verdict.status, Status::kViolated);
}

TEST_F(RecoveryAfterFaults, a_later_election_does_not_change_the_reason) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-1");
    trial.phase(Phase::kHealing);
    trial.healed(false, "the ISR of orders-0 is {1 2}");
    trial.elect(2, 1, {1, 2});
    EXPECT_EQ(trial.about(Property::kClusterRecovers).promise, Promise::kNone);
}

TEST_F(RecoveryAfterFaults, a_follower_may_refuse_a_batch_only_after_delete_records) {
    const Contract& contract = trial.judge().contract();
    trial.tell("broker-3", model::FetcherStopped{.broker = model::BrokerId(3),
                                                 .topic_id = ToldTrial::kTopicId,
                                                 .leader = model::BrokerId(1),
                                                 .leader_epoch = model::LeaderEpoch(0),
                                                 .reason = "OFFSET_OUT_OF_RANGE"});
    EXPECT_FALSE(contract.stuck_partitions().excuse_for_lagging_replicas("orders-0"));
    trial.delete_below(1, model::LogStartReason::kDeleteRecords);
    EXPECT_TRUE(contract.stuck_partitions().excuse_for_lagging_replicas("orders-0"));
    trial.elect(2, 1, {1, 2});
    EXPECT_FALSE(contract.stuck_partitions().excuse_for_lagging_replicas("orders-0"));
}

TEST_F(RecoveryAfterFaults,
       a_leader_that_lost_its_last_records_holds_followers_back_until_a_write) {
    const Contract& contract = trial.judge().contract();
    const auto is_excused = [&] {
        return contract.stuck_partitions().excuse_for_lagging_replicas("orders-0").has_value();
    };
    trial.decide({.isr = {1, 2}});
    trial.write(1, 1, 0, {1, 2});
    EXPECT_FALSE(is_excused());
    const auto host = static_cast<std::uint32_t>(contract.processes().find("broker-1").host);
    trial.tell("broker-1", sim::DiskFaultStruck{.host = sim::HostId(host),
                                                .fault = sim::DiskFaultId(1),
                                                .path = "orders-0/00000000000000000000.log",
                                                .operation = sim::DiskOperation::kSync,
                                                .effect = "lies"});
    trial.flush(1, 2);
    trial.lose_from(1, 2);
    EXPECT_TRUE(is_excused());
    trial.append(1, 2, 0);
    EXPECT_FALSE(is_excused());
}

TEST_F(RecoveryAfterFaults, a_replica_in_a_failed_directory_does_not_count_for_the_minimum) {
    const Contract& contract = trial.judge().contract();
    trial.crash("broker-3");
    trial.decide({.isr = {1}});
    EXPECT_FALSE(contract.stuck_partitions().excuse_for_refused_writes("orders"));
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_TRUE(contract.stuck_partitions().excuse_for_refused_writes("orders"));
}

TEST_F(RecoveryAfterFaults, only_a_stopped_follower_outside_of_the_isr_holds_the_high_watermark) {
    const auto is_held = [&] {
        return trial.judge()
            .contract()
            .stuck_partitions()
            .excuse_for_low_high_watermark("orders-0")
            .has_value();
    };
    trial.crash("broker-3");
    trial.decide({.isr = {1, 2}});
    EXPECT_FALSE(is_held()) << "all is committed";
    trial.append(1, 1, 0);
    EXPECT_FALSE(is_held()) << "a member of the ISR lacks the record";
    trial.copy(2, 1, 0);
    EXPECT_TRUE(is_held());
    trial.start("broker-3");
    EXPECT_FALSE(is_held()) << "it can fetch";
}

TEST_F(RecoveryAfterFaults,
       a_follower_behind_the_high_watermark_holds_it_only_if_the_clock_went_back) {
    const Contract& contract = trial.judge().contract();
    trial.crash("broker-3");
    trial.decide({.isr = {1, 2}});
    trial.write(1, 1, 0, {1, 2});
    trial.append(1, 2, 0);
    trial.copy(2, 2, 0);
    EXPECT_FALSE(contract.stuck_partitions().excuse_for_low_high_watermark("orders-0"));
    const auto host = static_cast<std::uint32_t>(contract.processes().find("broker-1").host);
    for (const std::int64_t seconds : {50, -50}) {
        trial.tell("broker-1", sim::WallClockJumped{.host = sim::HostId(host),
                                                    .by = sim::Duration::seconds(seconds)});
        EXPECT_EQ(contract.stuck_partitions().excuse_for_low_high_watermark("orders-0").has_value(),
                  seconds < 0);
    }
}

class LogInTwoDirectories : public RecoveryAfterFaults {
protected:
    Promise promise_after_restart() {
        trial.crash("broker-2");
        trial.start("broker-2");
        trial.tell("broker-2", model::NodeFailed{2, "any text", true});
        trial.crash("broker-2");
        return heal(sim::Duration::seconds(60), "broker-2 is down").promise;
    }
};

TEST_F(LogInTwoDirectories, needs_an_operator_after_a_directory_had_failed) {
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_EQ(promise_after_restart(), Promise::kNone);
}

TEST_F(LogInTwoDirectories, is_a_violation_if_no_directory_had_failed) {
    EXPECT_EQ(promise_after_restart(), Promise::kPromised);
}

class LateRegistration : public RecoveryAfterFaults {
protected:
    /// Broker 2 has epoch 14. Returns the promise if a controller accepts one more registration.
    Promise promise_after(std::string incarnation) {
        trial.tell("broker-2", model::BrokerRegistered{2, "running", std::nullopt, 14});
        trial.tell("broker-1",
                   model::BrokerRegistrationAccepted{.controller = 1,
                                                     .epoch = 1,
                                                     .offset = 15,
                                                     .broker = 2,
                                                     .broker_epoch = 15,
                                                     .incarnation = std::move(incarnation),
                                                     .previous_epoch = std::nullopt,
                                                     .fenced = true});
        return heal(sim::Duration::seconds(60), "broker-2 is starting").promise;
    }
};

TEST_F(LateRegistration, of_an_earlier_process_locks_the_broker_out) {
    EXPECT_EQ(promise_after("ended"), Promise::kNone);
}

TEST_F(LateRegistration, of_the_running_process_does_not_lock_the_broker_out) {
    EXPECT_EQ(promise_after("running"), Promise::kPromised);
}

TEST_F(RecoveryAfterFaults, a_node_can_read_its_files_after_a_power_loss_if_its_syncs_worked) {
    trial.lose_power("broker-2");
    trial.start("broker-2");
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "parse", .error = "io"});
    trial.crash("broker-2");
    EXPECT_EQ(heal(sim::Duration::seconds(60), "broker-2 is down").promise, Promise::kPromised);
}

}  // namespace
}  // namespace assize::checkers
