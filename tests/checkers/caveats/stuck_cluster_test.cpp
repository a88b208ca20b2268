// The reasons why nodes and partitions may stay stuck: for each a history that is accepted, and one
// that is not.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "sim/disk/events.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

class RecoveryAfterFaults : public testing::Test {
protected:
    explicit RecoveryAfterFaults(const char* partition = ScriptedTrial::kPartition) {
        trial.use_partition(partition);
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
    std::string caveats_of_partition() {
        return trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"});
    }
    std::string caveats_of_group() {
        return trial.caveats(Anomaly::kConsumerBehind, {.group = "sums"});
    }

    /// The pipeline "sums" writes to orders.
    static RunConfig setup() {
        RunConfig setup = ScriptedTrial::usual();
        setup.producers[0].enable_idempotence = true;
        setup.producers.push_back({.name = "new", .enable_idempotence = true});
        setup.producers.push_back({.name = "plain", .enable_idempotence = false});
        setup.consumers[0].membership = {.group = "sums"};
        setup.pipelines = {
            {.group = "sums", .workers = {"consumer-1"}, .inputs = {}, .output = "orders"}};
        return setup;
    }

    /// Nobody leads, and broker 1 alone is in the ISR.
    void lose_leader() { trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1}}); }
    ScriptedTrial trial{setup()};
};

TEST_F(RecoveryAfterFaults, a_leader_with_an_empty_disk_is_elected_by_the_next_check) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(60), "orders-0 has no leader");
    EXPECT_EQ(in_short(verdict), "violated* wiped-replica-not-elected");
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
    EXPECT_EQ(trial.status(Property::kClusterRecovers), "violated* wiped-replica-not-elected");
}

TEST_F(RecoveryAfterFaults, a_partition_must_have_a_leader_after_the_election_check) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(301), "orders-0 has no leader");
    EXPECT_EQ(in_short(verdict), "violated*");
}

TEST_F(RecoveryAfterFaults, a_replica_that_has_its_disk_is_elected_at_once) {
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(60), "orders-0 has no leader");
    EXPECT_EQ(in_short(verdict), "violated*");
}

TEST_F(RecoveryAfterFaults, a_partition_of_a_deleted_topic_needs_no_leader) {
    lose_leader();
    trial.tell("broker-3", model::TopicDeleted{.controller = 3,
                                               .epoch = 1,
                                               .offset = 9,
                                               .topic = "orders",
                                               .topic_id = ScriptedTrial::kTopicId});
    trial.phase(Phase::kHealing);
    trial.healed(true);
    EXPECT_EQ(trial.about(Property::kClusterRecovers).status, Status::kHeld);
}

TEST(RecoveryWithRareHeartbeats, is_guaranteed_only_if_a_session_lasts_until_the_next_one) {
    const auto status_with = [](sim::Duration session) {
        RunConfig setup = ScriptedTrial::usual();
        setup.cluster.heartbeat_interval = sim::Duration::seconds(2);
        setup.cluster.session_timeout = session;
        ScriptedTrial trial(setup);
        trial.begin();
        trial.fault();
        trial.phase(Phase::kHealing);
        trial.healed(false, "broker-1 is fenced");
        return trial.status(Property::kClusterRecovers);
    };
    EXPECT_EQ(status_with(sim::Duration::seconds(2)),
              "violated heartbeat-interval-above-session-timeout");
    EXPECT_EQ(status_with(sim::Duration::seconds(3)), "violated*");
}

TEST_F(RecoveryAfterFaults, followers_cannot_copy_a_damaged_record) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-1");
    const auto verdict = heal(sim::Duration::seconds(60), "the ISR of orders-0 is {1 2}");
    EXPECT_EQ(in_short(verdict), "violated corrupt-record");
    EXPECT_THAT(verdict.reason,
                HasSubstr("offset 0 of orders-0 is damaged on the disk of its leader"));
}

TEST_F(RecoveryAfterFaults, a_damaged_record_on_the_disk_of_a_follower_does_not_block_recovery) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-2");
    const auto verdict = heal(sim::Duration::seconds(60), "the ISR of orders-0 is {1 2}");
    EXPECT_EQ(in_short(verdict), "violated*");
}

