// Bits that flip on the network.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

TEST(DamagedMessage, between_brokers_can_break_all_but_the_records_themselves) {
    ScriptedTrial trial;
    trial.begin();
    trial.damage_message("broker-1", "broker-2");
    EXPECT_EQ(trial.caveats_of_loss(0), "damaged-node-message");
    EXPECT_EQ(trial.caveats(Anomaly::kLocalInvariant, {.partition = "orders-0"}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kUnexpectedRead, {.partition = "orders-0"}), "");
    trial.write(0, 1, 0, {1});
    EXPECT_EQ(trial.status(Property::kHighWatermark), "violated damaged-node-message");
    EXPECT_EQ(trial.about(Property::kHighWatermark).reason,
              "bits flipped in a Fetch response from broker-1 to broker-2");
}

TEST(DamagedMessage, between_brokers_breaks_only_the_partitions_that_both_have) {
    ScriptedTrial trial;
    trial.begin();
    trial.damage_message("broker-1", "broker-2");
    EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = "orders-0"}),
              "damaged-node-message");
    for (const char* other : {"other-0", "__cluster_metadata-0"})
        EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = other}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-3"}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kTwoOwners, {.group = "billing"}), "");
    EXPECT_FALSE(trial.finish().has_unscoped_caveat);
}

TEST(DamagedMessage, between_voters_can_break_everything_only_on_the_port_of_a_controller) {
    RunConfig setup = ScriptedTrial::usual();
    setup.controller_port = 9093;
    for (const sim::Port port : {sim::Port(9093), sim::Port(9094)}) {
        ScriptedTrial trial(setup);
        trial.begin();
        trial.tell("broker-2",
                   sim::ConnectionOpened{sim::ConnectionId(1), trial.host("broker-2"),
                                         sim::Port(40000), trial.host("broker-1"), port});
        trial.damage_message("broker-1", "broker-2");
        EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = "other-0"}),
                  port == sim::Port(9093) ? "damaged-node-message" : "");
    }
}

TEST(DamagedMessage, to_a_client_breaks_only_what_that_client_sees_from_then_on) {
    ScriptedTrial trial;
    const sim::EventId before = trial.decide({});
    trial.damage_message("broker-1", "consumer-1");
    EXPECT_EQ(trial.caveats(Anomaly::kPollSkip, {.client = "consumer-1"}),
              "damaged-client-message");
    EXPECT_EQ(trial.caveats(Anomaly::kPollSkip, {.client = "consumer-1"}, before), "");
    EXPECT_EQ(trial.caveats(Anomaly::kPollSkip, {.client = "consumer-2"}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kDuplicateWrite, {.client = "producer-1"}), "");
    EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = "orders-0"}), "");
    EXPECT_FALSE(trial.finish().has_unscoped_caveat);
}

TEST(DamagedMessage, lets_sends_expire_only_if_their_producer_has_received_it) {
    const Scope stuck{.partition = "orders-0", .client = "producer-1"};
    ScriptedTrial trial;
    trial.damage_message("producer-1", "broker-1");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, stuck), "");
    trial.damage_message("broker-1", "producer-1");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, stuck), "damaged-client-message");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, {.client = "producer-1"}), "")
        << "a send that exceeds its timeouts";
}

TEST(DamagedMessage, can_keep_only_its_receiver_from_starting_transactions) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].transactional_id = "pay";
    const Scope stuck{.client = "producer-1", .transactional_id = "pay"};
    ScriptedTrial trial(setup);
    trial.damage_message("producer-1", "broker-1", "InitProducerId");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, stuck), "");
    trial.damage_message("broker-1", "producer-1", "InitProducerId");
    EXPECT_EQ(trial.caveats(Anomaly::kLateSend, stuck), "damaged-client-message");
}

