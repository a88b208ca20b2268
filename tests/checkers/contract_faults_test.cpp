// What Kafka does not promise after certain faults: for each a history that is accepted, and one
// that is not.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/contract.h"
#include "checkers/property.h"
#include "sim/facts.h"
#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

bool is_promised(ToldTrial& trial, std::string_view property) {
    return trial.judge().contract().of(property).promise == Promise::kPromised;
}

// --- Bits that flip on the network.

TEST(ContractFaults, a_damaged_message_between_brokers_can_break_all_but_the_records_themselves) {
    ToldTrial trial;
    trial.damage_message("broker-1", "broker-2");
    EXPECT_FALSE(is_promised(trial, property::kHighWatermark));
    EXPECT_FALSE(is_promised(trial, property::kAckedSurvives));
    EXPECT_TRUE(is_promised(trial, property::kLogIntegrity));
    EXPECT_TRUE(is_promised(trial, property::kNoPhantom));
    EXPECT_THAT(trial.judge().contract().of(property::kHighWatermark).reason,
                HasSubstr("bits flipped in a Fetch response from broker-1 to broker-2"));
}

TEST(ContractFaults, one_to_a_client_breaks_only_what_clients_see) {
    ToldTrial trial;
    trial.damage_message("broker-1", "consumer-1");
    EXPECT_TRUE(is_promised(trial, property::kHighWatermark));
    EXPECT_FALSE(is_promised(trial, property::kAtLeastOnce));
}

TEST(ContractFaults, what_broke_before_the_message_was_damaged_was_promised) {
    ToldTrial trial;
    trial.begin();
    trial.write(0);
    trial.truncate(2, 0);
    trial.elect(2, 1, {2, 3});
    trial.damage_message("broker-1", "broker-2");
    EXPECT_EQ(trial.about(property::kLeaderCompleteness).promise, Promise::kPromised);
}

// --- Batches that are split.

TEST(ContractFaults, a_batch_that_is_split_may_come_after_later_ones_without_any_retry) {
    TrialSetup setup = ToldTrial::usual();
    setup.producers = {{.name = "producer-1", .retries = 0}};
    ToldTrial trial(setup);
    EXPECT_TRUE(is_promised(trial, property::kOrderProducer));
    trial.tell("producer-1",
               model::ProducerBatchSplit{.partition = "orders-0", .batch = 1, .records = 2});
    EXPECT_FALSE(is_promised(trial, property::kOrderProducer));
    EXPECT_TRUE(is_promised(trial, property::kAtMostOnce));
}

TEST(ContractFaults, an_idempotent_producer_keeps_the_order_of_split_batches) {
    TrialSetup setup = ToldTrial::usual();
    setup.producers = {{.name = "producer-1", .enable_idempotence = true}};
    ToldTrial trial(setup);
    trial.tell("producer-1",
               model::ProducerBatchSplit{.partition = "orders-0", .batch = 1, .records = 2});
    EXPECT_TRUE(is_promised(trial, property::kOrderProducer));
}

// --- Recovery.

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
        return trial.about(property::kClusterRecovers);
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

TEST_F(RecoveryAfterFaults, after_the_check_there_is_a_leader) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(301), "orders-0 has no leader");
    EXPECT_EQ(verdict.status, Status::kViolated);
    EXPECT_EQ(verdict.promise, Promise::kPromised);
}

TEST_F(RecoveryAfterFaults, one_that_has_its_disk_is_elected_at_once) {
    lose_leader();
    const auto verdict = heal(sim::Duration::seconds(60), "orders-0 has no leader");
    EXPECT_EQ(verdict.status, Status::kViolated);
}

TEST_F(RecoveryAfterFaults, followers_cannot_copy_a_damaged_record) {
    trial.decide({.isr = {1, 2}});
    trial.rot("broker-1");
    const auto verdict = heal(sim::Duration::seconds(60), "the ISR of orders-0 is {1 2}");
    EXPECT_EQ(verdict.promise, Promise::kNone);
    EXPECT_THAT(verdict.reason, HasSubstr("orders-0@0 is damaged on the disk of its leader"));
}

