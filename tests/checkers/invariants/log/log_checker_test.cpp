#include "checkers/invariants/log/log_checker.h"

#include <gtest/gtest.h>

#include "checkers/invariants/invariant_table.h"
#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Broker 1 has [0, 20) of epoch 1, in two batches; broker 2 has the first of them.
class LogCheckerTest : public testing::Test {
protected:
    LogCheckerTest() {
        script.create(1);
        script.create(2);
        script.append(1, {.base = 0, .end = 10, .epoch = 1});
        script.append(1, {.base = 10, .end = 20, .epoch = 1});
        script.replicate(2, {.base = 0, .end = 10, .epoch = 1});
        EXPECT_EQ(script.violated(), "");
    }
    ScriptedCluster script;
};

LogCleaned cleaning(std::int64_t base, std::int64_t end) {
    return {.broker = 1,
            .topic_id = ScriptedCluster::kTopicId,
            .base = base,
            .end = end,
            .records_before = 20,
            .records_after = 5,
            .bytes_before = 200,
            .bytes_after = 100};
}

TEST_F(LogCheckerTest, a_batch_begins_where_the_log_ends) {
    script.append(1, {.base = 20, .end = 21, .epoch = 1});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 22, .end = 23, .epoch = 1});
    EXPECT_EQ(script.violated(), "contiguous_batches");
    script.append(1, {.base = 15, .end = 24, .epoch = 1});
    EXPECT_EQ(script.box().violations()[1].invariant, Invariant::kContiguousBatches);
}

TEST_F(LogCheckerTest, the_high_watermark_is_within_the_log) {
    script.high_watermark(1, 0, 20);
    EXPECT_EQ(script.violated(), "");
    script.high_watermark(1, 20, 21);
    EXPECT_EQ(script.violated(), "log_offsets_in_order");
}

TEST_F(LogCheckerTest, the_recovery_point_is_within_the_log) {
    script.flushed(1, 0, 21);
    EXPECT_EQ(script.violated(), "log_offsets_in_order");
}

TEST_F(LogCheckerTest, a_truncation_is_of_the_log_that_there_is) {
    script.truncate(2, {.from = 12, .to = 5});
    EXPECT_EQ(script.violated(), "log_offsets_in_order");
}

TEST_F(LogCheckerTest, epochs_never_go_down) {
    script.append(1, {.base = 20, .end = 21, .epoch = 3});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 21, .end = 22, .epoch = 2});
    EXPECT_EQ(script.violated(), "log_epochs_increase");
}

TEST_F(LogCheckerTest, an_epoch_that_is_noted_is_no_older_than_the_records) {
    const auto note = [&](std::int32_t epoch) {
        script.tell(1, LeaderEpochAssigned{.broker = 1,
                                           .topic_id = ScriptedCluster::kTopicId,
                                           .leader_epoch = epoch,
                                           .start = 20});
    };
    note(2);
    EXPECT_EQ(script.violated(), "");
    note(0);
    EXPECT_EQ(script.violated(), "log_epochs_increase");
}

