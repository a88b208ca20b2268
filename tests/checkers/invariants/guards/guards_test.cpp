#include <gtest/gtest.h>

#include "checkers/invariants/invariant_table.h"
#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Each test first tells a history that must be accepted, and then adds a stale message.
class GuardsTest : public testing::Test {
protected:
    /// Returns the violated invariants about stale messages. The histories are too incomplete for
    /// the other invariants.
    std::string broken() {
        std::string names;
        for (const InvariantViolation& each : script.box().violations()) {
            if (!row_of(each.invariant).id.starts_with("S")) continue;
            names += (names.empty() ? "" : " ") + std::string(to_string(each.invariant));
        }
        return names;
    }

    // --- Messages.
    template <class F>
    void message(const char* process, const F& event, sim::MessageId frame) {
        script.tell_about(process, event, {.changed = sim::Changed::kNo, .message = frame});
    }
    sim::MessageId next_frame() { return sim::MessageId(++frames); }
    /// Node 1 receives a request with one epoch.
    sim::MessageId receive(std::string_view api, const CarriedEpoch& epoch) {
        const sim::MessageId frame = next_frame();
        message("b1",
                MessageReceived{
                    api, MessageSide::kRequest, ScriptedCluster::host(2), 0, 10, {&epoch, 1}},
                frame);
        return frame;
    }
    void respond(std::string_view api, sim::MessageId request,
                 std::optional<std::string_view> error = std::nullopt) {
        message("b1",
                MessageSent{api, MessageSide::kResponse, ScriptedCluster::host(2), 0, 10, error,
                            request},
                next_frame());
    }
    void accept(std::string_view api, const CarriedEpoch& epoch) {
        respond(api, receive(api, epoch));
    }
    void reject(std::string_view api, const CarriedEpoch& epoch) {
        respond(api, receive(api, epoch), "AN_ERROR");
    }
    /// Node 1 sends a request to node 2, or receives the response.
    void ask(std::string_view api) {
        message(
            "b1",
            MessageSent{api, MessageSide::kRequest, ScriptedCluster::host(2), 0, 10, std::nullopt},
            next_frame());
    }
    void hear(std::string_view api, std::optional<std::string_view> error = std::nullopt) {
        const sim::MessageId frame = next_frame();
        message("b2",
                MessageSent{api, MessageSide::kResponse, ScriptedCluster::host(1), 0, 10, error},
                frame);
        message("b1", MessageReceived{api, MessageSide::kResponse, ScriptedCluster::host(2), 0, 10},
                frame);
    }
    void call(std::string_view api) {
        ask(api);
        hear(api);
    }

    // --- States.
    void lead(std::int32_t epoch, std::int32_t partition_epoch = 0) {
        script.tell(1, BecameLeader{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(epoch),
                                    PartitionEpoch(partition_epoch), Offset(0), both, both, 1});
    }
    void follow(std::int32_t broker, std::int32_t epoch) {
        script.tell(broker,
                    BecameFollower{BrokerId(broker), ScriptedCluster::kTopicId, LeaderEpoch(epoch),
                                   PartitionEpoch(epoch), BrokerId(3 - broker), Offset(0)});
    }
    void propose() {
        script.tell(1, IsrChangeProposed{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(0),
                                         PartitionEpoch(0), both, both, both, std::nullopt,
                                         std::nullopt, std::nullopt, Offset(0), Offset(0)});
    }
    void commit_isr(std::int32_t partition_epoch, IsrSource source) {
        script.tell(1, IsrCommitted{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(0),
                                    PartitionEpoch(partition_epoch), both, source});
    }
    void elect(std::int32_t leader, std::int32_t epoch) {
        PartitionChanged event{};
        event.topic = "orders";
        event.topic_id = ScriptedCluster::kTopicId;
        event.leader = leader;
        event.leader_epoch = event.partition_epoch = epoch;
        script.tell(1, event);
    }
    void enter_quorum_epoch(std::int32_t node, std::int32_t epoch) {
        script.tell(
            node, KraftStateChanged{node, KraftRole::kUnattached, 0, KraftRole::kUnattached, epoch,
                                    std::nullopt, std::nullopt, KraftReason::kStarted});
    }
    void write_transaction(std::string_view state, std::int64_t epoch) {
        script.tell(1, TransactionStateChanged{"pay", 7, epoch, 0, "", state, "", 1000, "test", 0});
    }
    void mark(std::int64_t epoch, std::int32_t coordinator_epoch,
              AppendedBy origin = AppendedBy::kCoordinator) {
        BatchAppended batch = script.log_of(1).appended({log_end, log_end + 1, 0}, origin);
        batch.producer_id = 7;
        batch.producer_epoch = epoch;
        batch.transactional = batch.control = true;
        script.tell(1, batch);
        script.tell(1, TxnMarkerAppended{1, ScriptedCluster::kTopicId, log_end++, 7, epoch,
                                         coordinator_epoch, true});
    }
    void set_position(std::optional<Offset> from, std::int64_t to, PositionReason reason) {
        script.tell(1, ConsumerPositionSet{"orders-0", from, Offset(to), reason});
    }
    void send_batch(std::int32_t broker, std::uint32_t rebootstraps = 0) {
        ProducerBatchSent event{"orders-0", 1, BrokerId(broker), 1, 0, 1, 1};
        event.rebootstraps = rebootstraps;
        script.tell(1, event);
    }

