#include "checkers/invariants/replication/replication_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

std::vector<BrokerId> ids(std::initializer_list<std::int32_t> numbers) {
    std::vector<BrokerId> all;
    for (const std::int32_t number : numbers) all.emplace_back(number);
    return all;
}

/// Broker 1 leads in epoch 1; it and broker 2 and 3 have [0, 10), of which all is committed.
class ReplicationCheckerTest : public testing::Test {
protected:
    ReplicationCheckerTest() {
        for (const std::int32_t broker : {1, 2, 3}) script.create(broker);
        lead(1, 1);
        for (const std::int32_t broker : {2, 3}) follow(broker, 1, 1);
        script.append(1, {.base = 0, .end = 10, .epoch = 1});
        script.replicate(2, {.base = 0, .end = 10, .epoch = 1});
        script.replicate(3, {.base = 0, .end = 10, .epoch = 1});
        script.high_watermark(1, 0, 10);
        EXPECT_EQ(script.violated(), "");
    }

    void lead(std::int32_t broker, std::int32_t epoch,
              std::initializer_list<std::int32_t> isr = {1, 2, 3}, std::int32_t min_isr = 1) {
        script.tell(broker, BecameLeader{.broker = BrokerId(broker),
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .leader_epoch = LeaderEpoch(epoch),
                                         .partition_epoch = PartitionEpoch(epoch),
                                         .start_offset = Offset(0),
                                         .replicas = ids({1, 2, 3}),
                                         .isr = ids(isr),
                                         .min_isr = min_isr});
    }
    void follow(std::int32_t broker, std::int32_t leader, std::int32_t epoch) {
        script.tell(broker, BecameFollower{.broker = BrokerId(broker),
                                           .topic_id = ScriptedCluster::kTopicId,
                                           .leader_epoch = LeaderEpoch(epoch),
                                           .partition_epoch = PartitionEpoch(epoch),
                                           .leader = BrokerId(leader),
                                           .log_end = Offset(0)});
    }
    void isr(std::int32_t leader, std::initializer_list<std::int32_t> isr) {
        script.tell(leader, IsrCommitted{.broker = BrokerId(leader),
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .leader_epoch = LeaderEpoch(1),
                                         .partition_epoch = PartitionEpoch(4),
                                         .isr = ids(isr),
                                         .source = IsrSource::kAlterPartition});
    }
    void propose(std::int32_t joining, std::int64_t joining_end, std::int64_t high_watermark) {
        script.tell(1, IsrChangeProposed{.broker = BrokerId(1),
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .leader_epoch = LeaderEpoch(1),
                                         .partition_epoch = PartitionEpoch(2),
                                         .isr = ids({1, 2}),
                                         .proposed = ids({1, 2, 3}),
                                         .maximal = ids({1, 2, 3}),
                                         .joining = BrokerId(joining),
                                         .joining_end = Offset(joining_end),
                                         .joining_broker_epoch = BrokerEpoch(1),
                                         .high_watermark = Offset(high_watermark),
                                         .leader_epoch_start = Offset(0)});
    }
    void fetched(std::int32_t follower, std::int64_t end, std::int32_t epoch = 1) {
        script.tell(1, FollowerStateUpdated{.broker = BrokerId(1),
                                            .topic_id = ScriptedCluster::kTopicId,
                                            .leader_epoch = LeaderEpoch(epoch),
                                            .follower = BrokerId(follower),
                                            .broker_epoch = BrokerEpoch(1),
                                            .end_offset = Offset(end)});
    }
    struct Response {
        std::int64_t first;
        std::int64_t last;
        std::int64_t high_watermark;
        std::int32_t in_sync = 3;
        std::int32_t min_isr = 1;
    };
    void acknowledge(std::int32_t leader, Response response) {
        script.tell(leader, ProduceCommitted{.broker = BrokerId(leader),
                                             .topic_id = ScriptedCluster::kTopicId,
                                             .leader_epoch = LeaderEpoch(1),
                                             .first_offset = Offset(response.first),
                                             .last_offset = Offset(response.last),
                                             .high_watermark = Offset(response.high_watermark),
                                             .maximal_isr = response.in_sync,
                                             .min_isr = response.min_isr});
    }