TEST_F(RecoveryAfterFaults, a_later_election_does_not_change_the_reason) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-1");
    trial.phase(Phase::kHealing);
    trial.healed(false, "the ISR of orders-0 is {1 2}");
    trial.elect(2, 1, {1, 2});
    EXPECT_EQ(trial.status(Property::kClusterRecovers), "violated corrupt-record");
}

TEST_F(RecoveryAfterFaults, a_follower_may_reject_a_batch_only_after_delete_records) {
    trial.tell("broker-3", model::FetcherStopped{.broker = model::BrokerId(3),
                                                 .topic_id = ScriptedTrial::kTopicId,
                                                 .leader = model::BrokerId(1),
                                                 .leader_epoch = model::LeaderEpoch(0),
                                                 .reason = "OFFSET_OUT_OF_RANGE"});
    EXPECT_EQ(caveats_of_partition(), "");
    trial.delete_below(1, model::LogStartReason::kDeleteRecords);
    EXPECT_EQ(caveats_of_partition(), "log-start-inside-batch");
    trial.elect(2, 1, {1, 2});
    EXPECT_EQ(caveats_of_partition(), "");
}

TEST_F(RecoveryAfterFaults,
       a_leader_that_lost_its_last_records_holds_followers_back_until_a_write) {
    trial.decide({.isr = {1, 2}});
    trial.write(1, 1, 0, {1, 2});
    EXPECT_EQ(caveats_of_partition(), "");
    trial.fire_at_sync("broker-1");
    trial.flush(1, 2);
    trial.lose_from(1, 2);
    EXPECT_EQ(caveats_of_partition(), "ignored-sync");
    trial.append(1, 2, 0);
    EXPECT_EQ(caveats_of_partition(), "");
}

TEST_F(RecoveryAfterFaults, a_replica_in_a_failed_directory_does_not_count_for_the_minimum) {
    trial.crash("broker-3");
    trial.decide({.isr = {1}});
    EXPECT_EQ(caveats_of_group(), "");
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_EQ(caveats_of_group(), "too-few-replicas") << "the disk has had no fault";
    trial.fire_at_sync("broker-2", "fails");
    EXPECT_EQ(caveats_of_group(), "failed-log-directory too-few-replicas");
}

TEST_F(RecoveryAfterFaults, a_corrupt_file_keeps_a_node_down_only_if_kafka_does_not_repair_it) {
    const auto flip_bit_of = [this](const char* path) {
        trial.tell("broker-3", sim::DiskFaultFired{.host = trial.host("broker-3"),
                                                   .fault = sim::DiskFaultId(1),
                                                   .path = path,
                                                   .operation = sim::DiskOperation::kRead,
                                                   .effect = "rots_bit"});
    };
    const auto fail_to_start = [this] {
        trial.start("broker-3");
        trial.tell("broker-3",
                   model::LogDirectoryFailed{
                       .broker = 3, .path = "/data", .operation = "open", .error = "io"});
        trial.crash("broker-3");
    };
    trial.decide({.isr = {1, 2}});
    flip_bit_of("/data/orders-0/00000000000000000000.index");
    flip_bit_of("/data/orders-0/00000000000000000000.log");
    trial.crash("broker-3");
    fail_to_start();
    EXPECT_EQ(caveats_of_partition(), "");
    trial.start("broker-3");
    flip_bit_of("/data/meta.properties");
    trial.crash("broker-3");
    EXPECT_EQ(caveats_of_partition(), "") << "it has not failed to read a file";
    fail_to_start();
    EXPECT_EQ(caveats_of_partition(), "corrupt-file");
}

TEST_F(RecoveryAfterFaults, a_corrupt_file_explains_only_a_failure_to_use_that_file) {
    const auto caveats_after = [this](const auto& failure) {
        trial.start("broker-3");
        trial.tell("broker-3", failure);
        trial.crash("broker-3");
        return caveats_of_partition();
    };
    const auto failure_in = [](const char* path, const char* operation) {
        return model::LogDirectoryFailed{
            .broker = 3, .path = path, .operation = operation, .error = "io"};
    };
    trial.decide({.isr = {1, 2}});
    for (const char* path : {"/data-a/meta.properties", "/data-a/orders-0/partition.metadata"}) {
        trial.tell("broker-3", sim::DiskFaultFired{.host = trial.host("broker-3"),
                                                   .fault = sim::DiskFaultId(1),
                                                   .path = path,
                                                   .operation = sim::DiskOperation::kRead,
                                                   .effect = "rots_bit"});
    }
    trial.crash("broker-3");
    EXPECT_EQ(caveats_after(failure_in("/data", "open")), "") << "another directory";
    EXPECT_EQ(caveats_after(failure_in("/data-a", "append")), "") << "it reads neither file";
    EXPECT_EQ(caveats_after(model::KraftFailed{.node = 3, .why = "cannot read a snapshot"}), "");
    EXPECT_EQ(caveats_after(failure_in("/data-a", "open")), "corrupt-file");
}

