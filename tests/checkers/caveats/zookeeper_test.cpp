#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/invariants/zookeeper/scripted_znodes.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

using namespace sim::literals;
using testing::HasSubstr;

RunConfig usual_with_zookeeper() {
    RunConfig setup = ScriptedTrial::usual();
    for (NodeSetup& node : setup.nodes) node.is_voter = false;
    setup.zookeepers = {{1, "zookeeper-1"}};
    return setup;
}

/// Broker 1 is the controller, and leads orders-0. Record 0 is on all replicas.
class CaveatsWithZooKeeper : public testing::Test {
protected:
    CaveatsWithZooKeeper() {
        znodes.start_kafka();
        trial.begin();
        trial.write(0);
    }

    void change_controller() {
        znodes.elect(3);
        trial.tell("broker-3", model::ControllerActivated{3, 2, 0, 0});
    }
    /// Returns the caveats that explain the loss of record 0 when broker 2 leads next.
    std::string after_election_of_broker_2(std::int32_t epoch) {
        znodes.decide(2, epoch, {2, 3});
        trial.lead(2, epoch, {2, 3});
        return trial.caveats_of_loss(0, 0);
    }

    void send_replicas_without_3(std::int32_t epoch) {
        znodes.decide(1, epoch, {1, 2, 3});
        trial.tell("broker-1",
                   model::LeaderAndIsrSent{
                       1, 1, 1, "orders", 0, "orders-id", 1, epoch, epoch, {1, 2, 3}, {1, 2}});
    }
    /// Broker 1 leads with the replicas 1 and 2, although broker 3 is in the ISR. It commits the
    /// record whose offset equals the epoch.
    void commit_without_replica_3(std::int32_t epoch) {
        using model::BrokerId;
        send_replicas_without_3(epoch);
        trial.tell("broker-1", model::BecameLeader{BrokerId(1),
                                                   ScriptedTrial::kTopicId,
                                                   model::LeaderEpoch(epoch),
                                                   model::PartitionEpoch(epoch),
                                                   model::Offset(epoch),
                                                   {BrokerId(1), BrokerId(2)},
                                                   {BrokerId(1), BrokerId(2), BrokerId(3)},
                                                   2});
        trial.append(1, epoch, epoch);
        trial.copy(2, epoch, epoch);
        trial.high_watermark(1, epoch + 1);
    }
    void elect_broker_3(std::int32_t epoch) {
        znodes.decide(3, epoch, {3});
        trial.lead(3, epoch, {3});
    }

    ScriptedTrial trial{usual_with_zookeeper()};
    ScriptedZnodes znodes{[this](const auto& event) { trial.tell("zookeeper-1", event); }};
};

TEST_F(CaveatsWithZooKeeper, a_controller_that_leaves_a_restarted_broker_in_the_isr_is_wrong) {
    change_controller();
    trial.lose_from(2, 0);
    EXPECT_EQ(after_election_of_broker_2(1), "");
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).status, Status::kViolated);
}

TEST_F(CaveatsWithZooKeeper, a_later_controller_cannot_know_of_the_restart) {
    trial.lose_from(2, 0);
    change_controller();
    EXPECT_EQ(after_election_of_broker_2(1), "restart-unnoticed");
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).status, Status::kHeld);
}

TEST_F(CaveatsWithZooKeeper, a_fetch_from_before_an_unnoticed_restart_commits_a_lost_record) {
    trial.append(1, 1, 0);
    for (const std::int32_t follower : {2, 3}) trial.copy(follower, 1, 0);
    trial.lose_from(2, 1);
    change_controller();
    trial.high_watermark(1, 2);
    after_election_of_broker_2(1);
    EXPECT_EQ(trial.caveats_of_loss(1, 0), "restart-unnoticed");
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "");
}

TEST_F(CaveatsWithZooKeeper, an_explained_loss_stays_explained_when_its_topic_is_deleted) {
    trial.lose_from(2, 0);
    change_controller();
    after_election_of_broker_2(1);
    trial.tell("broker-3", model::TopicDeleted{3, 2, 0, "orders", ScriptedTrial::kTopicId});
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "restart-unnoticed");
}

