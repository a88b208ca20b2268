#include "checkers/contract/contract.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

struct Row {
    const char* what;
    ProducerSetup producer;
    bool survives;  // durability.acked-survives, delivery.at-least-once
    bool once;      // delivery.at-most-once
    bool in_order;  // order.producer, order.key
};

ProducerSetup producer(std::int32_t acks, std::int64_t retries, std::int32_t in_flight,
                       bool idempotence) {
    return {.name = "producer-1",
            .acks = acks,
            .retries = retries,
            .max_in_flight = in_flight,
            .enable_idempotence = idempotence};
}

const std::vector<Row> kTable = {
    {"acks=all, as by default without idempotence", producer(-1, 9, 5, false), true, false, false},
    {"acks=all, retries=0", producer(-1, 0, 5, false), true, true, true},
    {"acks=all, one in flight", producer(-1, 9, 1, false), true, false, true},
    {"acks=all, idempotent", producer(-1, 9, 5, true), true, true, true},
    {"acks=1", producer(1, 9, 5, false), false, false, false},
    {"acks=1, retries=0", producer(1, 0, 5, false), false, true, true},
    {"acks=1, one in flight", producer(1, 9, 1, false), false, false, true},
    {"acks=0", producer(0, 9, 5, false), false, false, false},
    {"acks=0, retries=0", producer(0, 0, 1, false), false, true, true},
};

bool is_guaranteed(const Contract& contract, Property property) {
    return contract.of(property).guaranteed == Guaranteed::kYes;
}

TEST(Contract, what_a_producer_is_guaranteed_follows_from_its_settings) {
    for (const Row& row : kTable) {
        RunConfig setup = ScriptedTrial::usual();
        setup.producers = {row.producer};
        ScriptedTrial trial(setup);
        const Contract& contract = trial.judge().contract();
        EXPECT_EQ(is_guaranteed(contract, Property::kAckedSurvives), row.survives) << row.what;
        EXPECT_EQ(is_guaranteed(contract, Property::kAtLeastOnce), row.survives) << row.what;
        EXPECT_EQ(is_guaranteed(contract, Property::kAtMostOnce), row.once) << row.what;
        EXPECT_EQ(is_guaranteed(contract, Property::kExactlyOnce), row.survives && row.once)
            << row.what;
        EXPECT_EQ(is_guaranteed(contract, Property::kOrderProducer), row.in_order) << row.what;
        EXPECT_EQ(is_guaranteed(contract, Property::kOrderKey), row.in_order) << row.what;
    }
}

TEST(Contract, unconditional_guarantees_are_guaranteed_under_any_configuration) {
    for (const Row& row : kTable) {
        RunConfig setup = ScriptedTrial::usual();
        setup.producers = {row.producer};
        setup.topics[0].unclean_leader_election = true;
        ScriptedTrial trial(setup);
        for (const Property name :
             {Property::kNoPhantom, Property::kOrderPartition, Property::kLogIntegrity,
              Property::kLogMatching, Property::kHighWatermark, Property::kLeaderCompleteness,
              Property::kOneLeaderPerEpoch, Property::kMetadataDurable, Property::kSendsEnd,
              Property::kProducerSequence, Property::kBrokerLifecycle, Property::kQuorumProtocol}) {
            EXPECT_TRUE(is_guaranteed(trial.judge().contract(), name))
                << to_string(name) << ", " << row.what;
        }
    }
}

TEST(Contract, what_is_guaranteed_to_one_producer_is_guaranteed_in_the_run) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers = {producer(1, 9, 5, false), producer(-1, 9, 5, false)};
    setup.producers[1].name = "producer-2";
    ScriptedTrial trial(setup);
    const Contract& contract = trial.judge().contract();
    EXPECT_TRUE(is_guaranteed(contract, Property::kAckedSurvives));
    Violation lost{Anomaly::kLostWrite, {}, sim::EventId(1), nullptr};
    for (const ProducerSetup& each : setup.producers) {
        lost.producer = each.name;
        EXPECT_EQ(contract.of(Property::kAckedSurvives, lost).is_guaranteed(), each.acks == -1);
    }
}

TEST(Contract, recovery_is_guaranteed_once_the_faults_are_healed) {
    ScriptedTrial trial;
    trial.phase(model::Phase::kFaults);
    EXPECT_FALSE(is_guaranteed(trial.judge().contract(), Property::kClusterRecovers));
    EXPECT_FALSE(is_guaranteed(trial.judge().contract(), Property::kConsumersCatchUp));
    trial.phase(model::Phase::kHealing);
    EXPECT_TRUE(is_guaranteed(trial.judge().contract(), Property::kClusterRecovers));
    EXPECT_TRUE(is_guaranteed(trial.judge().contract(), Property::kConsumersCatchUp));
}

// --- Faults.

TEST(Contract, faults_change_no_guarantee) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers = {{.name = "producer-1", .retries = 0}};
    setup.nodes[1].is_voter = setup.nodes[2].is_voter = false;
    ScriptedTrial faulty(setup), quiet(setup);
    for (const char* name : {"broker-1", "broker-2", "broker-3"}) faulty.lose_power(name);
    faulty.damage_message("broker-1", "broker-2");
    faulty.tell("producer-1",
                model::ProducerBatchSplit{.partition = "orders-0", .batch = 1, .records = 2});
    for (const auto& each : quiet.finish().properties) {
        const Property property = find_property(each.name)->property;
        EXPECT_EQ(faulty.judge().contract().of(property).guaranteed,
                  quiet.judge().contract().of(property).guaranteed)
            << each.name;
    }
    EXPECT_TRUE(is_guaranteed(faulty.judge().contract(), Property::kMetadataDurable));
}

}  // namespace
}  // namespace assize::checkers
