#include "checkers/invariants/timeouts/timeout_checker.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;
using namespace sim::literals;

/// Process 1 is the node under test, and all its timeouts are 2 s. Process 4 is a consumer.
class TimeoutTest : public testing::Test {
protected:
    TimeoutTest() {
        script.box().set_config(setup);
        for (const std::int32_t process : {1, 4}) script.start(process);
    }
    void receive(std::string_view api, std::int32_t from) {
        script.tell(1, MessageReceived{.api = api,
                                       .side = MessageSide::kRequest,
                                       .peer = ScriptedCluster::host(from),
                                       .correlation_id = 0,
                                       .bytes = 1});
    }
    /// Lets time pass. Returns the violated invariants, among those about timeouts.
    std::string after(sim::Duration duration) {
        script.wait(duration);
        receive("Metadata", 3);
        std::string names;
        for (const std::string name : {"lagging_follower_removed", "silent_broker_fenced",
                                       "silent_member_removed", "expired_transaction_aborted"}) {
            if (script.violated().find(name) != std::string::npos) names += name;
        }
        return names;
    }
    void fail_write(const char* partition, std::optional<Offset> offset = std::nullopt) {
        script.tell(1,
                    ProduceFailed{.broker = BrokerId(1),
                                  .topic_id = "",
                                  .leader_epoch = LeaderEpoch(0),
                                  .first_offset = offset,
                                  .last_offset = offset,
                                  .error = offset ? "REQUEST_TIMED_OUT" : "NOT_ENOUGH_REPLICAS",
                                  .isr = 1,
                                  .min_isr = 2},
                    partition);
    }
    void create_topic(const char* name) {
        PartitionChanged created{};
        created.topic = name;
        script.tell(3, created);
    }

    const RunConfig setup{
        .consumers = {{.name = "b4",
                       .membership = MembershipSetup{.group = "billing", .session_timeout = 2_s}}},
        .nodes = {{.id = 1, .name = "b1", .timeouts = NodeTimeouts{2_s, 2_s, 2_s, 1_s}}}};
    ScriptedCluster script;
};

// --- `lagging_follower_removed`, and the time that every node has.

class LaggingFollower : public TimeoutTest {
protected:
    LaggingFollower() {
        script.create(1);
        script.tell(1, BecameLeader{.broker = BrokerId(1),
                                    .topic_id = ScriptedCluster::kTopicId,
                                    .leader_epoch = LeaderEpoch(0),
                                    .partition_epoch = PartitionEpoch(0),
                                    .start_offset = Offset(0),
                                    .replicas = both,
                                    .isr = both,
                                    .min_isr = 1});
        fetch(0);
        script.append(1, {.base = 0, .end = 2, .epoch = 0});
    }
    void fetch(std::int64_t offset) {
        script.tell(1, FollowerStateUpdated{.broker = BrokerId(1),
                                            .topic_id = ScriptedCluster::kTopicId,
                                            .leader_epoch = LeaderEpoch(0),
                                            .follower = BrokerId(2),
                                            .broker_epoch = std::nullopt,
                                            .end_offset = Offset(offset)});
    }
    const std::vector<BrokerId> both{BrokerId(1), BrokerId(2)};
};

TEST_F(LaggingFollower, has_to_leave_after_one_and_a_half_timeouts) {
    EXPECT_EQ(after(3200_ms), "");
    EXPECT_EQ(after(100_ms), "lagging_follower_removed");
}

TEST_F(LaggingFollower, stays_if_it_has_all_records) {
    fetch(2);
    EXPECT_EQ(after(60_s), "");
}

TEST_F(LaggingFollower, has_to_leave_if_it_fetches_but_never_catches_up) {
    script.wait(2_s);
    fetch(1);
    EXPECT_EQ(after(2_s), "lagging_follower_removed");
}

TEST_F(LaggingFollower, stays_if_it_reaches_earlier_log_ends_in_time) {
    script.append(1, {.base = 2, .end = 3, .epoch = 0});
    script.wait(2_s);
    fetch(2);
    EXPECT_EQ(after(2_s), "");
}

TEST_F(LaggingFollower, stays_while_the_controller_does_not_answer) {
    script.tell(1, IsrChangeProposed{.broker = BrokerId(1),
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .leader_epoch = LeaderEpoch(0),
                                     .partition_epoch = PartitionEpoch(0),
                                     .isr = both,
                                     .proposed = {BrokerId(1)},
                                     .maximal = both,
                                     .joining = std::nullopt,
                                     .joining_end = std::nullopt,
                                     .joining_broker_epoch = std::nullopt,
                                     .high_watermark = Offset(0),
                                     .leader_epoch_start = Offset(0)});
    EXPECT_EQ(after(60_s), "");
}