TEST_F(CaveatsWithZooKeeper, a_leader_whose_restart_is_unnoticed_loses_records_in_its_own_epoch) {
    trial.lose_from(1, 0);
    change_controller();
    trial.lead(1, 0);
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "restart-unnoticed");
    EXPECT_EQ(trial.caveats_of_loss(0, 0, "orders-1"), "");
}

TEST_F(CaveatsWithZooKeeper, a_broker_whose_restart_is_unnoticed_may_lead_after_it_left_the_isr) {
    trial.lose_from(2, 0);
    change_controller();
    znodes.decide(2, 1, {2, 3});
    znodes.decide(-1, 2, {3});
    trial.lead(2, 1, {2, 3});
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "restart-unnoticed");
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).status, Status::kHeld);
}

TEST_F(CaveatsWithZooKeeper, a_broker_whose_restart_is_unnoticed_may_lead_after_a_later_election) {
    trial.lose_from(2, 0);
    change_controller();
    znodes.decide(2, 1, {2, 3});
    znodes.decide(-1, 2, {3});
    znodes.decide(3, 3, {3});
    trial.lead(2, 1, {2, 3});
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "restart-unnoticed");
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).status, Status::kHeld);
}

TEST_F(CaveatsWithZooKeeper, a_loss_in_a_reused_epoch_explains_results_from_before_the_restart) {
    const sim::EventId before = trial.write(1);
    trial.write(2);
    const sim::EventId lost = trial.write(3);
    trial.lose_from(1, 3);
    change_controller();
    trial.lead(1, 0);
    trial.append(1, 3, 0);
    const auto caveats_at = [&](sim::EventId at) {
        return trial.caveats(Anomaly::kWrongResult, {.partition = "orders-0"}, at);
    };
    EXPECT_EQ(caveats_at(lost), "restart-unnoticed");
    EXPECT_EQ(caveats_at(before), "");
}

TEST_F(CaveatsWithZooKeeper, an_unnoticed_restart_does_not_explain_an_election_outside_the_isr) {
    trial.lose_from(2, 0);
    change_controller();
    znodes.decide(2, 1, {2, 3});
    znodes.decide(-1, 2, {3});
    EXPECT_EQ(after_election_of_broker_2(3), "");
}

TEST_F(CaveatsWithZooKeeper, a_replaced_leader_may_commit_what_the_only_replica_in_sync_has_lost) {
    trial.append(1, 1, 0);
    for (const std::int32_t follower : {2, 3}) trial.copy(follower, 1, 0);
    znodes.decide(2, 1, {2});
    trial.lead(2, 1, {2});
    trial.lose_from(2, 1);
    change_controller();
    trial.lead(2, 1, {2});
    trial.high_watermark(1, 2);
    trial.append(2, 1, 1);
    znodes.decide(2, 2, {2});
    trial.lead(2, 2, {2});
    EXPECT_EQ(trial.caveats_of_loss(1, 0), "all-replicas-lose-data");
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "");
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "");
}

TEST_F(CaveatsWithZooKeeper, a_replica_that_joins_the_isr_after_its_loss_is_a_stale_expansion) {
    znodes.decide(1, 0, {1, 3});
    trial.lose_from(2, 0);
    znodes.decide(1, 0, {1, 3, 2});
    EXPECT_EQ(after_election_of_broker_2(1), "stale-isr-expansion");
}

TEST_F(CaveatsWithZooKeeper, only_a_reassignment_that_drops_the_whole_isr_explains_a_loss) {
    const auto cancel_with = [&](const ScriptedZnodes::Brokers& isr, std::int32_t epoch) {
        znodes.reassign({1, 2, 3}, {3});
        znodes.decide(3, epoch, isr);
        znodes.assign({1, 2});
        return trial.caveats_of_loss(0, 0);
    };
    EXPECT_EQ(cancel_with({2, 3}, 1), "");
    EXPECT_EQ(cancel_with({3}, 2), "reassignment-drops-isr");
    EXPECT_EQ(trial.caveats_of_loss(0, 0, "orders-1"), "");
}