TEST_F(RecoveryAfterFaults, a_corrupt_metadata_log_explains_a_controller_that_cannot_apply_it) {
    trial.tell("broker-3", sim::DiskFaultFired{.host = trial.host("broker-3"),
                                               .fault = sim::DiskFaultId(1),
                                               .path = "/data/__cluster_metadata-0/0.log",
                                               .operation = sim::DiskOperation::kRead,
                                               .effect = "rots_bit"});
    const auto caveats_after = [this](bool concerns_metadata) {
        trial.start("broker-3");
        trial.tell("broker-3",
                   model::NodeFailed{.node = 3, .why = "", .concerns_metadata = concerns_metadata});
        trial.crash("broker-3");
        return trial.caveats(Anomaly::kNoRecovery, {.node = "broker-3"});
    };
    EXPECT_EQ(caveats_after(false), "");
    EXPECT_EQ(caveats_after(true), "corrupt-file");
}

TEST_F(RecoveryAfterFaults, corrupt_metadata_at_the_leader_stops_only_nodes_that_lack_it) {
    constexpr const char* kLog = "__cluster_metadata-0";
    const auto log = [&](std::int32_t node) { return ScriptedReplicaLog{node, "", kLog}; };
    const auto caveats_of = [&](const char* node) {
        return trial.caveats(Anomaly::kNoRecovery, {.node = node});
    };
    for (const std::int32_t node : {1, 2, 3}) {
        const std::string name = ScriptedTrial::broker_name(node);
        trial.tell(name, log(node).loaded({.log_end = node == 3 ? 0 : 2}), kLog);
    }
    trial.tell("broker-1",
               model::KraftElectionStored{
                   .node = 1, .epoch = 1, .leader = 1, .voted = 1, .voted_directory = ""},
               kLog);
    trial.rot("broker-2");
    const auto caveats_of_send = [&](const char* producer) {
        return trial.caveats(Anomaly::kLateSend, {.partition = "orders-0", .client = producer});
    };
    for (const char* producer : {"new", "plain"}) trial.invoke(0, -1, producer);
    EXPECT_EQ(caveats_of("broker-3"), "") << "it does not fetch from broker 2";
    EXPECT_EQ(caveats_of_send("new"), "");
    trial.rot("broker-1");
    EXPECT_EQ(caveats_of("broker-3"), "corrupt-record");
    EXPECT_EQ(caveats_of("broker-2"), "");
    EXPECT_EQ(caveats_of_send("new"), "corrupt-record");
    EXPECT_EQ(caveats_of_send("plain"), "") << "it needs no producer id";
    EXPECT_EQ(caveats_of_send("producer-1"), "") << "it has a producer id";
}

TEST_F(RecoveryAfterFaults,
       damaged_metadata_stops_a_broker_that_is_ahead_of_the_epoch_of_the_voters) {
    constexpr const char* kLog = "__cluster_metadata-0";
    const auto start_in = [&](std::int32_t node, std::int32_t epoch) {
        using model::KraftRole;
        const std::string name = ScriptedTrial::broker_name(node);
        trial.tell(name, ScriptedReplicaLog{node, "", kLog}.loaded({.log_end = 2}), kLog);
        model::KraftStarted started{};
        started.node = node;
        started.voters = {1};
        trial.tell(name, started, kLog);
        trial.tell(
            name,
            model::KraftStateChanged{node, KraftRole::kUnattached, 0, KraftRole::kUnattached, epoch,
                                     std::nullopt, std::nullopt, model::KraftReason::kStarted},
            kLog);
    };
    const auto caveats_of = [&](const char* node) {
        return trial.caveats(Anomaly::kNoRecovery, {.node = node});
    };
    start_in(1, 1);
    start_in(2, 1);
    start_in(3, 65);
    trial.rot("broker-2");
    EXPECT_EQ(caveats_of("broker-2"), "") << "it has the epoch of the voter";
    EXPECT_EQ(caveats_of("broker-3"), "") << "its disk is intact";
    trial.rot("broker-3");
    EXPECT_EQ(caveats_of("broker-3"), "corrupt-record");
}