/// consumer-1 gets record 0 at an offset that it never had, and then at its own.
std::string duplicate_after_damage_for(const char* receiver) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].enable_idempotence = true;
    ScriptedTrial trial(setup);
    trial.begin();
    trial.write(0);
    trial.assign("consumer-1");
    trial.damage_message("broker-1", receiver);
    trial.deliver("consumer-1", 64, ScriptedTrial::value_of(0));
    trial.tell("consumer-1", model::ConsumerPositionSet{.partition = ScriptedTrial::kPartition,
                                                        .position_before = model::Offset(65),
                                                        .position_after = model::Offset(0),
                                                        .reason = model::PositionReason::kReset});
    trial.deliver("consumer-1", 0, ScriptedTrial::value_of(0));
    trial.read({0}, 1);
    return trial.status(Property::kAtMostOnce);
}

TEST(DamagedMessage, explains_a_record_at_a_second_offset_only_for_its_receiver) {
    EXPECT_EQ(duplicate_after_damage_for("consumer-1"), "violated damaged-client-message");
    EXPECT_EQ(duplicate_after_damage_for("consumer-2"), "violated*");
}

/// Record 0 is written and read, but its send fails.
std::string denial_after_damage(const char* receiver, const char* api, bool is_waiting = true) {
    ScriptedTrial trial;
    trial.begin();
    if (!is_waiting) trial.damage_message("broker-1", receiver, api);
    trial.invoke(0);
    trial.append(1, 0, 0);
    for (const std::int32_t follower : {2, 3}) trial.copy(follower, 0, 0);
    trial.high_watermark(1, 1);
    if (is_waiting) trial.damage_message("broker-1", receiver, api);
    trial.end_send(0, std::nullopt, model::SendOutcome::kFail, "INVALID_TIMESTAMP");
    trial.read({0}, 1);
    return trial.status(Property::kNoPhantom);
}

TEST(DamagedMessage, explains_a_false_failure_only_of_a_send_that_waited_for_it) {
    EXPECT_EQ(denial_after_damage("producer-1", "Produce"), "violated damaged-client-message");
    EXPECT_EQ(denial_after_damage("producer-1", "Produce", false), "violated*");
    EXPECT_EQ(denial_after_damage("producer-1", "Metadata"), "violated*");
    EXPECT_EQ(denial_after_damage("producer-2", "Produce"), "violated*");
    EXPECT_EQ(denial_after_damage("broker-2", "Fetch"), "violated*");
}

/// consumer-1 gets a damaged response, and then takes a partition that was not assigned to it.
std::string wrong_assignment_after_damage(const char* api) {
    RunConfig setup = ScriptedTrial::usual();
    setup.consumers = {{.name = "consumer-1", .membership = MembershipSetup{.group = "billing"}}};
    ScriptedTrial trial(setup);
    trial.begin();
    trial.tell("broker-1", model::MemberAssigned{"billing", "ann", 0, 1, "orders-0"});
    trial.damage_message("broker-1", "consumer-1", api);
    trial.tell("consumer-1", model::PartitionAssigned{"billing", "orders-128", "ann", 1});
    return trial.status(Property::kGroupProtocol);
}

TEST(DamagedMessage, explains_a_wrong_assignment_only_if_it_contained_the_assignment) {
    EXPECT_EQ(wrong_assignment_after_damage("SyncGroup"), "violated damaged-client-message");
    EXPECT_EQ(wrong_assignment_after_damage("Heartbeat"), "violated*");
}

TEST(DamagedMessage, can_move_a_record_to_another_partition_but_cannot_change_it) {
    const Scope read{.partition = "orders-0", .client = "producer-1", .peer = "consumer-1"};
    ScriptedTrial trial;
    trial.damage_message("broker-1", "consumer-1");
    EXPECT_EQ(trial.caveats(Anomaly::kWrongPartition, read), "damaged-client-message");
    EXPECT_EQ(trial.caveats(Anomaly::kUnexpectedRead, read), "");
}

TEST(DamagedMessage, explains_nothing_that_broke_before) {
    ScriptedTrial trial;
    trial.begin();
    trial.write(0);
    trial.truncate(2, 0);
    trial.elect(2, 1, {2, 3});
    trial.damage_message("broker-1", "broker-2");
    EXPECT_EQ(trial.status(Property::kLeaderCompleteness), "violated*");
}

}  // namespace
}  // namespace assize::checkers