TEST_F(CaveatsWithZooKeeper, a_dropped_isr_explains_a_loss_after_its_member_is_added_again) {
    znodes.reassign({1, 2, 3}, {3});
    znodes.decide(1, 1, {1, 2, 3});
    znodes.assign({1, 2});
    send_replicas_without_3(2);
    znodes.decide(-1, 3, {3});
    znodes.reassign({1, 2, 3}, {3});
    trial.truncate(3, 0);
    elect_broker_3(4);
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "reassignment-drops-isr");
}

TEST_F(CaveatsWithZooKeeper, a_dropped_isr_explains_no_loss_after_a_complete_replica_has_led) {
    znodes.reassign({1, 2, 3}, {3});
    znodes.decide(1, 1, {1, 2, 3});
    znodes.assign({1, 2});
    znodes.decide(-1, 2, {3});
    znodes.reassign({1, 2, 3}, {3});
    znodes.decide(1, 3, {1, 3});
    trial.lead(1, 3, {1, 3});
    trial.truncate(3, 0);
    elect_broker_3(4);
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "");
}

TEST_F(CaveatsWithZooKeeper, a_controller_that_drops_an_isr_of_original_replicas_is_wrong) {
    znodes.decide(3, 1, {3});
    znodes.assign({1, 2});
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "");
}

