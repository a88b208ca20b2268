#include "checkers/invariants/kraft/controller_checker.h"

#include <gtest/gtest.h>

#include "checkers/invariants/invariant_table.h"
#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

constexpr const char* kLog = "__cluster_metadata-0";

/// Controller 4 decides in epoch 1, one record after the other.
class ControllerCheckerTest : public testing::Test {
protected:
    /// The state of orders-0 as a test wants it: by default all is well.
    static PartitionChanged partition() {
        return {.controller = 4,
                .epoch = 1,
                .offset = 0,
                .topic = "orders",
                .topic_id = ScriptedCluster::kTopicId,
                .partition = 0,
                .reason = "test",
                .leader = 1,
                .leader_epoch = 1,
                .partition_epoch = 1,
                .replicas = {1, 2, 3},
                .isr = {1, 2},
                .isr_broker_epochs = {},
                .elr = {},
                .last_known_elr = {},
                .adding = {},
                .removing = {},
                .min_isr = 2,
                .leader_elected = false,
                .unclean = false,
                .recovering = false};
    }
    void decide(PartitionChanged event, std::int32_t epoch = 1) {
        event.offset = end_;
        event.epoch = epoch;
        script.tell(4, event);
    }
    /// A node applies the record that was decided last.
    void apply(std::int32_t node = 1, std::uint64_t digest = 7) {
        script.tell(node,
                    MetadataApplied{.node = node,
                                    .from = end_,
                                    .end = end_ + 1,
                                    .epoch = 1,
                                    .snapshot = false,
                                    .epochs = {1},
                                    .epoch_begins = {end_},
                                    .digest = digest},
                    kLog);
    }
    void commit(const PartitionChanged& event) {
        decide(event);
        apply();
        end_ += 1;
    }
    void register_broker(std::int32_t broker, std::int64_t epoch, bool fenced,
                         const std::string& incarnation = "a") {
        script.tell(4, BrokerRegistrationAccepted{.controller = 4,
                                                  .epoch = 1,
                                                  .offset = end_,
                                                  .broker = broker,
                                                  .broker_epoch = epoch,
                                                  .incarnation = incarnation,
                                                  .previous_epoch = std::nullopt,
                                                  .fenced = fenced});
        apply();
        end_ += 1;
    }

    ScriptedCluster script;
    std::int64_t end_ = 10;
};

TEST_F(ControllerCheckerTest, epochs_go_up) {
    commit(partition());
    auto next = partition();
    next.partition_epoch = 2;
    next.leader = 2;
    next.leader_epoch = 2;
    commit(next);
    EXPECT_EQ(script.violated(), "");
    commit(next);
    EXPECT_EQ(script.violated(), "partition_epochs_increase");
    next.partition_epoch = 3;
    next.leader = 1;
    commit(next);
    EXPECT_EQ(script.violated(), "partition_epochs_increase partition_epochs_increase");
}

/// Broker 1 leads in epoch 1 with the ISR {1, 2}, and only it has the records [0, 10).
class LeaderOfAnEarlierEpoch : public ControllerCheckerTest {
protected:
    LeaderOfAnEarlierEpoch() {
        commit(partition());
        script.create(1);
        script.create(2);
        script.tell(1, BecameLeader{.broker = BrokerId(1),
                                    .topic_id = ScriptedCluster::kTopicId,
                                    .leader_epoch = LeaderEpoch(1),
                                    .partition_epoch = PartitionEpoch(1),
                                    .start_offset = Offset(0),
                                    .replicas = {BrokerId(1), BrokerId(2), BrokerId(3)},
                                    .isr = {BrokerId(1), BrokerId(2)},
                                    .min_isr = 2});
        script.append(1, {.base = 0, .end = 10, .epoch = 1});
    }
    void begin_next_epoch(std::vector<std::int32_t> isr) {
        auto next = partition();
        next.leader_epoch = next.partition_epoch = 2;
        next.isr = std::move(isr);
        commit(next);
    }
};

TEST_F(LeaderOfAnEarlierEpoch, the_high_watermark_ignores_a_new_replica_on_a_broker_of_its_isr) {
    begin_next_epoch({1});
    script.create(2);
    script.high_watermark(1, 0, 10);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LeaderOfAnEarlierEpoch, the_high_watermark_must_cover_a_replica_that_only_left_the_isr) {
    begin_next_epoch({1});
    script.high_watermark(1, 0, 10);
    EXPECT_EQ(script.violated(), "isr_reaches_high_watermark");
}

TEST_F(LeaderOfAnEarlierEpoch, the_high_watermark_must_cover_a_new_replica_that_can_be_elected) {
    begin_next_epoch({1, 2});
    script.create(2);
    script.high_watermark(1, 0, 10);
    EXPECT_EQ(script.violated(), "isr_reaches_high_watermark");
}