    ScriptedCluster script;
};

TEST_F(ReplicationCheckerTest, an_epoch_has_one_leader) {
    lead(2, 2);
    EXPECT_EQ(script.violated(), "");
    lead(3, 2);
    EXPECT_EQ(script.violated(), "one_leader_per_epoch");
}

TEST_F(ReplicationCheckerTest, all_followers_of_an_epoch_follow_the_same_leader) {
    lead(2, 2);
    follow(1, 3, 2);
    EXPECT_EQ(script.violated(), "one_leader_per_epoch");
}

TEST_F(ReplicationCheckerTest, only_the_leader_appends) {
    script.append(2, {.base = 10, .end = 11, .epoch = 1});
    EXPECT_EQ(script.violated(), "one_leader_per_epoch");
}

TEST_F(ReplicationCheckerTest, a_brokers_epoch_never_goes_down_in_one_incarnation) {
    follow(3, 2, 4);
    follow(3, 1, 1);
    EXPECT_EQ(script.violated(), "partition_epochs_increase");
}

TEST_F(ReplicationCheckerTest, a_broker_may_begin_anew_with_an_older_epoch) {
    follow(3, 2, 4);
    script.crash(3);
    follow(3, 1, 1);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ReplicationCheckerTest, a_leader_has_the_configured_min_isr_or_one_that_it_had) {
    const RunConfig setup{.topics = {{.name = "orders", .min_insync_replicas = 3}}};
    script.box().set_config(setup);
    const auto configure = [&](std::string_view type, const char* name, const char* value) {
        script.tell(4, ConfigChanged{4, 1, 0, type, name, "min.insync.replicas", value});
    };
    configure("topic", "orders", "2");
    configure("topic", "orders", "3");
    configure("broker", "", "1");
    lead(1, 2, {1, 2, 3}, 2);
    EXPECT_EQ(script.violated(), "");
    lead(1, 3, {1, 2, 3}, 1);
    EXPECT_EQ(script.violated(), "min_isr_as_configured");
}

TEST_F(ReplicationCheckerTest, the_leader_believes_no_follower_to_have_more) {
    fetched(2, 10);
    EXPECT_EQ(script.violated(), "");
    fetched(2, 11);
    EXPECT_EQ(script.violated(), "follower_has_fetched");
}

TEST_F(ReplicationCheckerTest, a_fetch_from_before_a_loss_is_not_checked) {
    script.lose_power(2);
    script.load(2, {.log_end = 0});
    follow(2, 1, 1);
    fetched(2, 10);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ReplicationCheckerTest, a_replica_that_joins_the_isr_has_all_that_is_committed) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    EXPECT_EQ(script.violated(), "");
    isr(1, {1, 2, 3});
    EXPECT_EQ(script.violated(), "isr_has_committed");
}

TEST_F(ReplicationCheckerTest, an_isr_member_has_the_same_records) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    script.append(3,
                  {.base = 5,
                   .end = 12,
                   .epoch = 0,
                   .crc = 3});  // `log_epochs_increase`, and `one_leader_per_epoch` is not known.
    script.append(1, {.base = 10, .end = 12, .epoch = 1});
    script.replicate(2, {.base = 10, .end = 12, .epoch = 1});
    propose(3, 12, 10);
    script.high_watermark(1, 10, 12);
    EXPECT_EQ(script.violated(), "log_epochs_increase isr_has_committed");
}