TEST_F(CaveatsWithZooKeeper, only_a_marker_for_a_partition_that_its_coordinator_lacks_is_skipped) {
    const auto cache = [&](const std::string& broker) {
        trial.tell(broker, model::PartitionMetadataCached{0, 1, "orders", 0, 1, 0, {1, 2, 3}});
    };
    const auto commit = [&](const std::string& broker, std::string_view id) {
        trial.tell(broker, model::TransactionStateChanged{id, 7, 0, 0, "Ongoing", "PrepareCommit",
                                                          "orders-0", 60'000, "", 0});
    };
    const auto caveats_of = [&](const std::string& id, const char* partition = "orders-0") {
        return trial.caveats(Anomaly::kTransactionInvariant,
                             {.partition = partition, .transactional_id = id});
    };
    cache("broker-1");
    commit("broker-1", "cached");
    commit("broker-2", "uncached");
    EXPECT_EQ(caveats_of("uncached"), "");  // So far the partition may have been deleted.
    cache("broker-2");
    EXPECT_EQ(caveats_of("uncached"), "markers-skipped-at-failover");
    EXPECT_EQ(caveats_of("cached"), "");
    EXPECT_EQ(caveats_of("uncached", "other-0"), "");
}

TEST_F(CaveatsWithZooKeeper, only_a_topic_id_that_a_tool_dropped_is_explained) {
    znodes.assign({1, 2, 3}, "", 9);
    znodes.assign({1, 2, 3}, "another-id");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"}), "topic-id-dropped");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "other-0"}), "");
}

TEST_F(CaveatsWithZooKeeper, a_topic_id_that_a_broker_dropped_is_not_explained) {
    znodes.assign({1, 2, 3}, "", 2);
    znodes.assign({1, 2, 3}, "another-id");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"}), "");
}

TEST_F(CaveatsWithZooKeeper, only_a_log_that_a_reassignment_created_in_a_deletion_is_explained) {
    const auto after_rejection = [&] {
        const auto handle = [&](const char* id, std::string_view error) {
            trial.tell("broker-2",
                       model::LeaderAndIsrHandled{2, 1, "orders", 0, id, 1, 0, 0, {1}, error});
        };
        trial.tell("broker-1", model::LeaderAndIsrSent{
                                   1, 1, 2, "orders", 0, "old", 1, 0, 0, {1, 2, 3}, {1, 2, 3}});
        handle("old", "NONE");
        handle("new", "INCONSISTENT_TOPIC_ID");
        return trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"});
    };
    znodes.put("/admin/delete_topics/orders").commit(1);
    EXPECT_EQ(after_rejection(), "");
    znodes.reassign({1, 2, 3}, {2});
    EXPECT_EQ(after_rejection(), "reassignment-recreates-deleted-log");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-1"}), "");
    trial.tell("broker-2", model::StopReplicaHandled{2, 1, "orders", 0, -2, true, "NONE"});
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"}), "");
}

TEST_F(CaveatsWithZooKeeper, a_removed_log_is_explained_only_if_its_broker_could_miss_the_removal) {
    const auto handle = [&](const char* id, std::int32_t epoch, std::string_view error) {
        trial.tell("broker-3",
                   model::LeaderAndIsrHandled{3, epoch, "orders", 0, id, 1, 0, 0, {1}, error});
    };
    const auto after_rejection = [&](std::int32_t controller_epoch) {
        trial.tell("broker-2", model::StopReplicaHandled{2, 1, "orders", 0, -2, true, "NONE"});
        handle("new", controller_epoch, "INCONSISTENT_TOPIC_ID");
        return trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0"});
    };
    handle("orders-id", 1, "NONE");
    znodes.put("/admin/delete_topics/orders").commit(1);
    EXPECT_EQ(after_rejection(2), "");  // The replica is still in the assignment.
    znodes.decide(1, 1, {1, 2});
    znodes.assign({1, 2});
    EXPECT_EQ(after_rejection(1), "");
    EXPECT_EQ(after_rejection(2), "removed-replica-keeps-log");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-1"}), "");
}

TEST_F(CaveatsWithZooKeeper, a_removed_leader_explains_its_clients_until_they_get_metadata) {
    const auto caveats = [&](const char* partition = "orders-0") {
        return trial.caveats(Anomaly::kLateSend, {.partition = partition, .client = "producer-1"});
    };
    trial.tell("broker-1",
               model::LeaderAndIsrHandled{1, 1, "orders", 0, "orders-id", 1, 0, 0, {1}, "NONE"});
    znodes.decide(2, 1, {2, 3});
    znodes.assign({2, 3});
    trial.healed(true);
    trial.respond("broker-1", "producer-1", "Produce");
    EXPECT_EQ(caveats(), "");  // The controller must have reached the broker.
    change_controller();
    EXPECT_EQ(caveats(), "removed-replica-keeps-log");
    EXPECT_EQ(caveats("orders-1"), "");
    trial.respond("broker-2", "producer-1", "Metadata");
    EXPECT_EQ(caveats(), "");
}

TEST_F(CaveatsWithZooKeeper, an_ensemble_without_a_majority_explains_that_nothing_recovers) {
    trial.crash("zookeeper-1");
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "quorum-stays-down");
}

TEST_F(CaveatsWithZooKeeper, a_leader_need_not_wait_for_a_replica_that_has_left_the_assignment) {
    const auto violations_in = [&](std::int32_t epoch) {
        commit_without_replica_3(epoch);
        return trial.judge().white_box().violations().size();
    };
    EXPECT_EQ(violations_in(1), 1u);
    znodes.assign({1, 2});
    EXPECT_EQ(violations_in(2), 1u);
}

TEST_F(CaveatsWithZooKeeper, a_replica_that_is_being_removed_may_lack_the_later_records) {
    znodes.reassign({1, 2, 3}, {}, {3});
    commit_without_replica_3(1);
    elect_broker_3(2);
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "removed-replica-stays-in-isr");
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "") << "the leader had waited for that record";
    EXPECT_EQ(trial.caveats_of_loss(1, 2), "") << "the new leader wrote that record";
    EXPECT_EQ(trial.about(Property::kLeaderCompleteness).status, Status::kHeld);
}

TEST_F(CaveatsWithZooKeeper, a_replaced_leader_may_learn_late_that_a_replica_is_being_removed) {
    znodes.reassign({1, 2, 3}, {}, {3});
    send_replicas_without_3(1);
    elect_broker_3(2);
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "removed-replica-stays-in-isr");
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "");
}

TEST_F(CaveatsWithZooKeeper, a_leader_that_ignores_a_replica_without_a_reassignment_is_wrong) {
    commit_without_replica_3(1);
    elect_broker_3(2);
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "");
}