    ScriptedCluster script;
    std::vector<BrokerId> both{BrokerId(1), BrokerId(2)};
    sim::MessageId::rep frames = 0;
    std::int64_t log_end = 0;
};

// --- Requests.

TEST_F(GuardsTest, a_controller_rejects_an_old_broker_epoch_unless_it_has_resigned_in_between) {
    const BrokerRegistrationAccepted registration{1, 1, 20, 2, 20, "second", 10, true};
    script.tell(1, registration);
    accept("BrokerHeartbeat", {EpochKind::kBroker, "2", 20});
    reject("BrokerHeartbeat", {EpochKind::kBroker, "2", 10});
    const sim::MessageId waiting = receive("BrokerHeartbeat", {EpochKind::kBroker, "2", 10});
    script.tell(1, ControllerResigned{1, 1, 20, 21});
    respond("BrokerHeartbeat", waiting);
    EXPECT_EQ(broken(), "");
    script.tell(1, registration);
    accept("AlterPartition", {EpochKind::kIsrMember, "2", 10});
    EXPECT_EQ(broken(), "stale_broker_epoch_rejected");
}

TEST_F(GuardsTest, a_request_may_become_stale_after_it_has_arrived) {
    lead(1);
    const sim::MessageId waiting = receive("ListOffsets", {EpochKind::kLeader, "orders-0", 1});
    lead(2);
    respond("ListOffsets", waiting);
    EXPECT_EQ(broken(), "");
    accept("ListOffsets", {EpochKind::kLeader, "orders-0", 1});
    EXPECT_EQ(broken(), "stale_leader_epoch_rejected");
}

TEST_F(GuardsTest, a_controller_rejects_a_proposal_for_an_old_partition_epoch) {
    elect(2, 3);
    accept("AlterPartition", {EpochKind::kPartition, "orders-id-0", 3});
    EXPECT_EQ(broken(), "");
    accept("AlterPartition", {EpochKind::kPartition, "orders-id-0", 2});
    EXPECT_EQ(broken(), "stale_leader_epoch_rejected");
}

TEST_F(GuardsTest, a_node_of_the_quorum_compares_a_request_only_with_its_own_epoch) {
    enter_quorum_epoch(1, 4);
    enter_quorum_epoch(2, 5);
    accept("BeginQuorumEpoch", {EpochKind::kQuorum, "", 4});
    EXPECT_EQ(broken(), "");
    accept("BeginQuorumEpoch", {EpochKind::kQuorum, "", 3});
    EXPECT_EQ(broken(), "stale_quorum_epoch_rejected");
}

TEST_F(GuardsTest, a_coordinator_rejects_the_heartbeat_of_an_old_generation) {
    script.tell(1, GroupStateChanged{"billing", "classic", 0, "", "Stable", 2, 1, "test"});
    accept("Heartbeat", {EpochKind::kGeneration, "billing", 2});
    EXPECT_EQ(broken(), "");
    accept("Heartbeat", {EpochKind::kGeneration, "billing", 1});
    EXPECT_EQ(broken(), "stale_generation_rejected");
}

TEST_F(GuardsTest, a_member_may_repeat_only_its_previous_epoch) {
    for (const std::int32_t epoch : {1, 3, 6})
        script.tell(1, MemberAssigned{"billing", "ann", 0, epoch, ""});
    accept("ConsumerGroupHeartbeat", {EpochKind::kMember, "ann of billing", 3});
    EXPECT_EQ(broken(), "");
    accept("ConsumerGroupHeartbeat", {EpochKind::kMember, "ann of billing", 1});
    EXPECT_EQ(broken(), "stale_generation_rejected");
}