TEST_F(LogCheckerTest, a_crash_loses_nothing) {
    script.crash(1);
    script.load(1, {.log_end = 20});
    EXPECT_EQ(script.violated(), "");
    script.crash(1);
    script.load(1, {.log_end = 10});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, power_loss_loses_nothing_that_was_flushed) {
    script.flushed(1, 0, 10);
    script.lose_power(1);
    script.load(1, {.log_end = 10, .recovery_point = 10});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 10, .end = 20, .epoch = 1, .crc = 7});
    script.flushed(1, 10, 20);
    script.lose_power(1);
    script.load(1, {.log_end = 10});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, recovery_keeps_the_first_records_if_they_were_durable) {
    script.lose_power(2);
    script.load(2, {.log_end = 10, .log_start = 10, .high_watermark = 10});
    EXPECT_EQ(script.violated(), "");
    script.crash(1);
    script.load(1, {.log_end = 20, .log_start = 10, .high_watermark = 10});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, a_checkpoint_may_have_the_log_start_from_before_a_truncation) {
    script.truncate(1, {.from = 20, .to = 10});
    script.append(1, {.base = 10, .end = 20, .epoch = 2});
    script.crash(1);
    script.load(1, {.log_end = 20, .log_start = 15, .high_watermark = 15});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LogCheckerTest, nothing_comes_back_that_was_never_there) {
    script.crash(2);
    script.load(2, {.log_end = 15});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, only_a_truncation_that_is_not_flushed_is_undone) {
    script.truncate(2, {.from = 10, .to = 5});
    script.lose_power(2);
    script.load(2, {.log_end = 10});
    EXPECT_EQ(script.violated(), "");
    script.truncate(2, {.from = 10, .to = 5});
    script.truncation_flushed(2, 5);
    script.lose_power(2);
    script.load(2, {.log_end = 10});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, a_truncation_is_undone_though_the_log_start_was_above_all_records) {
    script.high_watermark(2, 0, 10);
    script.tell(2, LogStartMoved{.broker = 2,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 10,
                                 .reason = LogStartReason::kDeleteRecords});
    script.lose_power(2);
    script.load(2, {.log_end = 10});
    script.truncate(2, {.from = 10, .to = 5});
    script.lose_power(2);
    script.load(2, {.log_end = 10});
    EXPECT_EQ(script.violated(), "");
    script.truncate(2, {.from = 10, .to = 5});
    script.lose_power(2);
    script.load(2, {.log_end = 11});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, a_cut_in_the_middle_of_a_batch_takes_it_whole) {
    script.append(1, {.base = 20, .end = 30, .epoch = 1, .crc = 9});
    script.truncate(1, {.from = 30, .to = 25});
    script.truncation_flushed(1, 25);
    script.crash(1);
    script.load(1, {.log_end = 20});
    EXPECT_EQ(script.violated(), "");
    script.crash(1);
    script.load(1, {.log_end = 10});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, a_log_that_ended_in_a_gap_may_fall_back_to_where_the_gap_begins) {
    script.append(1, {.base = 20, .end = 30, .epoch = 1, .crc = 9});
    script.truncate(1, {.from = 30, .to = 25});
    script.truncation_flushed(1, 25);
    script.flushed(1, 0, 25);
    script.append(1, {.base = 25, .end = 26, .epoch = 2});
    script.lose_power(1);
    script.load(1, {.log_end = 20});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 20, .end = 22, .epoch = 2});
    script.flushed(1, 20, 22);
    script.lose_power(1);
    script.load(1, {.log_end = 20});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix") << "the gap is gone";
}

TEST_F(LogCheckerTest, a_cut_of_a_compacted_part_may_leave_nothing) {
    script.tell(1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 20});
    script.high_watermark(1, 0, 20);
    script.tell(1, cleaning(0, 20));
    script.tell(1, LogStartMoved{.broker = 1,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 4,
                                 .reason = LogStartReason::kDeleteRecords});
    script.truncate(1, {.from = 20, .to = 6, .high_watermark = 6});
    script.truncation_flushed(1, 6);
    script.crash(1);
    script.load(1, {.log_end = 0});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LogCheckerTest, a_restart_of_the_log_that_is_not_flushed_leaves_any_end) {
    script.restart(2, 10, 100);
    script.crash(2);
    script.load(2, {.log_end = 0});
    script.restart(2, 0, 100);
    script.crash(2);
    script.load(2, {.log_end = 5});
    EXPECT_EQ(script.violated(), "");
    script.restart(2, 5, 100);
    script.truncation_flushed(2, 100);
    script.crash(2);
    script.load(2, {.log_end = 5});
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, recovery_is_not_checked_on_a_disk_that_rots_or_is_wiped) {
    script.rot(1);
    script.crash(1);
    script.load(1, {.log_end = 0});
    script.wipe(2);
    script.create(2);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LogCheckerTest, a_log_is_not_recreated_while_the_disk_is_there) {
    script.crash(2);
    script.create(2);
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
}