TEST_F(RecoveryAfterFaults, one_on_the_disk_of_a_follower_hinders_nobody) {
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
    EXPECT_EQ(trial.about(property::kClusterRecovers).promise, Promise::kNone);
}

TEST_F(RecoveryAfterFaults, a_follower_may_refuse_a_batch_only_after_delete_records) {
    const Contract& contract = trial.judge().contract();
    trial.tell("broker-3", model::FetcherStopped{.broker = model::BrokerId(3),
                                                 .topic_id = ToldTrial::kTopicId,
                                                 .leader = model::BrokerId(1),
                                                 .leader_epoch = model::LeaderEpoch(0),
                                                 .reason = "OFFSET_OUT_OF_RANGE"});
    EXPECT_FALSE(contract.excuse_for_lagging_replicas("orders-0"));
    trial.delete_below(1, model::LogStartReason::kDeleteRecords);
    EXPECT_TRUE(contract.excuse_for_lagging_replicas("orders-0"));
    trial.elect(2, 1, {1, 2});
    EXPECT_FALSE(contract.excuse_for_lagging_replicas("orders-0"));
}

TEST_F(RecoveryAfterFaults, a_replica_in_a_failed_directory_does_not_count_for_the_minimum) {
    const Contract& contract = trial.judge().contract();
    trial.crash("broker-3");
    trial.decide({.isr = {1}});
    EXPECT_FALSE(contract.excuse_for_refused_writes("orders"));
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_TRUE(contract.excuse_for_refused_writes("orders"));
}

class LogInTwoDirectories : public RecoveryAfterFaults {
protected:
    Promise promise_after_restart() {
        trial.crash("broker-2");
        trial.start("broker-2");
        trial.tell("broker-2", model::NodeFailed{2, "another log directory has a log of this"});
        trial.crash("broker-2");
        return heal(sim::Duration::seconds(60), "broker-2 is down").promise;
    }
};

TEST_F(LogInTwoDirectories, needs_an_operator_after_a_directory_had_failed) {
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "read", .error = "io"});
    EXPECT_EQ(promise_after_restart(), Promise::kNone);
}

TEST_F(LogInTwoDirectories, is_a_violation_without_that) {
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

TEST_F(LateRegistration, of_the_running_process_does_not) {
    EXPECT_EQ(promise_after("running"), Promise::kPromised);
}

// --- Clients that are stuck.

TEST(ContractFaults, only_a_damaged_record_that_a_follower_serves_stops_its_consumers) {
    TrialSetup setup = ToldTrial::usual();
    for (NodeSetup& node : setup.nodes) node.rack = "a";
    setup.consumers = {{.name = "consumer-1", .rack = "a"}, {.name = "consumer-2", .rack = "b"}};
    ToldTrial trial(setup);
    const Contract& contract = trial.judge().contract();
    trial.begin();
    trial.write(0);
    trial.rot("broker-2");
    trial.phase(Phase::kHealing);
    const auto serve = [&](std::int32_t broker) {
        trial.tell("broker-" + std::to_string(broker),
                   model::FollowerReadServed{.broker = model::BrokerId(broker),
                                             .topic_id = ToldTrial::kTopicId,
                                             .leader_epoch = model::LeaderEpoch(0),
                                             .begin = model::Offset(0),
                                             .end = model::Offset(1),
                                             .high_watermark = model::Offset(1)});
        return contract.excuse_for_stuck_reader("consumer-1", "orders-0", 0);
    };
    EXPECT_FALSE(serve(3));
    EXPECT_TRUE(serve(2));
    EXPECT_FALSE(contract.excuse_for_stuck_reader("consumer-2", "orders-0", 0)) << "another rack";
    EXPECT_FALSE(contract.excuse_for_stuck_reader("consumer-1", "orders-0", 1)) << "behind it";
}

sim::HostId start_client(ToldTrial& trial, std::string_view name) {
    trial.begin();
    trial.start(name);
    return sim::HostId(
        static_cast<std::uint32_t>(trial.judge().contract().processes().find(name).host));
}

sim::EventId respond(ToldTrial& trial, std::string_view broker, std::string_view api,
                     sim::HostId client) {
    return trial.tell(broker, model::MessageSent{.api = api,
                                                 .side = model::MessageSide::kResponse,
                                                 .peer = client,
                                                 .correlation_id = 1,
                                                 .bytes = 50,
                                                 .error = std::nullopt});
}

TEST(ContractFaults, a_consumer_finds_the_cluster_unless_it_never_bootstraps_again) {
    TrialSetup setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1"}, {.name = "consumer-2", .rebootstraps = false}};
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "consumer-2");
    const Contract& contract = trial.judge().contract();
    EXPECT_FALSE(contract.excuse_for_lost_consumer("consumer-2"));
    trial.crash("broker-1");
    EXPECT_TRUE(contract.excuse_for_lost_consumer("consumer-2"));
    EXPECT_FALSE(contract.excuse_for_lost_consumer("consumer-1"));
    trial.phase(Phase::kFinalCheck);
    respond(trial, "broker-2", "Metadata", host);
    EXPECT_FALSE(contract.excuse_for_lost_consumer("consumer-2")) << "it has found a broker";
}