TEST_F(CaveatsWithZooKeeper, a_replica_that_is_being_removed_has_no_excuse_once_it_has_caught_up) {
    znodes.reassign({1, 2, 3}, {}, {3});
    commit_without_replica_3(1);
    znodes.decide(1, 2, {1, 2, 3});
    trial.lead(1, 2);
    trial.copy(3, 1, 1);
    trial.truncate(3, 1);
    elect_broker_3(3);
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "");
}

TEST_F(CaveatsWithZooKeeper, a_removed_replica_that_has_left_the_isr_must_not_be_elected) {
    znodes.reassign({1, 2, 3}, {}, {3});
    commit_without_replica_3(1);
    znodes.decide(1, 2, {1, 2});
    elect_broker_3(3);
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "");
}

TEST_F(CaveatsWithZooKeeper, only_a_znode_of_its_own_unconfirmed_session_explains_a_broker) {
    const auto after_rejection_of = [&](std::int32_t broker, std::int64_t own_session) {
        const std::string name = "broker-" + std::to_string(broker);
        trial.tell(name, model::ZkClientStateChanged{own_session, "connected", std::nullopt});
        trial.tell(name, model::BrokerRegistrationFailed{broker, "", "NODEEXISTS"});
        return trial.caveats(Anomaly::kNoRecovery, {.node = name});
    };
    trial.tell("broker-2", model::BrokerZnodeCreated{2, 7, 2});
    EXPECT_EQ(after_rejection_of(1, 9), "");
    EXPECT_EQ(after_rejection_of(2, 2), "");
    EXPECT_EQ(after_rejection_of(3, 3), "registration-blocked-by-own-session");
}

/// When the producer sends the second record with the key "a", which goes to another partition.
enum class MovedKey : std::uint8_t { kWhileIncomplete, kAfterComplete };

/// broker-1 knows both partitions of orders, and broker-2 knows one. producer-1 asks both.
std::string status_of(MovedKey when, const char* asks_broker_2 = "producer-1") {
    RunConfig setup = Script::with({.name = "producer-1", .max_in_flight = 1});
    setup.zookeepers = {{1, "zookeeper-1"}};
    Script script(std::move(setup));
    for (const char* each : {"producer-1", "consumer-1"}) script.start(each);
    const auto cache = [&](const char* broker, std::int32_t partition) {
        script.tell(broker, model::PartitionMetadataCached{0, 1, "orders", partition, 1, 0, {1}},
                    {});
    };
    const Script::Sending a{.key = "a", .partition_asked = false};
    cache("broker-1", 0);
    cache("broker-1", 1);
    cache("broker-2", 0);
    script.whole(0, 0, a);
    script.respond("broker-2", asks_broker_2, "Metadata");
    script.whole(1, 1, {.key = "b", .partition_asked = false});
    if (when == MovedKey::kAfterComplete) script.respond("broker-1", "producer-1", "Metadata");
    script.partition("orders-1").whole(2, 0, a);
    return script.status(Property::kOrderKey);
}

TEST(IncompleteMetadata, explains_only_the_keys_that_its_receiver_sent_before_it_was_replaced) {
    EXPECT_THAT(status_of(MovedKey::kWhileIncomplete), HasSubstr("metadata-lacks-partitions"));
    EXPECT_EQ(status_of(MovedKey::kAfterComplete), "violated*");
    EXPECT_EQ(status_of(MovedKey::kWhileIncomplete, "consumer-1"), "violated*");
}

TEST(OffsetsInZooKeeper, are_judged_from_their_znodes_and_may_go_back) {
    RunConfig setup = usual_with_zookeeper();
    setup.consumers[0].membership = {.group = "billing", .offsets_in_zookeeper = true};
    ScriptedTrial trial(setup);
    ScriptedZnodes znodes([&](const auto& event) { trial.tell("zookeeper-1", event); });
    znodes.open(1);
    std::string path;
    for (const char* part : {"/consumers", "/billing", "/offsets", "/orders"})
        znodes.put(path += part);
    for (const char* offset : {"5", "3"}) znodes.put(path + "/0", offset).commit(1);
    EXPECT_EQ(trial.status(Property::kCommitMonotonic), "violated");
    EXPECT_EQ(trial.about(Property::kCommitMonotonic).exposure.at("offsets_committed"), 2);
    EXPECT_EQ(trial.about(Property::kAtLeastOnce).guaranteed, Guaranteed::kYes);
}

