// What Kafka does not promise after certain faults: for each a history that is accepted, and one
// that is not.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/caveats/stuck_partitions.h"
#include "checkers/contract/contract.h"
#include "checkers/properties/property.h"
#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using testing::HasSubstr;

bool is_promised(ToldTrial& trial, Property property) {
    return trial.judge().contract().of(property).promise == Promise::kPromised;
}

// --- Bits that flip on the network.

TEST(ContractFaults, a_damaged_message_between_brokers_can_break_all_but_the_records_themselves) {
    ToldTrial trial;
    trial.damage_message("broker-1", "broker-2");
    EXPECT_FALSE(is_promised(trial, Property::kHighWatermark));
    EXPECT_FALSE(is_promised(trial, Property::kAckedSurvives));
    EXPECT_TRUE(is_promised(trial, Property::kLogIntegrity));
    EXPECT_TRUE(is_promised(trial, Property::kNoPhantom));
    EXPECT_THAT(trial.judge().contract().of(Property::kHighWatermark).reason,
                HasSubstr("bits flipped in a Fetch response from broker-1 to broker-2"));
}

TEST(ContractFaults, a_damaged_message_to_a_client_breaks_only_what_clients_see) {
    ToldTrial trial;
    trial.damage_message("broker-1", "consumer-1");
    EXPECT_TRUE(is_promised(trial, Property::kHighWatermark));
    EXPECT_FALSE(is_promised(trial, Property::kAtLeastOnce));
}

TEST(ContractFaults, what_broke_before_the_message_was_damaged_was_promised) {
    ToldTrial trial;
    trial.begin();
    trial.write(0);
    trial.truncate(2, 0);
    trial.elect(2, 1, {2, 3});
    trial.damage_message("broker-1", "broker-2");
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).promise, Promise::kPromised);
}

// --- Bits that flip on a disk.

TEST(ContractFaults, a_leader_may_miss_only_the_markers_that_it_has_to_read_behind_the_damage) {
    ToldTrial trial;
    trial.begin();
    const sim::EventId written = trial.write(0);
    const auto may_miss = [&](std::int64_t offset, sim::EventId marker, sim::EventId at) {
        const Contract& contract = trial.judge().contract();
        return contract.excuse_by_unread_marker({"orders-0", offset, marker}, at).has_value();
    };
    trial.rot("broker-2");
    EXPECT_FALSE(may_miss(0, written, trial.write(1))) << "another replica leads";
    trial.elect(2, 1);
    const StuckPartitions& partitions = trial.judge().contract().stuck_partitions();
    EXPECT_FALSE(partitions.excuse_for_low_stable_offset("orders-0", 0));
    EXPECT_FALSE(may_miss(0, written, trial.elect(1, 2))) << "it has not read its log";
    trial.truncate(2, 1);
    const sim::EventId elected = trial.elect(2, 3);
    EXPECT_TRUE(partitions.excuse_for_low_stable_offset("orders-0", 0));
    const sim::EventId later = trial.write(1, 2, 3);
    const sim::EventId end = trial.elect(3, 4);
    EXPECT_TRUE(may_miss(0, written, later));
    EXPECT_FALSE(may_miss(-1, written, later)) << "before the damage";
    EXPECT_FALSE(may_miss(0, written, elected)) << "before it led";
    EXPECT_FALSE(may_miss(1, later, end)) << "it wrote that marker itself";
}

// --- Records that are lost.

TEST(ContractFaults, an_allowed_loss_of_records_does_not_let_a_reader_step_back) {
    ToldTrial trial;
    trial.begin();
    trial.assign("consumer-1", 0);
    trial.write(0);
    trial.deliver("consumer-1", 0, ToldTrial::value_of(0));
    for (const std::int32_t broker : {1, 2, 3}) trial.lose_from(broker, 0);
    trial.elect(2, 1);
    ASSERT_TRUE(trial.judge().contract().excuse_for_loss("orders-0", 0));
    trial.deliver("consumer-1", 0, ToldTrial::value_of(0));
    const PropertyVerdict verdict = trial.about(Property::kOrderPartition);
    EXPECT_EQ(verdict.status, Status::kViolated);
    EXPECT_EQ(verdict.promise, Promise::kPromised);
}

// --- Batches that are split.

TEST(ContractFaults, a_batch_that_is_split_may_come_after_later_ones_without_any_retry) {
    RunConfig setup = ToldTrial::usual();
    setup.producers = {{.name = "producer-1", .retries = 0}};
    ToldTrial trial(setup);
    EXPECT_TRUE(is_promised(trial, Property::kOrderProducer));
    trial.tell("producer-1",
               model::ProducerBatchSplit{.partition = "orders-0", .batch = 1, .records = 2});
    EXPECT_FALSE(is_promised(trial, Property::kOrderProducer));
    EXPECT_TRUE(is_promised(trial, Property::kAtMostOnce));
}

TEST(ContractFaults, an_idempotent_producer_keeps_the_order_of_split_batches) {
    RunConfig setup = ToldTrial::usual();
    setup.producers = {{.name = "producer-1", .enable_idempotence = true}};
    ToldTrial trial(setup);
    trial.tell("producer-1",
               model::ProducerBatchSplit{.partition = "orders-0", .batch = 1, .records = 2});
    EXPECT_TRUE(is_promised(trial, Property::kOrderProducer));
}

}  // namespace
}  // namespace assize::checkers