TEST(ContractFaults, a_group_has_no_coordinator_if_too_few_brokers_run_to_create_its_topic) {
    TrialSetup setup = ToldTrial::usual();
    setup.topics.push_back({.name = "__consumer_offsets", .replication_factor = 3});
    ToldTrial trial(setup);
    trial.begin();
    const Contract& contract = trial.judge().contract();
    EXPECT_FALSE(contract.excuse_for_stuck_group("billing"));
    trial.crash("broker-3");
    EXPECT_THAT(contract.excuse_for_stuck_group("billing").value_or(""),
                HasSubstr("__consumer_offsets cannot be created"));
}

TEST(ContractFaults, only_a_member_that_is_too_slow_after_the_faults_stops_its_group) {
    ToldTrial trial;
    trial.begin();
    const auto rejoin = [&](std::string_view reason) {
        trial.tell("consumer-1", model::ConsumerRebalanceBegan{"billing", "", -1, reason});
        return trial.judge().contract().excuse_for_stuck_group("billing");
    };
    EXPECT_FALSE(rejoin("poll() was not called in time"));
    trial.phase(Phase::kFinalCheck);
    EXPECT_FALSE(rejoin("the group rebalances"));
    EXPECT_TRUE(rejoin("poll() was not called in time"));
    EXPECT_FALSE(trial.judge().contract().excuse_for_stuck_group("shipping"));
}

TEST(ContractFaults, a_member_with_an_invalid_session_timeout_cannot_join) {
    for (const bool is_valid : {true, false}) {
        TrialSetup setup = ToldTrial::usual();
        setup.consumers = {{.name = "consumer-1",
                            .membership = MembershipSetup{.group = "billing",
                                                          .is_session_timeout_valid = is_valid}}};
        ToldTrial trial(setup);
        trial.begin();
        EXPECT_NE(trial.judge().contract().excuse_for_stuck_group("billing").has_value(), is_valid);
    }
}

bool may_miss_assignment(std::initializer_list<std::int32_t> ids) {
    TrialSetup setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1", .membership = MembershipSetup{.group = "billing"}}};
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "consumer-1");
    for (const std::int32_t id : ids) {
        if (id == 0) trial.start("consumer-1");
        trial.tell("broker-1", model::MessageReceived{.api = "ConsumerGroupHeartbeat",
                                                      .side = model::MessageSide::kRequest,
                                                      .peer = host,
                                                      .correlation_id = id,
                                                      .bytes = 50});
    }
    return trial.judge().contract().excuse_for_stuck_group("billing").has_value();
}

TEST(ContractFaults, a_member_may_miss_its_assignment_only_after_a_late_heartbeat) {
    EXPECT_FALSE(may_miss_assignment({7, 8, 9}));
    EXPECT_FALSE(may_miss_assignment({7, 8, 0, 1})) << "a restart";
    EXPECT_TRUE(may_miss_assignment({8, 7, 9}));
}

TrialSetup with_pipeline() {
    TrialSetup setup = ToldTrial::usual();
    setup.pipelines = {
        {.group = "sums", .workers = {"producer-1"}, .inputs = {}, .output = "orders"}};
    return setup;
}