TEST_F(LogCheckerTest, a_duplicate_is_of_a_batch_in_the_log) {
    const auto reject = [&](std::int64_t base, std::int64_t end) {
        script.tell(1, DuplicateRecognized{.broker = 1,
                                           .topic_id = ScriptedCluster::kTopicId,
                                           .base = base,
                                           .end = end,
                                           .producer_id = 1,
                                           .producer_epoch = 0,
                                           .base_sequence = 0});
    };
    reject(10, 20);
    EXPECT_EQ(script.violated(), "");
    reject(10, 15);
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
    reject(20, 25);
    EXPECT_EQ(script.violated(), "producer_state_matches_log producer_state_matches_log");
}

TEST_F(LogCheckerTest, the_log_start_goes_up) {
    const auto move = [&](std::int64_t from, std::int64_t to) {
        script.tell(1, LogStartMoved{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .from = from,
                                     .to = to,
                                     .reason = LogStartReason::kDeleteRecords});
    };
    script.high_watermark(1, 0, 20);
    move(0, 10);
    EXPECT_EQ(script.violated(), "");
    move(10, 5);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
}

TEST_F(LogCheckerTest, compaction_replaces_whole_segments_of_what_is_committed) {
    script.tell(1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 20});
    script.tell(1, cleaning(0, 20));
    EXPECT_EQ(script.violated(), "only_committed_compacted") << "nothing is committed";
    script.high_watermark(1, 0, 20);
    script.tell(1, cleaning(0, 20));
    EXPECT_EQ(script.violated(), "only_committed_compacted");
    script.tell(1, cleaning(0, 10));
    EXPECT_EQ(script.violated(), "only_committed_compacted only_committed_compacted")
        << "a part of a segment";
}

TEST_F(LogCheckerTest, only_topics_that_ask_for_it_are_compacted) {
    script.box().set_compaction_rule([](std::string_view partition) { return partition == "c-0"; });
    script.tell(1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 20});
    script.high_watermark(1, 0, 20);
    script.tell(1, cleaning(0, 20));
    EXPECT_EQ(script.violated(), "only_committed_compacted");
}

TEST_F(LogCheckerTest, a_follower_may_lack_what_its_leader_has_compacted) {
    script.append(1, {.base = 20, .end = 30, .epoch = 1});
    script.tell(1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 30});
    script.high_watermark(1, 0, 30);
    script.tell(1, cleaning(0, 30));
    script.replicate(2, {.base = 20, .end = 30, .epoch = 1, .crc = 77});
    EXPECT_EQ(script.violated(), "");
    script.append(1, {.base = 30, .end = 40, .epoch = 1});
    script.replicate(2, {.base = 30, .end = 40, .epoch = 1, .crc = 78});
    EXPECT_EQ(script.violated(), "logs_match");
}

TEST_F(LogCheckerTest, an_offset_is_written_once_in_an_epoch) {
    script.truncate(1, {.from = 20, .to = 10});
    script.append(1, {.base = 10, .end = 20, .epoch = 2, .crc = 77});
    EXPECT_EQ(script.violated(), "");
    script.truncate(1, {.from = 20, .to = 10});
    script.append(1, {.base = 10, .end = 20, .epoch = 2, .crc = 78});
    EXPECT_EQ(script.violated(), "records_never_change");
}

TEST_F(LogCheckerTest, what_a_power_loss_took_may_be_written_anew) {
    script.lose_power(1);
    script.load(1, {.log_end = 10});
    script.append(1, {.base = 10, .end = 12, .epoch = 1, .crc = 99});
    EXPECT_EQ(script.violated(), "");
}