TEST_F(LaggingFollower, a_pause_gives_the_leader_one_more_interval) {
    script.wait(10_s);
    script.tell(1, sim::ProcessResumed{});
    EXPECT_EQ(after(1200_ms), "");
    EXPECT_EQ(after(100_ms), "lagging_follower_removed");
}

TEST_F(LaggingFollower, a_delayed_check_counts_until_it_continues) {
    script.tell(1, WorkDelayed{DelayPoint::kIsrShrink, "", 60_s});
    EXPECT_EQ(after(10_s), "");
    script.tell(1, WorkResumed{DelayPoint::kIsrShrink, ""});
    EXPECT_EQ(after(1200_ms), "");
    EXPECT_EQ(after(100_ms), "lagging_follower_removed");
}

TEST_F(LaggingFollower, a_delay_at_another_point_or_node_gives_no_time) {
    script.tell(1, WorkDelayed{DelayPoint::kRequestQueue, "", 60_s});
    script.tell(4, WorkDelayed{DelayPoint::kIsrShrink, "", 60_s});
    EXPECT_EQ(after(3300_ms), "lagging_follower_removed");
}

TEST_F(LaggingFollower, a_clock_that_is_set_back_lengthens_the_timeout) {
    script.world(sim::WallClockJumped{.host = ScriptedCluster::host(1), .by = 0_s - 5_s});
    script.world(sim::WallClockJumped{.host = ScriptedCluster::host(2), .by = 0_s - 50_s});
    EXPECT_EQ(after(8_s), "");
    EXPECT_EQ(after(1_s), "lagging_follower_removed");
}

TEST_F(LaggingFollower, a_slow_clock_lengthens_the_timeout) {
    script.world(
        sim::WallDriftChanged{.host = ScriptedCluster::host(1), .parts_per_billion = -500'000'000});
    EXPECT_EQ(after(6_s), "");
    EXPECT_EQ(after(1_s), "lagging_follower_removed");
}

TEST_F(LaggingFollower, a_leader_with_a_slow_disk_may_be_late) {
    script.world(sim::DiskFaultFired{.host = ScriptedCluster::host(1),
                                     .fault = sim::DiskFaultId(1),
                                     .path = "orders-0",
                                     .operation = sim::DiskOperation::kWrite,
                                     .effect = "slow"});
    EXPECT_EQ(after(60_s), "");
}

TEST_F(LaggingFollower, a_restart_ends_the_leadership) {
    script.crash(1);
    script.start(1);
    EXPECT_EQ(after(60_s), "");
}

// --- `silent_broker_fenced`.

class SilentBroker : public TimeoutTest {
protected:
    SilentBroker() {
        script.create(2);
        script.tell(1, ControllerActivated{.controller = 1, .epoch = 1, .end = 0, .digest = 0});
        set_fenced(false);
    }
    void set_fenced(bool fenced) {
        BrokerFencingChanged changed{};
        changed.broker = 2;
        changed.fenced = fenced;
        script.tell(1, changed);
    }
};

TEST_F(SilentBroker, has_to_be_fenced_whatever_other_brokers_send) {
    EXPECT_EQ(after(2400_ms), "");
    receive("BrokerHeartbeat", 3);
    EXPECT_EQ(after(200_ms), "silent_broker_fenced");
}

TEST_F(SilentBroker, a_heartbeat_renews_its_session) {
    script.wait(2_s);
    receive("BrokerHeartbeat", 2);
    EXPECT_EQ(after(2_s), "");
}

TEST_F(SilentBroker, a_heartbeat_that_has_waited_renews_its_session_later) {
    receive("BrokerHeartbeat", 2);
    script.tell(1, WorkDelayed{DelayPoint::kRequestQueue, "", 3_s});
    EXPECT_EQ(after(5400_ms), "");
    EXPECT_EQ(after(200_ms), "silent_broker_fenced");
}

TEST_F(SilentBroker, the_decision_need_not_be_committed) {
    set_fenced(true);
    EXPECT_EQ(after(60_s), "");
}

TEST_F(SilentBroker, a_controller_that_resigned_fences_nobody) {
    script.tell(
        1, ControllerResigned{.controller = 1, .epoch = 1, .committed_end = 0, .decided_end = 0});
    EXPECT_EQ(after(60_s), "");
}

// --- `silent_member_removed`.

