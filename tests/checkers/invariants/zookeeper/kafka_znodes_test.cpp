#include "checkers/invariants/zookeeper/kafka_znodes.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"
#include "tests/checkers/invariants/zookeeper/scripted_znodes.h"

namespace assize::checkers {
namespace {

using namespace model;

/// The cluster of ScriptedZnodes::start_kafka(). Broker n is process bn.
class KafkaZnodesTest : public testing::Test {
protected:
    KafkaZnodesTest() {
        script.box().use_zookeeper(setup_, [this](const sim::Event& event) {
            restated += std::string(event.kind.name) + " ";
        });
        znodes.start_kafka();
        restated.clear();
    }

    void obey(std::int32_t controller_epoch, std::int64_t broker_epoch,
              std::string_view error = "NONE") {
        script.tell(2, ControlRequestHandled{2, ControlRequest::kLeaderAndIsr, 1, controller_epoch,
                                             broker_epoch, error});
    }
    void send_state(std::int32_t leader, std::int32_t version) {
        script.tell(1, LeaderAndIsrSent{1,
                                        1,
                                        2,
                                        "orders",
                                        0,
                                        ScriptedCluster::kTopicId,
                                        leader,
                                        0,
                                        version,
                                        {1, 2, 3},
                                        {1, 2, 3}});
    }
    const LossOracle::PartitionState* in_force() {
        return script.box().losses().in_force("orders-0");
    }
    std::string disagreement() {
        const auto all = script.box().zookeeper()->control().disagreements();
        return all.empty() ? "" : all.front().text;
    }

