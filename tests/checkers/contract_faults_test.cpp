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

// --- Clients that are stuck.

TEST(ContractFaults, only_a_damaged_record_that_a_follower_serves_stops_its_consumers) {
    ToldTrial trial;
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
        return trial.judge().contract().excuse_for_stuck_reader("orders-0");
    };
    EXPECT_FALSE(serve(3));
    EXPECT_TRUE(serve(2));
}

TEST(ContractFaults, a_consumer_finds_the_cluster_unless_it_never_bootstraps_again) {
    TrialSetup setup = ToldTrial::usual();
    setup.consumers = {{.name = "consumer-1"}, {.name = "consumer-2", .rebootstraps = false}};
    ToldTrial trial(setup);
    trial.begin();
    const Contract& contract = trial.judge().contract();
    EXPECT_FALSE(contract.excuse_for_lost_consumer("consumer-2"));
    trial.crash("broker-1");
    EXPECT_TRUE(contract.excuse_for_lost_consumer("consumer-2"));
    EXPECT_FALSE(contract.excuse_for_lost_consumer("consumer-1"));
}

TrialSetup with_pipeline() {
    TrialSetup setup = ToldTrial::usual();
    setup.pipelines = {
        {.group = "sums", .workers = {"producer-1"}, .inputs = {}, .output = "orders"}};
    return setup;
}

sim::HostId start_worker(ToldTrial& trial) {
    trial.begin();
    trial.start("producer-1");
    return sim::HostId(
        static_cast<std::uint32_t>(trial.judge().contract().processes().find("producer-1").host));
}

TEST(ContractFaults, timestamps_may_be_refused_only_after_clock_jumps_of_an_hour) {
    ToldTrial trial(with_pipeline());
    const sim::WallClockJumped jump{.host = start_worker(trial),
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

TEST(ContractFaults, only_the_end_offset_of_a_replaced_leader_may_be_stale) {
    const TrialSetup setup = with_pipeline();
    ToldTrial trial(setup);
    const sim::HostId worker = start_worker(trial);
    const auto answer = [&](std::string_view broker) {
        trial.tell(broker, model::MessageSent{.api = "ListOffsets",
                                              .side = model::MessageSide::kResponse,
                                              .peer = worker,
                                              .correlation_id = 1,
                                              .bytes = 50,
                                              .error = std::nullopt});
        return trial.judge().contract().excuse_for_stale_state("producer-1",
                                                               setup.pipelines.front());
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