/// It has lost its epochs with its disk, and counts from 1 again. No broker leads twice in an
/// epoch.
TEST_F(LogCheckerTest, a_controller_that_lost_its_disk_may_repeat_epochs) {
    constexpr const char* kMetadata = "__cluster_metadata-0";
    for (const char* log : {kMetadata, "orders-1"}) {
        const auto create = [&] {
            script.tell(3, LogCreated{.broker = 3, .topic_id = log, .log_start = 0, .path = log},
                        log);
        };
        create();
        script.append(3, {.base = 0, .end = 5, .epoch = 1}, AppendedBy::kClient, log, log);
        script.append(3, {.base = 5, .end = 9, .epoch = 2}, AppendedBy::kClient, log, log);
        script.wipe(3);
        create();
        script.append(3, {.base = 0, .end = 7, .epoch = 1, .crc = 99}, AppendedBy::kClient, log,
                      log);
        EXPECT_EQ(script.violated(), log == kMetadata ? "" : "records_never_change");
    }
}

TEST_F(LogCheckerTest, a_follower_has_what_the_leader_wrote) {
    script.replicate(2, {.base = 10, .end = 20, .epoch = 1, .crc = 5});
    EXPECT_EQ(script.violated(), "logs_match");
    script.replicate(2, {.base = 20, .end = 30, .epoch = 1});
    EXPECT_EQ(script.violated(), "logs_match logs_match");
}

TEST_F(LogCheckerTest, a_follower_has_the_same_before_a_new_epoch) {
    script.create(3);
    script.replicate(3, {.base = 0, .end = 10, .epoch = 1});
    // Broker 3 leads in epoch 2, broker 2 in epoch 3, neither having what the other wrote.
    script.append(3, {.base = 10, .end = 20, .epoch = 2});
    script.append(2, {.base = 10, .end = 20, .epoch = 3});
    script.append(2, {.base = 20, .end = 30, .epoch = 4});
    script.replicate(3, {.base = 20, .end = 30, .epoch = 4});
    EXPECT_EQ(script.violated(), "logs_match");
}

TEST_F(LogCheckerTest, a_follower_does_not_begin_in_the_middle_of_an_epoch) {
    script.create(3);
    script.replicate(3, {.base = 0, .end = 10, .epoch = 1});
    script.append(3, {.base = 10, .end = 30, .epoch = 2});
    script.append(1, {.base = 20, .end = 30, .epoch = 3});
    script.append(1, {.base = 30, .end = 40, .epoch = 3});
    script.replicate(3, {.base = 30, .end = 40, .epoch = 3});
    EXPECT_EQ(script.violated(), "logs_match");
}

TEST_F(LogCheckerTest, a_violation_says_what_was_expected_and_where) {
    script.replicate(2, {.base = 10, .end = 20, .epoch = 1, .crc = 5});
    const InvariantViolation* first = script.box().first_violation();
    ASSERT_NE(first, nullptr);
    EXPECT_EQ(first->about, "orders-0 at 2");
    EXPECT_EQ(first->invariant, Invariant::kLogsMatch);
    EXPECT_EQ(first->witnesses.size(), 2u);
    EXPECT_EQ(first->seen_at, sim::EventId(script.trace().size()));
    EXPECT_EQ(
        to_string(*first),
        "logs_match of orders-0 at 2: logs that agree at an offset and epoch agree below: expected "
        "the leader's batch [10, 20) of epoch 1 with checksum 1010, observed [10, 20) with "
        "checksum 5 (events 8, 10)");
}

TEST(WhiteBox, calls_at_the_first_violation) {
    sim::Trace trace;
    int calls = 0;
    WhiteBox box(trace, [&](const InvariantViolation&) { ++calls; });
    const sim::NameId name = trace.intern("orders-0");
    const auto flush = [&](std::int64_t to) {
        trace.emit(sim::Instant::origin(), std::nullopt,
                   RecoveryPointMoved{.broker = 1, .topic_id = "t", .from = 0, .to = to},
                   {.changed = sim::Changed::kYes, .subjects = {{"records", name, 0, 1}}});
    };
    trace.emit(sim::Instant::origin(), std::nullopt,
               LogCreated{.broker = 1, .topic_id = "t", .log_start = 0, .path = "p"},
               {.changed = sim::Changed::kYes, .subjects = {{"records", name, 0, 1}}});
    flush(0);
    EXPECT_EQ(calls, 0);
    flush(1);
    EXPECT_EQ(calls, 1);
}

}  // namespace
}  // namespace assize::checkers