    RunConfig setup_;
    ScriptedCluster script;
    ScriptedZnodes znodes{[this](const auto& event) { script.tell(4, event); }};
    std::string restated;
};

TEST_F(KafkaZnodesTest, a_state_is_in_force_when_its_znode_is_written_whatever_a_controller_says) {
    znodes.decide(2, 1, {2, 3});
    PartitionChanged claim{};
    claim.topic = "orders";
    claim.topic_id = ScriptedCluster::kTopicId;
    script.tell(1, claim);
    EXPECT_EQ(in_force()->leader, 2);
    EXPECT_EQ(in_force()->partition_epoch, 1);
    EXPECT_EQ(restated, "partition_changed ");
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KafkaZnodesTest, the_invariants_of_replication_are_checked_in_the_znodes) {
    znodes.decide(2, 0, {1, 2, 3});
    znodes.decide(2, 1, {1, 3});
    znodes.decide(1, 2, {1, 4});
    EXPECT_EQ(script.violated(), "partition_epochs_increase valid_isr_and_elr valid_isr_and_elr");
}

TEST_F(KafkaZnodesTest, a_replica_may_leave_the_assignment_before_it_leaves_the_isr) {
    znodes.assign({1, 2});
    znodes.decide(1, 1, {1, 2});
    EXPECT_EQ(in_force()->replicas, (LossOracle::Brokers{1, 2}));
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KafkaZnodesTest, registrations_settings_and_deletions_are_restated) {
    znodes.remove("/brokers/ids/3").expire(3);
    znodes.put("/config/topics/orders", R"({"config":{"min.insync.replicas":"2"}})").commit(1);
    znodes.decide(1, 1, {1, 2});
    EXPECT_EQ(in_force()->min_isr, 2);
    znodes.put("/admin/delete_topics/orders").commit(1);
    znodes.decide(-1, 2, {1});
    EXPECT_EQ(restated, "broker_fencing_changed config_changed partition_changed topic_deleted ");
    EXPECT_EQ(in_force(), nullptr);
}

TEST_F(KafkaZnodesTest, malformed_znodes_of_a_real_client_are_tolerated) {
    znodes.put("/brokers/topics/a", "[1").put("/config/topics/a", R"({"config":3})").commit(9);
    znodes.put("/brokers/topics/b", R"({"partitions":{"x":"y"},"topic_id":4})").commit(9);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KafkaZnodesTest, a_write_of_a_replaced_controller_is_a_violation) {
    znodes.elect(2);
    znodes.controller = 1;
    znodes.decide(1, 1, {1});
    EXPECT_EQ(script.violated(), "one_controller_per_epoch");
}

TEST_F(KafkaZnodesTest, an_election_that_skips_an_epoch_or_a_second_controller_is_a_violation) {
    script.tell(1, ControllerActivated{1, 1, 0, 0});
    script.tell(2, ControllerActivated{2, 1, 0, 0});
    znodes.epoch += 1;
    znodes.elect(2);
    EXPECT_EQ(script.violated(), "one_controller_per_epoch one_controller_per_epoch");
}

TEST_F(KafkaZnodesTest, a_broker_that_applies_a_request_with_an_old_epoch_is_a_violation) {
    script.tell(2, BrokerZnodeCreated{2, 7, 2});
    obey(2, 7);
    obey(1, 6, "STALE_BROKER_EPOCH");
    EXPECT_EQ(script.violated(), "");
    obey(1, 7);
    obey(2, 6);
    EXPECT_EQ(script.violated(), "stale_requests_rejected stale_requests_rejected");
}

TEST_F(KafkaZnodesTest, a_change_of_any_version_or_of_an_old_one_is_a_violation) {
    script.tell(
        1, ZnodeWriteSent{1, 1, 0, 1, "setData", ScriptedZnodes::kState, "", -1, false, false});
    script.tell(
        1, LeaderAndIsrHandled{1, 1, "orders", 0, ScriptedCluster::kTopicId, 1, 1, 1, {1}, "NONE"});
    script.tell(1, IsrChangeProposed{BrokerId(1),
                                     ScriptedCluster::kTopicId,
                                     LeaderEpoch(1),
                                     PartitionEpoch(0),
                                     {},
                                     {},
                                     {},
                                     {},
                                     {},
                                     {},
                                     Offset(0),
                                     Offset(0)});
    EXPECT_EQ(script.violated(), "conditional_state_writes conditional_state_writes");
}

TEST_F(KafkaZnodesTest, a_leader_that_is_told_of_no_successor_may_keep_its_version) {
    script.tell(1, LeaderAndIsrHandled{
                       1, 1, "orders", 0, ScriptedCluster::kTopicId, {}, 1, 1, {2}, "NONE"});
    script.tell(1, IsrChangeProposed{BrokerId(1),
                                     ScriptedCluster::kTopicId,
                                     LeaderEpoch(0),
                                     PartitionEpoch(0),
                                     {},
                                     {},
                                     {},
                                     {},
                                     {},
                                     {},
                                     Offset(0),
                                     Offset(0)});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KafkaZnodesTest, a_broker_epoch_that_is_not_the_czxid_is_a_violation) {
    script.tell(2, BrokerZnodeCreated{2, 6, 2});
    EXPECT_EQ(script.violated(), "ephemerals_follow_sessions");
}

TEST_F(KafkaZnodesTest, a_state_that_was_sent_but_never_committed_is_a_violation) {
    send_state(1, 0);
    EXPECT_EQ(script.violated(), "");
    send_state(2, 0);
    send_state(1, 1);
    EXPECT_EQ(script.violated(), "sent_state_is_committed sent_state_is_committed");
}

TEST_F(KafkaZnodesTest, a_state_without_an_isr_or_with_an_old_controller_epoch_is_a_violation) {
    znodes.epoch = 0;
    znodes.decide(1, 1, {1});
    znodes.epoch = 1;
    znodes.decide(-1, 2, {});
    EXPECT_EQ(script.violated(), "valid_state_znode valid_state_znode");
}

TEST_F(KafkaZnodesTest, overlapping_producer_ids_and_a_new_topic_id_are_violations) {
    znodes.put("/latest_producer_id_block", R"({"block_start":"0","block_end":"999"})").commit(1);
    znodes.put("/latest_producer_id_block", R"({"block_start":"999","block_end":"9"})").commit(1);
    znodes.assign({1, 2, 3}, "another-id");
    EXPECT_EQ(script.violated(), "valid_id_and_topic_znodes valid_id_and_topic_znodes");
}

TEST_F(KafkaZnodesTest, a_topic_that_goes_before_one_of_its_logs_is_a_violation) {
    for (const std::int32_t id : {1, 2})
        script.tell(id, StopReplicaHandled{id, 1, "orders", 0, -2, true, "NONE"});
    const std::string topic = ScriptedZnodes::kTopic;
    znodes.remove(ScriptedZnodes::kState).remove(topic + "/partitions/0");
    znodes.remove(topic + "/partitions").remove(topic).commit(1);
    EXPECT_EQ(script.violated(), "valid_id_and_topic_znodes");
}

TEST_F(KafkaZnodesTest, controller_roles_caches_and_registrations_are_compared) {
    script.tell(1, BrokerStateChanged{1, BrokerState::kRecovery, BrokerState::kRunning});
    EXPECT_EQ(disagreement(), "the owner of /controller is not an active controller");
    script.tell(1, ControllerActivated{1, 1, 0, 0});
    znodes.decide(2, 1, {2, 1});
    EXPECT_EQ(disagreement(), "broker 2 leads orders-0, but the replica of b1 has the leader -1");
    script.tell(1, BecameFollower{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(1),
                                  PartitionEpoch(1), BrokerId(2), Offset(0)});
    EXPECT_NE(disagreement().find("metadata cache"), std::string::npos);
    script.tell(1, PartitionMetadataCached{1, 1, "orders", 0, 2, 1, {2, 1}});
    EXPECT_EQ(disagreement(), "");
    znodes.remove("/brokers/ids/1").commit(9);
    EXPECT_EQ(disagreement(), "b1 runs, but is not registered");
}

TEST_F(KafkaZnodesTest, a_role_in_an_earlier_topic_of_the_same_name_does_not_count) {
    script.tell(1, BrokerStateChanged{1, BrokerState::kRecovery, BrokerState::kRunning});
    script.tell(1, ControllerActivated{1, 1, 0, 0});
    script.tell(1, BecameFollower{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(1),
                                  PartitionEpoch(1), BrokerId(2), Offset(0)});
    const std::string topic = ScriptedZnodes::kTopic;
    znodes.remove(ScriptedZnodes::kState).remove(topic + "/partitions/0");
    znodes.remove(topic + "/partitions").remove(topic).commit(9);
    znodes.assign({2, 1}, "another-id");
    znodes.put(topic + "/partitions").put(topic + "/partitions/0");
    znodes.decide(2, 0, {2, 1});
    script.tell(1, PartitionMetadataCached{1, 1, "orders", 0, 2, 0, {2, 1}});
    EXPECT_EQ(disagreement(), "broker 2 leads orders-0, but the replica of b1 has the leader -1");
}

}  // namespace
}  // namespace assize::checkers