/// Broker 3 led epoch 2, and has an uncommitted record of it at 10. Then broker 1 led epoch 3, and
/// committed other records there.
class UncommittedRecordTest : public ReplicationCheckerTest {
protected:
    UncommittedRecordTest() {
        lead(3, 2);
        script.append(3, {.base = 10, .end = 11, .epoch = 2});
        lead(1, 3, {1, 2});
        script.append(1, {.base = 10, .end = 20, .epoch = 3});
        script.tell(1,
                    SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 20});
        script.append(1, {.base = 20, .end = 21, .epoch = 3});
        script.replicate(2, {.base = 10, .end = 20, .epoch = 3});
        script.replicate(2, {.base = 20, .end = 21, .epoch = 3});
        script.high_watermark(1, 10, 21);
        script.create(4);
    }
    /// Broker 4 copies the rest of the log, and leads; broker 3 follows it, and joins the ISR.
    void follow_copy() {
        script.replicate(4, {.base = 20, .end = 21, .epoch = 3});
        isr(1, {1, 2, 4});
        EXPECT_EQ(script.violated(), "");
        lead(4, 4, {4});
        script.replicate(3, {.base = 20, .end = 21, .epoch = 3});
        isr(4, {4, 3});
    }
};

TEST_F(UncommittedRecordTest, a_follower_keeps_it_where_compaction_emptied_the_leaders_log) {
    script.tell(1, LogCleaned{.broker = 1,
                              .topic_id = ScriptedCluster::kTopicId,
                              .base = 0,
                              .end = 20,
                              .records_before = 20,
                              .records_after = 0,
                              .bytes_before = 200,
                              .bytes_after = 0});
    follow_copy();
    EXPECT_EQ(script.violated(), "");
}

TEST_F(UncommittedRecordTest, a_follower_must_drop_it_where_the_leaders_log_was_not_compacted) {
    script.replicate(4, {.base = 0, .end = 10, .epoch = 1});
    script.replicate(4, {.base = 10, .end = 20, .epoch = 3});
    follow_copy();
    EXPECT_EQ(script.violated(), "isr_has_committed");
}

TEST_F(ReplicationCheckerTest, a_new_leader_has_all_that_is_committed) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    isr(1, {1, 2, 3});
    lead(3, 2);
    EXPECT_EQ(script.violated(), "isr_has_committed new_leader_has_committed");
}

TEST_F(ReplicationCheckerTest, a_record_that_all_replicas_lost_is_a_legal_loss) {
    for (const std::int32_t broker : {1, 2, 3}) script.lose_power(broker);
    for (const std::int32_t broker : {1, 2, 3}) script.load(broker, {.log_end = 0});
    lead(2, 2);
    follow(1, 2, 2);
    script.append(2, {.base = 0, .end = 4, .epoch = 2});
    script.replicate(1, {.base = 0, .end = 4, .epoch = 2});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ReplicationCheckerTest, a_record_that_only_one_replica_lost_is_an_illegal_loss) {
    script.lose_power(2);
    script.load(2, {.log_end = 0});
    lead(2, 2);
    EXPECT_EQ(script.violated(), "new_leader_has_committed");
}

TEST_F(ReplicationCheckerTest, a_replica_that_lost_nothing_may_lead) {
    script.lose_power(2);
    script.load(2, {.log_end = 10});
    lead(2, 2);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ReplicationCheckerTest, an_unclean_election_may_lose) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    lead(3, 2, {3});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ReplicationCheckerTest, someone_has_what_is_committed) {
    isr(1, {1});
    script.truncate(2, {.from = 10, .to = 0});
    script.truncate(3, {.from = 10, .to = 0});
    EXPECT_EQ(script.violated(), "");
    isr(1, {2, 3, 1});
    script.truncate(1, {.from = 10, .to = 5});
    EXPECT_EQ(script.violated(),
              "isr_has_committed isr_has_committed some_replica_has_committed isr_keeps_committed");
}

TEST_F(ReplicationCheckerTest, the_high_watermark_covers_what_all_in_sync_have) {
    script.append(1, {.base = 10, .end = 12, .epoch = 1});
    script.replicate(2, {.base = 10, .end = 12, .epoch = 1});
    script.high_watermark(1, 10, 12);
    EXPECT_EQ(script.violated(), "isr_reaches_high_watermark");
}

TEST_F(ReplicationCheckerTest, a_retry_is_not_acknowledged_if_a_replica_lost_it_without_a_fault) {
    script.truncate(2, {.from = 10, .to = 5});
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 10});
    EXPECT_EQ(script.violated(), "isr_keeps_committed isr_reaches_high_watermark");
}