TEST(CaveatsOfKraft, explain_nothing_with_zookeeper) {
    RunConfig setup = usual_with_zookeeper();
    setup.cluster.heartbeat_interval = 1000_s;
    ScriptedTrial trial(setup);
    EXPECT_EQ(trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"}), "");
}

std::string caveats_of_markers_for_deleted_topic(bool registers_again, std::int32_t cached_leader) {
    RunConfig setup = usual_with_zookeeper();
    setup.producers[0].transactional_id = "pay";
    ScriptedTrial trial(setup);
    ScriptedZnodes znodes([&](const auto& event) { trial.tell("zookeeper-1", event); });
    znodes.start_kafka();
    trial.tell("broker-2",
               model::PartitionMetadataCached{2, 1, "orders", 0, cached_leader, 0, {1}});
    for (const char* below : {"/partitions/0/state", "/partitions/0", "/partitions", ""})
        znodes.remove(std::string("/brokers/topics/orders") + below);
    znodes.commit(1);
    if (registers_again) trial.tell("broker-2", model::BrokerRegistered{2, "", std::nullopt, 7});
    trial.phase(model::Phase::kHealing);
    trial.tell("broker-2", model::TransactionMarkersSent{"pay", 1, 0, 0, true, "orders-0", 1});
    return trial.caveats(Anomaly::kOpenTransaction, {.transactional_id = "pay"});
}

TEST(MissedDeletion, explains_endless_markers_only_if_the_coordinator_could_not_learn_of_it) {
    EXPECT_EQ(caveats_of_markers_for_deleted_topic(true, 1), "broker-misses-topic-deletion");
    EXPECT_EQ(caveats_of_markers_for_deleted_topic(false, 1), "");
    EXPECT_EQ(caveats_of_markers_for_deleted_topic(true, -2), "");
}

class MetadataUpdatesTest : public CaveatsWithZooKeeper {
protected:
    void receive(std::int32_t id) {
        trial.tell("broker-2",
                   model::MessageReceived{"UpdateMetadata", model::MessageSide::kRequest,
                                          trial.host("broker-1"), id, 50});
    }
    void apply(std::int32_t leader_epoch, std::int32_t controller_epoch = 1) {
        trial.tell("broker-2",
                   model::ControlRequestHandled{2, model::ControlRequest::kUpdateMetadata, 1,
                                                controller_epoch, 0, "NONE"});
        trial.tell("broker-2", model::PartitionMetadataCached{
                                   2, controller_epoch, "orders", 0, 1, leader_epoch, {1}});
    }
    std::string caveats_of_cache(const char* broker) {
        return trial.caveats(Anomaly::kNoRecovery, {.partition = "orders-0", .peer = broker});
    }
};

TEST_F(MetadataUpdatesTest, an_overtaken_request_explains_one_cache_until_its_next_update) {
    receive(1);
    receive(2);
    apply(5);
    apply(4);
    EXPECT_EQ(caveats_of_cache("broker-2"), "late-update-metadata");
    EXPECT_EQ(caveats_of_cache("broker-3"), "");
    EXPECT_EQ(caveats_of_cache(""), "") << "the role of a replica";
    receive(3);
    apply(5);
    EXPECT_EQ(caveats_of_cache("broker-2"), "");
}

TEST_F(MetadataUpdatesTest, an_older_state_in_a_later_request_has_no_excuse) {
    receive(1);
    apply(5);
    receive(2);
    apply(4);
    EXPECT_EQ(caveats_of_cache("broker-2"), "");
}

TEST_F(MetadataUpdatesTest, a_request_of_a_former_controller_has_no_excuse) {
    receive(1);
    receive(2);
    apply(5, 2);
    apply(4, 1);
    EXPECT_EQ(caveats_of_cache("broker-2"), "");
}

}  // namespace
}  // namespace assize::checkers