TEST_F(ControllerCheckerTest, a_decision_that_is_not_committed_does_not_count) {
    commit(partition());
    auto lost = partition();
    lost.isr = {9};
    decide(lost, 2);  // At its offset, epoch 1 has another record.
    apply();
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ControllerCheckerTest,
       a_decision_of_an_old_leader_where_others_committed_before_does_not_count) {
    commit(partition());
    end_ -= 1;
    auto zombies = partition();
    zombies.isr = {9};
    decide(zombies, 0);
    end_ += 1;
    apply();
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ControllerCheckerTest, isr_and_elr_are_distinct_replicas) {
    auto bad = partition();
    bad.isr = {1, 9};
    commit(bad);
    EXPECT_EQ(script.violated(), "valid_isr_and_elr");
    auto both = partition();
    both.topic_id = "other";
    both.isr = {1};
    both.elr = {1};
    commit(both);
    EXPECT_EQ(script.violated(), "valid_isr_and_elr valid_isr_and_elr");
}

TEST_F(ControllerCheckerTest, only_a_former_member_of_the_isr_is_in_the_elr_without_a_replica) {
    auto state = partition();
    commit(state);
    state.partition_epoch = 2;
    state.leader_epoch = 2;
    state.replicas = {1, 3};
    state.isr = {1};
    state.elr = {2};
    commit(state);
    EXPECT_EQ(script.violated(), "");
    state.partition_epoch = 3;
    state.elr = {2, 9};
    commit(state);
    EXPECT_EQ(script.violated(), "valid_isr_and_elr");
}

TEST_F(ControllerCheckerTest, there_is_no_elr_when_enough_are_in_sync) {
    auto state = partition();
    state.isr = {1};
    state.elr = {2};
    commit(state);
    EXPECT_EQ(script.violated(), "");
    state.partition_epoch = 2;
    state.isr = {1, 3};
    commit(state);
    EXPECT_EQ(script.violated(), "valid_isr_and_elr");
}

TEST_F(ControllerCheckerTest, the_leader_is_in_sync) {
    auto state = partition();
    state.leader = 3;
    commit(state);
    EXPECT_EQ(script.violated(), "valid_isr_and_elr");
}

TEST_F(ControllerCheckerTest, a_leader_waits_for_the_isr_that_the_controller_knows) {
    commit(partition());
    BecameLeader event{.broker = BrokerId(1),
                       .topic_id = ScriptedCluster::kTopicId,
                       .leader_epoch = LeaderEpoch(1),
                       .partition_epoch = PartitionEpoch(1),
                       .start_offset = Offset(0),
                       .replicas = {BrokerId(1), BrokerId(2), BrokerId(3)},
                       .isr = {BrokerId(1), BrokerId(2)},
                       .min_isr = 2};
    script.tell(1, event);
    EXPECT_EQ(script.violated(), "");
    auto next = partition();
    next.partition_epoch = 2;
    next.isr = {1, 2, 3};
    commit(next);
    EXPECT_EQ(script.violated(), "leader_waits_for_isr");
}

TEST_F(ControllerCheckerTest, a_replica_joins_the_isr_unfenced_and_with_its_current_broker_epoch) {
    register_broker(3, 10, false);
    commit(partition());
    auto next = partition();
    next.partition_epoch = 2;
    next.isr = {1, 2, 3};
    next.isr_broker_epochs = {-1, -1, 9};
    commit(next);
    EXPECT_EQ(script.violated(), "joins_isr_when_caught_up");
    next.partition_epoch = 3;
    next.isr = {1, 2};
    commit(next);
    next.partition_epoch = 4;
    next.isr = {1, 2, 3};
    next.isr_broker_epochs = {-1, -1, 10};
    commit(next);
    EXPECT_EQ(script.violated(), "joins_isr_when_caught_up");
}

TEST_F(ControllerCheckerTest, a_reassignment_ends_when_its_new_replicas_are_in_sync) {
    auto state = partition();
    state.replicas = {1, 2, 3, 4};
    state.adding = {4};
    state.removing = {3};
    commit(state);
    state.partition_epoch = 2;
    state.replicas = {1, 2, 4};
    state.adding = {};
    state.removing = {};
    state.isr = {1, 4};  // Broker 2 stays, and need not be in sync.
    commit(state);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ControllerCheckerTest, a_reassignment_does_not_end_without_its_new_replicas) {
    auto state = partition();
    state.replicas = {1, 2, 3, 4};
    state.adding = {4};
    state.removing = {3};
    commit(state);
    state.partition_epoch = 2;
    state.replicas = {1, 2, 4};
    state.adding = {};
    state.removing = {};
    commit(state);
    EXPECT_EQ(script.violated(), "reassignment_ends_in_sync");
}

TEST_F(ControllerCheckerTest, a_reassignment_to_fewer_replicas_ends_with_all_of_them_in_sync) {
    auto state = partition();
    state.isr = {1};
    state.removing = {3};
    commit(state);
    state.partition_epoch = 2;
    state.replicas = {1, 2};
    state.removing = {};
    commit(state);
    EXPECT_EQ(script.violated(), "reassignment_ends_in_sync");
}