TEST_F(RecoveryAfterFaults, writes_are_rejected_only_if_fewer_replicas_run_than_the_minimum) {
    trial.crash("broker-3");
    trial.decide({.isr = {1}});
    EXPECT_EQ(caveats_of_group(), "") << "broker 2 can join";
    trial.crash("broker-2");
    EXPECT_EQ(caveats_of_group(), "too-few-replicas");
}

TEST_F(RecoveryAfterFaults, a_reassignment_is_endless_only_if_it_removes_a_replica_that_it_adds) {
    trial.decide({.adding = {3}, .removing = {2}});
    EXPECT_EQ(caveats_of_partition(), "");
    trial.decide({.isr = {1, 3}, .adding = {3}, .removing = {3}});
    EXPECT_EQ(caveats_of_partition(), "") << "a running replica is not in sync";
    trial.decide({.adding = {3}, .removing = {3}});
    EXPECT_EQ(caveats_of_partition(), "endless-reassignment");
}

TEST_F(RecoveryAfterFaults, followers_fall_short_only_of_a_log_that_ends_in_a_compacted_gap) {
    trial.decide({.isr = {1}});
    for (const std::int64_t n : {1, 2, 3}) trial.write(n, 1, 0, {1});
    trial.compact(1, 4);
    trial.copy(2, 3, 0);
    trial.truncate(2, 2);
    trial.truncate(1, 1);
    trial.elect(2, 1, {2});
    EXPECT_EQ(caveats_of_partition(), "truncation-into-compacted-gap");
    trial.append(2, 2, 1);
    EXPECT_EQ(caveats_of_partition(), "");
}

class CoordinatorAfterFaults : public RecoveryAfterFaults {
protected:
    CoordinatorAfterFaults() : RecoveryAfterFaults("__consumer_offsets-0") {}

    /// The node applies the metadata record that unfences broker 3.
    void learn_of_unfencing(std::int32_t node) {
        model::BrokerFencingChanged unfenced{};
        unfenced.broker = 3;
        unfenced.offset = 50;
        trial.tell("broker-2", unfenced);
        trial.tell_log(node, model::MetadataApplied{node, 50, 51, 1, false, {1}, {50}, 0});
    }
    /// Broker 3 stops, the high watermark passes it, and the ISR has an uncommitted record.
    void pass_broker_3() {
        trial.crash("broker-3");
        trial.decide({.isr = {1, 2}});
        trial.write(1, 1, 0, {1, 2});
        trial.append(1, 2, 0);
        trial.copy(2, 2, 0);
    }
};

TEST_F(CoordinatorAfterFaults,
       only_a_stopped_follower_outside_of_the_isr_holds_the_high_watermark) {
    trial.crash("broker-3");
    trial.decide({.isr = {1, 2}});
    EXPECT_EQ(caveats_of_group(), "") << "all is committed";
    trial.append(1, 1, 0);
    EXPECT_EQ(caveats_of_group(), "") << "a member of the ISR lacks the record";
    trial.copy(2, 1, 0);
    EXPECT_EQ(caveats_of_group(), "high-watermark-waits-for-follower");
    trial.start("broker-3");
    EXPECT_EQ(caveats_of_group(), "") << "it can fetch";
}

TEST_F(CoordinatorAfterFaults,
       a_follower_behind_the_high_watermark_holds_it_only_if_the_clock_went_back) {
    pass_broker_3();
    EXPECT_EQ(caveats_of_group(), "");
    trial.jump_clock("broker-1", sim::Duration::seconds(50));
    EXPECT_EQ(caveats_of_group(), "");
    trial.jump_clock("broker-1", sim::Duration::seconds(-50));
    EXPECT_EQ(caveats_of_group(), "high-watermark-waits-for-follower");
}