TEST(ContractFaults, timestamps_may_be_refused_only_after_clock_jumps_of_an_hour) {
    ToldTrial trial(with_pipeline());
    const sim::WallClockJumped jump{.host = start_client(trial, "producer-1"),
                                    .by = sim::Duration::seconds(2000)};
    trial.tell("producer-1", jump);
    trial.phase(Phase::kHealing);
    trial.tell("producer-1", model::ProducerBatchFailed{.partition = "orders-0",
                                                        .batch = 1,
                                                        .records = 1,
                                                        .error = "INVALID_TIMESTAMP",
                                                        .maybe_written = false});
    EXPECT_FALSE(trial.judge().contract().excuse_for_stuck_group("sums"));
    trial.tell("producer-1", jump);
    EXPECT_TRUE(trial.judge().contract().excuse_for_stuck_group("sums"));
}

TEST(ContractFaults, a_transaction_may_time_out_as_much_later_as_the_clock_has_jumped) {
    TrialSetup setup = ToldTrial::usual();
    setup.topics.push_back({.name = "__transaction_state"});
    ToldTrial trial(setup);
    const sim::HostId host = start_client(trial, "broker-1");
    trial.decide({}, "__transaction_state-0");
    trial.tell("broker-1", sim::WallClockJumped{.host = host, .by = sim::Duration::seconds(-100)});
    EXPECT_TRUE(trial.judge().contract().excuse_for_late_timeout(sim::Duration::seconds(99)));
    EXPECT_FALSE(trial.judge().contract().excuse_for_late_timeout(sim::Duration::seconds(101)));
}

TEST(ContractFaults, sequence_numbers_stay_wrong_only_after_an_expiry_and_without_new_epochs) {
    for (const std::int32_t version : {1, 2}) {
        TrialSetup setup = with_pipeline();
        setup.transaction_version = version;
        ToldTrial trial(setup);
        trial.begin();
        trial.phase(Phase::kFinalCheck);
        trial.tell("producer-1", model::ProducerBatchFailed{.partition = "orders-0",
                                                            .batch = 1,
                                                            .records = 1,
                                                            .error = "OUT_OF_ORDER_SEQUENCE_NUMBER",
                                                            .maybe_written = false});
        const Contract& contract = trial.judge().contract();
        EXPECT_FALSE(contract.excuse_for_stuck_group("sums"));
        model::ProducersExpired expired{};
        expired.broker = 1;
        expired.topic_id = ToldTrial::kTopicId;
        trial.tell("broker-1", expired);
        EXPECT_EQ(contract.excuse_for_stuck_group("sums").has_value(), version == 1);
    }
}

TEST(ContractFaults, only_the_end_offset_of_a_replaced_leader_may_be_stale) {
    const TrialSetup setup = with_pipeline();
    ToldTrial trial(setup);
    const sim::HostId worker = start_client(trial, "producer-1");
    const auto answer = [&](std::string_view broker) {
        const sim::EventId sent = respond(trial, broker, "ListOffsets", worker);
        const Contract& contract = trial.judge().contract();
        const PipelineSetup& pipeline = setup.pipelines.front();
        EXPECT_FALSE(contract.excuse_for_stale_state("producer-1", pipeline, sent))
            << "earlier results";
        EXPECT_FALSE(contract.excuse_for_stale_reset("producer-1", "orders-0", sent));
        return contract.excuse_for_stale_state("producer-1", pipeline,
                                               sim::EventId(sent.value() + 1));
    };
    EXPECT_FALSE(answer("broker-1"));
    trial.elect(2, 1, {2, 3});
    EXPECT_FALSE(answer("broker-2"));
    EXPECT_TRUE(answer("broker-1"));
}

TEST(ContractFaults, a_node_can_read_its_files_after_a_power_loss_if_its_syncs_worked) {
    ToldTrial trial;
    trial.begin();
    trial.lose_power("broker-2");
    trial.start("broker-2");
    trial.tell("broker-2", model::LogDirectoryFailed{
                               .broker = 2, .path = "/data", .operation = "parse", .error = "io"});
    trial.crash("broker-2");
    EXPECT_FALSE(trial.judge().contract().excuse_for_failing_node("broker-2"));
}

}  // namespace
}  // namespace assize::checkers