TEST_F(ControllerCheckerTest, a_replica_may_be_added_and_removed_at_once) {
    auto state = partition();
    state.adding = {3};
    state.removing = {3};
    commit(state);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ControllerCheckerTest, a_reassignment_is_of_replicas) {
    auto state = partition();
    state.adding = {7};
    commit(state);
    EXPECT_EQ(script.violated(), "reassignment_ends_in_sync");
}

TEST_F(ControllerCheckerTest, an_unclean_election_by_the_controller_allows_a_loss) {
    const auto lead = [&](std::int32_t broker, std::int32_t epoch) {
        script.tell(broker, BecameLeader{.broker = BrokerId(broker),
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .leader_epoch = LeaderEpoch(epoch),
                                         .partition_epoch = PartitionEpoch(epoch),
                                         .start_offset = Offset(0),
                                         .replicas = {},
                                         .isr = {BrokerId(broker)},
                                         .min_isr = 1});
    };
    auto state = partition();
    state.isr = {1};
    state.min_isr = 1;
    commit(state);
    script.create(1);
    script.create(2);
    lead(1, 1);
    script.append(1, {.base = 0, .end = 10, .epoch = 1});
    script.high_watermark(1, 0, 10);
    state.partition_epoch = 2;
    state.leader_epoch = 2;
    state.leader = 2;
    state.isr = {2};
    state.leader_elected = true;
    state.unclean = true;
    commit(state);
    lead(2, 2);
    EXPECT_EQ(script.violated(), "");
    script.append(2, {.base = 0, .end = 10, .epoch = 2});
    script.high_watermark(2, 0, 10);
    lead(1, 3);
    EXPECT_EQ(script.violated(), "committed_never_changes");
}

TEST_F(ControllerCheckerTest, equal_offsets_make_equal_images) {
    apply(1, 7);
    apply(2, 7);
    EXPECT_EQ(script.violated(), "");
    apply(3, 8);
    EXPECT_EQ(script.violated(), "metadata_images_match");
}

TEST_F(ControllerCheckerTest, answers_and_images_stand_on_what_is_committed) {
    script.tell(
        4,
        KraftHighWatermarkAdvanced{
            .node = 4, .epoch = 1, .as_leader = true, .from = std::nullopt, .to = 5, .log_end = 5},
        kLog);
    const auto before = script.box().violations().size();  // The quorum was not told of.
    const auto respond = [&](std::int64_t end) {
        script.tell(4,
                    WriteOperationCompleted{
                        .controller = 4, .epoch = 1, .operation = "x", .end = end, .records = 1});
    };
    respond(5);
    EXPECT_EQ(script.box().violations().size(), before);
    respond(6);
    apply();
    ASSERT_EQ(script.box().violations().size(), before + 2);
    EXPECT_EQ(script.box().violations()[before].invariant, Invariant::kResponseAfterCommit);
    EXPECT_EQ(script.box().violations()[before + 1].invariant,
              Invariant::kFollowsCommittedMetadata);
}

TEST_F(ControllerCheckerTest, a_brokers_epoch_is_where_its_registration_is) {
    register_broker(1, 10, true);
    register_broker(1, 11, true, "b");
    EXPECT_EQ(script.violated(), "");
    register_broker(1, 11, true, "b");  // The same life asks again.
    EXPECT_EQ(script.violated(), "");
    register_broker(1, 11, true, "c");
    EXPECT_EQ(script.violated(), "broker_epochs_increase");
}

TEST_F(ControllerCheckerTest, a_fenced_broker_is_not_elected) {
    register_broker(1, 10, true);
    auto state = partition();
    state.leader_elected = true;
    commit(state);
    EXPECT_EQ(script.violated(), "fenced_broker_leads_nothing");
}

TEST_F(ControllerCheckerTest, a_lagging_broker_is_not_unfenced) {
    register_broker(1, 10, true);
    register_broker(2, 11, true);
    const auto unfence = [&](std::int32_t broker, std::int64_t epoch, std::int64_t metadata) {
        script.tell(4, BrokerFencingChanged{.controller = 4,
                                            .epoch = 1,
                                            .offset = end_,
                                            .broker = broker,
                                            .broker_epoch = epoch,
                                            .fenced = false,
                                            .in_controlled_shutdown = false,
                                            .reason = "heartbeat",
                                            .metadata_offset = metadata});
        apply();
        end_ += 1;
    };
    unfence(1, 10, 12);
    EXPECT_EQ(script.violated(), "");
    unfence(2, 11, 10);
    EXPECT_EQ(script.violated(), "fenced_broker_leads_nothing");
}

TEST_F(ControllerCheckerTest, a_broker_that_shuts_down_leads_nothing) {
    BrokerShutdownGranted event{.controller = 4,
                                .epoch = 1,
                                .broker = 1,
                                .broker_epoch = 10,
                                .controlled = true,
                                .leads = 0};
    script.tell(4, event);
    EXPECT_EQ(script.violated(), "");
    event.leads = 1;
    script.tell(4, event);
    EXPECT_EQ(script.violated(), "fenced_broker_leads_nothing");
}

}  // namespace
}  // namespace assize::checkers