TEST_F(CoordinatorAfterFaults, a_follower_that_was_passed_while_fenced_holds_the_high_watermark) {
    pass_broker_3();
    learn_of_unfencing(2);
    EXPECT_EQ(caveats_of_group(), "") << "the leader still takes it for fenced";
    learn_of_unfencing(1);
    EXPECT_EQ(caveats_of_group(), "high-watermark-waits-for-follower");
    trial.high_watermark(1, 3);
    trial.append(1, 3, 0);
    trial.copy(2, 3, 0);
    EXPECT_EQ(caveats_of_group(), "") << "the leader has stopped waiting for it";
}

TEST_F(CoordinatorAfterFaults, a_new_leader_does_not_wait_for_a_follower_that_never_caught_up) {
    pass_broker_3();
    learn_of_unfencing(1);
    trial.elect(1, 1, {1, 2});
    EXPECT_EQ(caveats_of_group(), "") << "it was unfenced in the earlier epoch";
    learn_of_unfencing(1);
    EXPECT_EQ(caveats_of_group(), "") << "it was unfenced in this epoch";
}

TEST(HeldHighWatermark, explains_only_a_start_of_a_producer_that_failed_while_it_was_held) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].transactional_id = "pay";
    ScriptedTrial trial(setup);
    trial.use_partition("__transaction_state-0");
    trial.begin();
    trial.crash("broker-3");
    trial.decide({.isr = {1, 2}});
    trial.phase(Phase::kHealing);
    trial.append(1, 0, 0);
    trial.copy(2, 0, 0);
    const model::CallFailed timeout{"initTransactions", "REQUEST_TIMED_OUT", ""};
    const sim::EventId while_held = trial.tell("producer-1", timeout);
    trial.high_watermark(1, 1);
    const sim::EventId later = trial.tell("producer-1", timeout);
    const Scope start{.client = "producer-1", .transactional_id = "pay"};
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, start, while_held),
              "high-watermark-waits-for-follower");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, start, later), "");
}

TEST(HeldHighWatermark, explains_nothing_if_the_logs_are_unknown) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].transactional_id = "pay";
    setup.sees_nodes = false;
    ScriptedTrial trial(setup);
    trial.use_partition("__transaction_state-0");
    trial.begin();
    const sim::EventId failed =
        trial.tell("producer-1", model::CallFailed{"initTransactions", "REQUEST_TIMED_OUT", ""});
    const Scope start{.client = "producer-1", .transactional_id = "pay"};
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, start, failed), "");
}

class LogInTwoDirectories : public RecoveryAfterFaults {
protected:
    std::string status_after_restart() {
        trial.crash("broker-2");
        trial.start("broker-2");
        trial.tell("broker-2", model::NodeFailed{2, "any text", true});
        trial.crash("broker-2");
        return in_short(heal(sim::Duration::seconds(60), "broker-2 is down"));
    }
};

TEST_F(LogInTwoDirectories, needs_an_operator_after_a_directory_had_failed) {
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_EQ(status_after_restart(), "violated* log-in-two-directories");
}

TEST_F(LogInTwoDirectories, is_a_violation_if_no_directory_had_failed) {
    EXPECT_EQ(status_after_restart(), "violated*");
}

class LateRegistration : public RecoveryAfterFaults {
protected:
    /// Broker 2 has epoch 14. Returns the status if a controller accepts one more registration.
    std::string status_after(std::string incarnation) {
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
        return in_short(heal(sim::Duration::seconds(60), "broker-2 is starting"));
    }
};

TEST_F(LateRegistration, of_an_earlier_process_locks_the_broker_out) {
    EXPECT_EQ(status_after("ended"), "violated* late-broker-registration");
}

TEST_F(LateRegistration, of_the_running_process_does_not_lock_the_broker_out) {
    EXPECT_EQ(status_after("running"), "violated*");
}

TEST_F(RecoveryAfterFaults, a_node_can_read_its_files_after_a_power_loss_if_its_syncs_worked) {
    trial.lose_power("broker-2");
    trial.start("broker-2");
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "parse", .error = "io"});
    trial.crash("broker-2");
    EXPECT_EQ(in_short(heal(sim::Duration::seconds(60), "broker-2 is down")), "violated*");
}

}  // namespace
}  // namespace assize::checkers