class SilentMember : public TimeoutTest {
protected:
    SilentMember() {
        create_topic("__consumer_offsets");
        script.tell(1, GroupMemberAdded{
                           .group = "billing", .member = "a", .instance = "", .generation = 1});
        script.tell(4, ConsumerRebalanceEnded{
                           .group = "billing", .member = "a", .generation = 1, .partitions = 1});
    }
    void enter(std::string_view protocol, std::string_view state) {
        GroupStateChanged changed{};
        changed.group = "billing";
        changed.protocol = protocol;
        changed.to = state;
        script.tell(1, changed);
    }
};

TEST_F(SilentMember, has_to_be_removed_whatever_other_members_send) {
    enter("classic", "Stable");
    EXPECT_EQ(after(2200_ms), "");
    receive("Heartbeat", 3);
    EXPECT_EQ(after(100_ms), "silent_member_removed");
}

TEST_F(SilentMember, a_commit_renews_its_session) {
    enter("classic", "Stable");
    script.wait(2_s);
    receive("OffsetCommit", 4);
    EXPECT_EQ(after(2_s), "");
}

TEST_F(SilentMember, may_wait_for_a_classic_rebalance) {
    enter("classic", "PreparingRebalance");
    EXPECT_EQ(after(60_s), "");
    enter("classic", "Stable");
    EXPECT_EQ(after(2_s), "");
}

TEST_F(SilentMember, is_checked_until_it_is_removed) {
    enter("consumer", "Stable");
    script.tell(1, GroupMemberRemoved{.group = "billing",
                                      .member = "a",
                                      .generation = 1,
                                      .reason = MemberRemoval::kSessionExpired});
    EXPECT_EQ(after(60_s), "");
}

TEST_F(SilentMember, stays_while_the_coordinator_cannot_write) {
    enter("consumer", "Reconciling");
    script.wait(2_s);
    fail_write("__consumer_offsets-0");
    EXPECT_EQ(after(700_ms), "");
    EXPECT_EQ(after(100_ms), "silent_member_removed");
}

// --- `expired_transaction_aborted`.

class OpenTransaction : public TimeoutTest {
protected:
    static constexpr const char* kPartition = "__transaction_state-0";

    OpenTransaction() {
        create_topic("__transaction_state");
        change("Empty", "Ongoing", 0);
    }
    void change(std::string_view from, std::string_view to, std::int64_t offset,
                std::int64_t epoch = 0) {
        TransactionStateChanged changed{};
        changed.producer_epoch = epoch;
        changed.transactional_id = "payments";
        changed.from = from;
        changed.to = to;
        changed.timeout_ms = 2000;
        changed.written_at = offset;
        script.tell(1, changed);
    }
    void commit_write(std::int64_t offset) {
        script.tell(1,
                    ProduceCommitted{.broker = BrokerId(1),
                                     .topic_id = "",
                                     .leader_epoch = LeaderEpoch(0),
                                     .first_offset = Offset(offset),
                                     .last_offset = Offset(offset),
                                     .high_watermark = Offset(offset + 1),
                                     .maximal_isr = 2,
                                     .min_isr = 2},
                    kPartition);
    }
};

TEST_F(OpenTransaction, has_to_be_aborted_although_it_grows) {
    commit_write(0);
    script.wait(1_s);
    change("Ongoing", "Ongoing", 1);
    commit_write(1);
    EXPECT_EQ(after(2200_ms), "");
    EXPECT_EQ(after(100_ms), "expired_transaction_aborted");
}

TEST_F(OpenTransaction, the_abort_need_not_be_committed) {
    commit_write(0);
    change("Ongoing", "PrepareAbort", 1);
    EXPECT_EQ(after(60_s), "");
}

TEST_F(OpenTransaction, may_wait_for_a_new_producer_id_in_its_last_epoch) {
    change("CompleteCommit", "Ongoing", 1, 32766);
    commit_write(1);
    EXPECT_EQ(after(60_s), "");
}

TEST_F(OpenTransaction, has_not_begun_if_its_write_failed) {
    fail_write(kPartition, Offset(0));
    EXPECT_EQ(after(60_s), "");
}

TEST_F(OpenTransaction, stays_while_the_coordinator_cannot_write) {
    commit_write(0);
    script.wait(3_s);
    fail_write(kPartition);
    EXPECT_EQ(after(1200_ms), "");
    EXPECT_EQ(after(100_ms), "expired_transaction_aborted");
}

TEST_F(OpenTransaction, is_left_to_the_next_coordinator) {
    commit_write(0);
    script.tell(1, TransactionCoordinatorUnloaded{.partition = kPartition, .coordinator_epoch = 0});
    EXPECT_EQ(after(60_s), "");
}

}  // namespace
}  // namespace assize::checkers