TEST_F(ReplicationCheckerTest, a_leaders_high_watermark_never_goes_down) {
    script.high_watermark(1, 10, 9);
    EXPECT_EQ(script.violated(), "isr_reaches_high_watermark");
}

TEST_F(ReplicationCheckerTest, no_followers_high_watermark_is_beyond_all_leaders) {
    script.high_watermark(2, 0, 10, HighWatermarkReason::kFollower);
    EXPECT_EQ(script.violated(), "");
    isr(1, {1, 3});
    script.append(1, {.base = 10, .end = 12, .epoch = 1});
    script.replicate(2, {.base = 10, .end = 12, .epoch = 1});
    script.high_watermark(2, 10, 11, HighWatermarkReason::kFollower);
    EXPECT_EQ(script.violated(), "isr_reaches_high_watermark");
}

TEST_F(ReplicationCheckerTest, what_is_committed_stays) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    script.append(3, {.base = 5, .end = 12, .epoch = 1, .crc = 9}, AppendedBy::kRaftLeader);
    EXPECT_EQ(script.violated(), "records_never_change");  // The same offsets twice in an epoch.
}

TEST_F(ReplicationCheckerTest, a_new_leader_has_no_other_record) {
    isr(1, {1, 2});
    script.truncate(3, {.from = 10, .to = 5});
    script.append(3, {.base = 5, .end = 12, .epoch = 2});
    isr(1, {1, 2, 3});
    lead(3, 3);
    EXPECT_EQ(script.violated(), "isr_has_committed committed_never_changes");
}

TEST_F(ReplicationCheckerTest, an_isr_member_drops_nothing_committed) {
    script.append(1, {.base = 10, .end = 12, .epoch = 1});
    script.replicate(2, {.base = 10, .end = 12, .epoch = 1});
    script.truncate(2, {.from = 12, .to = 10});
    EXPECT_EQ(script.violated(), "");
    script.truncate(2, {.from = 10, .to = 9});
    EXPECT_EQ(script.violated(), "isr_keeps_committed");
}

TEST_F(ReplicationCheckerTest, acks_all_is_answered_when_it_is_committed_by_enough) {
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 10});
    EXPECT_EQ(script.violated(), "");
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 9});
    EXPECT_EQ(script.violated(), "acks_all_waits_for_isr");
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 10, .in_sync = 1, .min_isr = 2});
    EXPECT_EQ(script.violated(), "acks_all_waits_for_isr acks_all_waits_for_isr");
}

TEST_F(ReplicationCheckerTest, an_old_leader_acknowledges_nothing_that_the_new_one_lacks) {
    lead(2, 2);
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 10});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 10, .end = 11, .epoch = 1});
    acknowledge(1, {.first = 10, .last = 10, .high_watermark = 11});
    EXPECT_EQ(script.violated(), "acks_all_waits_for_isr");
}

/// The replica of the latest leader was moved away, and came back empty.
TEST_F(ReplicationCheckerTest, an_old_leader_may_answer_a_retry_of_committed_records) {
    lead(2, 2);
    script.truncate(2, {.from = 10, .to = 0});
    const std::string violated = script.violated();  // `isr_keeps_committed`: broker 2 was in sync.
    acknowledge(1, {.first = 0, .last = 9, .high_watermark = 10});
    EXPECT_EQ(script.violated(), violated);
    script.append(1, {.base = 10, .end = 11, .epoch = 1});
    acknowledge(1, {.first = 9, .last = 10, .high_watermark = 11});
    EXPECT_EQ(script.violated(), violated + " acks_all_waits_for_isr");
}

TEST_F(ReplicationCheckerTest, nothing_is_written_when_too_few_are_in_sync) {
    ProduceFailed event{.broker = BrokerId(1),
                        .topic_id = ScriptedCluster::kTopicId,
                        .leader_epoch = LeaderEpoch(1),
                        .first_offset = std::nullopt,
                        .last_offset = std::nullopt,
                        .error = "NOT_ENOUGH_REPLICAS",
                        .isr = 1,
                        .min_isr = 2};
    script.tell(1, event);
    EXPECT_EQ(script.violated(), "");
    event.first_offset = Offset(10);
    script.tell(1, event);
    EXPECT_EQ(script.violated(), "acks_all_waits_for_isr");
}