TEST_F(GuardsTest, the_epoch_of_a_member_counts_only_until_its_group_is_deleted) {
    for (const char* group : {"billing", "audit"})
        script.tell(1, MemberAssigned{group, "ann", 0, 5, ""});
    script.tell(1, GroupStateChanged{"billing", "consumer", 0, "Empty", "Dead", 6, 0, "test"});
    accept("OffsetFetch", {EpochKind::kMember, "ann of billing", 4});
    EXPECT_EQ(broken(), "");
    accept("OffsetFetch", {EpochKind::kMember, "ann of audit", 4});
    EXPECT_EQ(broken(), "stale_generation_rejected");
}

TEST_F(GuardsTest, an_end_of_a_transaction_may_be_repeated_until_the_next_one_begins) {
    write_transaction("CompleteCommit", 5);
    accept("EndTxn", {EpochKind::kProducer, "7", 4});
    EXPECT_EQ(broken(), "");
    write_transaction("Ongoing", 5);
    accept("EndTxn", {EpochKind::kProducer, "7", 4});
    EXPECT_EQ(broken(), "stale_producer_rejected");
}

TEST_F(GuardsTest, an_old_producer_epoch_is_current_again_if_the_new_one_was_not_committed) {
    write_transaction("Empty", 5);
    script.tell(1,
                ProduceFailed{BrokerId(1), "log-id", std::nullopt, std::nullopt, std::nullopt,
                              "REQUEST_TIMED_OUT", 1, 1},
                "__transaction_state-0");
    accept("AddPartitionsToTxn", {EpochKind::kProducer, "7", 4});
    EXPECT_EQ(broken(), "");
}

TEST_F(GuardsTest, only_a_follower_may_append_a_marker_with_an_old_epoch) {
    script.create(1);
    mark(3, 2);
    mark(3, 2);
    mark(2, 1, AppendedBy::kReplication);
    EXPECT_EQ(broken(), "");
    mark(2, 0);
    mark(1, 0);
    EXPECT_EQ(broken(), "stale_marker_rejected stale_marker_rejected");
}

// --- Replicas.

TEST_F(GuardsTest, a_leader_counts_no_fetch_from_an_earlier_epoch) {
    const FollowerStateUpdated fetch{BrokerId(1),    ScriptedCluster::kTopicId,
                                     LeaderEpoch(1), BrokerId(2),
                                     std::nullopt,   Offset(0)};
    lead(1);
    follow(2, 1);
    script.tell(1, fetch);
    EXPECT_EQ(broken(), "");
    lead(2);
    script.tell(1, fetch);
    EXPECT_EQ(broken(), "stale_leader_epoch_rejected");
}

TEST_F(GuardsTest, the_leader_of_the_quorum_counts_no_fetch_from_an_earlier_epoch) {
    enter_quorum_epoch(1, 4);
    enter_quorum_epoch(2, 4);
    script.tell(1, KraftReplicaProgressed{1, 4, 2, true, 0});
    EXPECT_EQ(broken(), "");
    enter_quorum_epoch(1, 5);
    script.tell(1, KraftReplicaProgressed{1, 5, 2, true, 0});
    EXPECT_EQ(broken(), "stale_quorum_epoch_rejected");
}

TEST_F(GuardsTest, a_partition_epoch_starts_again_only_after_the_replica_was_removed) {
    lead(0, 5);
    script.tell(1, ReplicaStopped{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(0),
                                  "UNKNOWN_TOPIC_ID"});
    lead(0, 2);
    EXPECT_EQ(broken(), "");
    commit_isr(1, IsrSource::kMetadata);
    EXPECT_EQ(broken(), "stale_role_ignored");
}

TEST_F(GuardsTest, a_stop_replica_of_an_old_epoch_may_only_find_a_replica_that_is_gone) {
    const ControlRequestHandled request{1, ControlRequest::kStopReplica, 2, 1, 1, "NONE"};
    const ReplicaStopped stopped{BrokerId(1), ScriptedCluster::kTopicId, LeaderEpoch(3),
                                 "UNKNOWN_TOPIC_ID"};
    const StopReplicaHandled handled{1, 1, "orders", 0, 2, true, "NONE"};
    lead(3);
    script.tell(1, stopped);
    script.tell(1, request);
    script.tell(1, handled);
    EXPECT_EQ(broken(), "");
    lead(3);
    script.tell(1, request);
    script.tell(1, stopped);
    script.tell(1, handled);
    EXPECT_EQ(broken(), "stale_role_ignored");
}