TEST_F(ReplicationCheckerTest, nothing_is_committed_with_too_few_in_sync) {
    lead(1, 2, {1}, 2);
    script.append(1, {.base = 10, .end = 11, .epoch = 2});
    script.high_watermark(1, 10, 11);
    EXPECT_EQ(script.violated(), "no_commit_below_min_isr");
}

TEST_F(ReplicationCheckerTest, how_many_must_be_in_sync_may_change) {
    const auto change_min_isr = [&](std::int32_t from, std::int32_t to, std::int32_t epoch) {
        script.tell(1, MinIsrChanged{.broker = BrokerId(1),
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .leader_epoch = LeaderEpoch(epoch),
                                     .from = from,
                                     .to = to});
    };
    lead(1, 2, {1}, 2);
    change_min_isr(2, 1, 2);
    script.append(1, {.base = 10, .end = 12, .epoch = 2});
    script.high_watermark(1, 10, 11);
    EXPECT_EQ(script.violated(), "");
    change_min_isr(1, 3, 1);  // Of an epoch that is over.
    script.high_watermark(1, 11, 11);
    EXPECT_EQ(script.violated(), "");
    change_min_isr(1, 2, 2);
    script.high_watermark(1, 11, 12);
    EXPECT_EQ(script.violated(), "no_commit_below_min_isr");
}

TEST_F(ReplicationCheckerTest, a_follower_serves_what_is_committed) {
    const auto serve = [&](std::int64_t end, std::int64_t high_watermark) {
        script.tell(2, FollowerReadServed{.broker = BrokerId(2),
                                          .topic_id = ScriptedCluster::kTopicId,
                                          .leader_epoch = LeaderEpoch(1),
                                          .begin = Offset(0),
                                          .end = Offset(end),
                                          .high_watermark = Offset(high_watermark)});
    };
    serve(4, 4);
    serve(10, 10);
    EXPECT_EQ(script.violated(), "");
    serve(5, 4);
    EXPECT_EQ(script.violated(), "follower_serves_committed");
    serve(11, 11);  // What no leader ever committed.
    EXPECT_EQ(script.violated(), "follower_serves_committed follower_serves_committed");
}

TEST_F(ReplicationCheckerTest, a_replica_that_joins_the_isr_has_reached_the_high_watermark) {
    propose(3, 10, 10);
    EXPECT_EQ(script.violated(), "");
    propose(3, 9, 10);
    EXPECT_EQ(script.violated(), "joins_isr_when_caught_up");
}

TEST_F(ReplicationCheckerTest, a_follower_fetches_from_one_at_a_time) {
    const auto start = [&](std::int32_t leader) {
        script.tell(3, FetcherStarted{.broker = BrokerId(3),
                                      .topic_id = ScriptedCluster::kTopicId,
                                      .leader = BrokerId(leader),
                                      .leader_epoch = LeaderEpoch(1),
                                      .fetch_offset = Offset(10)});
    };
    start(1);
    script.tell(3, FetcherStopped{.broker = BrokerId(3),
                                  .topic_id = ScriptedCluster::kTopicId,
                                  .leader = BrokerId(1),
                                  .leader_epoch = LeaderEpoch(1),
                                  .reason = "metadata"});
    start(2);
    EXPECT_EQ(script.violated(), "");
    start(1);
    EXPECT_EQ(script.violated(), "follows_committed_metadata");
}

TEST_F(ReplicationCheckerTest, a_topic_of_the_same_name_recreated_is_another) {
    script.append(4, {.base = 0, .end = 5, .epoch = 1, .crc = 1}, AppendedBy::kClient, "orders-0",
                  "another-id");
    script.append(4, {.base = 5, .end = 6, .epoch = 1}, AppendedBy::kClient, "orders-0",
                  "another-id");
    EXPECT_EQ(script.violated(), "");
}

}  // namespace
}  // namespace assize::checkers