TEST_F(GuardsTest, a_follower_ignores_the_response_to_a_fetch_of_an_earlier_epoch) {
    script.create(1);
    script.create(2);
    follow(1, 0);
    call("Fetch");
    script.replicate(1, {0, 1, 0});
    EXPECT_EQ(broken(), "");
    ask("Fetch");
    follow(1, 1);
    hear("Fetch");
    script.replicate(1, {1, 2, 0});
    EXPECT_EQ(broken(), "replica_ignores_stale_response");
}

TEST_F(GuardsTest, a_leader_ignores_the_response_to_an_earlier_proposal) {
    lead(0);
    propose();
    call("AlterPartition");
    commit_isr(1, IsrSource::kAlterPartition);
    propose();
    ask("AlterPartition");
    commit_isr(2, IsrSource::kMetadata);
    propose();
    hear("AlterPartition");
    EXPECT_EQ(broken(), "");
    commit_isr(2, IsrSource::kAlterPartition);
    EXPECT_EQ(broken(), "replica_ignores_stale_response");
}

// --- Clients.

TEST_F(GuardsTest, a_consumer_ignores_the_records_that_it_fetched_before_a_seek) {
    set_position(std::nullopt, 0, PositionReason::kSeek);
    call("Fetch");
    script.tell(1, RecordsConsumed{"orders-0", 5, Offset(0), Offset(5)});
    ask("Fetch");
    set_position(Offset(5), 2, PositionReason::kSeek);
    hear("Fetch");
    EXPECT_EQ(broken(), "");
    script.tell(1, RecordsConsumed{"orders-0", 1, Offset(2), Offset(6)});
    EXPECT_EQ(broken(), "consumer_ignores_stale_response");
}

TEST_F(GuardsTest, a_consumer_ignores_an_offset_that_it_asked_for_before_the_assignment) {
    const PartitionAssigned assigned{"billing", "orders-0", "ann", 1};
    script.tell(1, assigned);
    call("OffsetFetch");
    set_position(std::nullopt, 3, PositionReason::kCommitted);
    EXPECT_EQ(broken(), "");
    ask("OffsetFetch");
    script.tell(1, assigned);
    hear("OffsetFetch");
    set_position(std::nullopt, 3, PositionReason::kCommitted);
    EXPECT_EQ(broken(), "consumer_ignores_stale_response");
}

TEST_F(GuardsTest, a_member_takes_only_the_partitions_of_its_generation) {
    script.tell(2, MemberAssigned{"billing", "ann", 0, 1, "orders-0 orders-1"});
    script.tell(2, MemberAssigned{"billing", "ann", 0, 2, "orders-1"});
    script.tell(1, PartitionAssigned{"billing", "orders-0", "ann", 1});
    EXPECT_EQ(broken(), "");
    script.tell(1, PartitionAssigned{"billing", "orders-0", "ann", 2});
    EXPECT_EQ(broken(), "stale_assignment_ignored");
}

TEST_F(GuardsTest, a_real_producer_that_is_added_during_the_run_may_return_to_an_old_leader) {
    RunConfig setup;
    script.box().set_config(setup);
    elect(2, 0);
    elect(3, 1);
    setup.has_real_clients = true;
    call("Metadata");
    send_batch(3);
    send_batch(2);
    EXPECT_EQ(broken(), "");
    setup.has_real_clients = false;
    call("Metadata");
    send_batch(3);
    send_batch(2);
    EXPECT_EQ(broken(), "producer_keeps_newer_leader");
}

TEST_F(GuardsTest, a_producer_returns_to_an_old_leader_only_after_it_has_lost_its_metadata) {
    elect(2, 0);
    elect(3, 1);
    call("Metadata");
    send_batch(2);
    send_batch(3);
    hear("Metadata", "UNKNOWN_TOPIC_OR_PARTITION");
    send_batch(2);
    send_batch(3);
    send_batch(2, 1);
    call("Metadata");
    send_batch(3, 1);
    EXPECT_EQ(broken(), "");
    call("Metadata");
    send_batch(2, 1);
    EXPECT_EQ(broken(), "producer_keeps_newer_leader");
}

}  // namespace
}  // namespace assize::checkers
