#include "checkers/invariants/log/index_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Broker 1 has a log with batches of 100 bytes and ten records: at 0 of time 50, at 10 of time 70,
/// at 20 of time 60.
class IndexCheckerTest : public testing::Test {
protected:
    IndexCheckerTest() {
        script.create(1);
        append(0, 50);
        append(10, 70);
        append(20, 60);
    }
    void append(std::int64_t base, std::int64_t timestamp_ms, std::int32_t broker = 1) {
        script.tell(broker, BatchAppended{.broker = broker,
                                          .topic_id = ScriptedCluster::kTopicId,
                                          .base = base,
                                          .end = base + 10,
                                          .leader_epoch = epoch,
                                          .crc = static_cast<std::uint32_t>(base),
                                          .bytes = 100,
                                          .origin = AppendedBy::kClient,
                                          .producer_id = std::nullopt,
                                          .producer_epoch = std::nullopt,
                                          .base_sequence = std::nullopt,
                                          .transactional = false,
                                          .control = false,
                                          .max_timestamp_ms = timestamp_ms});
    }
    IndexEntriesAdded nothing_in(std::int64_t segment, std::int32_t broker = 1) {
        return {.broker = broker,
                .topic_id = ScriptedCluster::kTopicId,
                .segment = segment,
                .last_offset = std::nullopt,
                .position = std::nullopt,
                .largest_timestamp_ms = std::nullopt,
                .timestamp_offset = std::nullopt};
    }
    void index(OffsetMark mark, std::int64_t segment = 0, std::int32_t broker = 1) {
        IndexEntriesAdded event = nothing_in(segment, broker);
        event.last_offset = mark.last_offset;
        event.position = mark.position;
        script.tell(broker, event);
    }
    void index(TimeMark mark, std::int64_t segment = 0) {
        IndexEntriesAdded event = nothing_in(segment);
        event.largest_timestamp_ms = mark.timestamp_ms;
        event.timestamp_offset = mark.last_offset;
        script.tell(1, event);
    }
    void say_indexes(std::int64_t segment, const std::vector<OffsetMark>& offsets,
                     const std::vector<TimeMark>& times = {}) {
        SegmentIndexed event{.broker = 1,
                             .topic_id = ScriptedCluster::kTopicId,
                             .segment = segment,
                             .last_offsets = {},
                             .positions = {},
                             .largest_timestamps_ms = {},
                             .timestamp_offsets = {}};
        for (const OffsetMark& mark : offsets) {
            event.last_offsets.push_back(mark.last_offset);
            event.positions.push_back(mark.position);
        }
        for (const TimeMark& mark : times) {
            event.largest_timestamps_ms.push_back(mark.timestamp_ms);
            event.timestamp_offsets.push_back(mark.last_offset);
        }
        script.tell(1, event);
    }
    void look_up(std::int64_t timestamp_ms, std::optional<std::int64_t> found,
                 std::int64_t log_end = 30, std::int64_t log_start = 0) {
        script.tell(1, TimestampLookedUp{.broker = 1,
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .timestamp_ms = timestamp_ms,
                                         .found = found,
                                         .log_start = log_start,
                                         .log_end = log_end});
    }
    void roll(std::int64_t base) {
        script.tell(
            1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = base});
    }
    void truncate(std::int64_t from, std::int64_t to) {
        script.truncate(1, {.from = from, .to = to});
        ++epoch;
    }

    ScriptedCluster script;
    std::int32_t epoch = 0;
};

// --- What it accepts.

TEST_F(IndexCheckerTest, accepts_entries_that_are_about_the_batches_that_lie_there) {
    index(OffsetMark{19, 100});
    index(TimeMark{70, 19});
    append(30, 90);
    index(OffsetMark{39, 300});
    index(TimeMark{90, 39});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, accepts_positions_begin_anew_in_each_segment) {
    roll(30);
    append(30, 40);
    append(40, 30);
    index(OffsetMark{49, 100}, 30);
    index(TimeMark{40, 39}, 30);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, accepts_indexes_after_a_load_segment_by_segment) {
    roll(30);
    append(30, 90);
    append(40, 95);
    script.crash(1);
    script.load(1, {.log_end = 50});
    say_indexes(0, {{19, 100}, {29, 200}}, {{50, 9}, {70, 19}});
    say_indexes(30, {{39, 0}}, {{90, 39}});
    append(50, 80);
    index(OffsetMark{59, 200}, 30);
    index(TimeMark{95, 49}, 30);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, accepts_a_load_that_lost_the_last_segment) {
    roll(30);
    append(30, 90);
    script.lose_power(1);
    script.load(1, {.log_end = 20});
    say_indexes(0, {{19, 100}}, {{70, 19}});
    append(20, 71);
    index(OffsetMark{29, 200});
    index(TimeMark{71, 29});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, a_truncation_into_an_earlier_segment_keeps_its_earlier_index_entries) {
    roll(30);
    append(30, 90);
    truncate(40, 20);
    say_indexes(0, {{19, 100}}, {{70, 19}});
    append(20, 65);
    index(OffsetMark{29, 200});
    EXPECT_EQ(script.violated(), "");
    index(TimeMark{70, 19});
    EXPECT_EQ(script.violated(), "index_matches_log") << "that entry was there already";
}

TEST_F(IndexCheckerTest, accepts_a_truncation_that_a_power_loss_undoes) {
    truncate(30, 10);
    script.lose_power(1);
    script.load(1, {.log_end = 30});
    say_indexes(0, {{29, 200}}, {{70, 19}});
    look_up(60, 10);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, accepts_a_log_that_restarts_at_another_offset) {
    script.tell(
        1, LogRestarted{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .from = 30, .at = 100});
    append(100, 5);
    append(110, 6);
    index(OffsetMark{119, 100}, 100);
    look_up(6, 110, 120, 100);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest,
       accepts_a_restart_that_a_power_loss_undoes_with_a_segment_that_retention_took) {
    roll(30);
    append(30, 90);
    script.tell(1, SegmentDeleted{.broker = 1,
                                  .topic_id = ScriptedCluster::kTopicId,
                                  .base = 0,
                                  .end = 30,
                                  .bytes = 300,
                                  .largest_timestamp_ms = 70,
                                  .now_ms = 100,
                                  .reason = RetentionReason::kLogStart});
    script.restart(1, 40, 100);
    script.lose_power(1);
    script.load(1, {.log_end = 40, .log_start = 30});
    say_indexes(0, {{9, 0}}, {{50, 9}});
    say_indexes(30, {{39, 0}}, {{90, 39}});
    EXPECT_EQ(script.violated().find("index_matches_log"), std::string::npos) << script.violated();
}

TEST_F(IndexCheckerTest, accepts_what_a_full_scan_finds) {
    look_up(50, 3);
    look_up(51, 12);
    look_up(70, 19);
    look_up(71, std::nullopt);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, what_was_appended_meanwhile_may_be_found_or_missed) {
    append(30, 90);
    look_up(80, std::nullopt, 30);
    look_up(80, 35, 30);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, a_batch_across_the_log_start_may_be_found_or_missed) {
    script.high_watermark(1, 0, 30);
    script.tell(1, LogStartMoved{.broker = 1,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 15,
                                 .reason = LogStartReason::kDeleteRecords});
    look_up(55, 16, 30, 15);
    look_up(55, 25, 30, 15);
    EXPECT_EQ(script.violated(), "");
}

// Kafka, UnifiedLog.searchOffsetInLocalLog.
TEST_F(IndexCheckerTest, a_look_up_that_ends_with_the_first_segment_that_has_such_a_record) {
    roll(30);
    append(30, 90);
    script.high_watermark(1, 0, 40);
    script.tell(1, LogStartMoved{.broker = 1,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 20,
                                 .reason = LogStartReason::kDeleteRecords});
    look_up(65, std::nullopt, 40, 20);
    look_up(55, 25, 40, 20);
    look_up(80, 35, 40, 20);
    EXPECT_EQ(script.violated(), "");
    look_up(65, 35, 40, 20);
    EXPECT_EQ(script.violated(), "index_matches_log")
        << "the first segment has a record of time 70";
}

TEST_F(IndexCheckerTest, what_is_older_than_the_trace_is_not_checked) {
    script.load(2, {.log_end = 500});
    append(500, 50, 2);
    index(OffsetMark{509, 77'000}, 300, 2);
    script.load(3, {.log_end = 0});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(IndexCheckerTest, disk_corruption_exempts_from_the_check) {
    script.rot(1);
    index(OffsetMark{19, 99});
    look_up(50, 25);
    EXPECT_EQ(script.violated(), "");
}

// --- What it rejects.

TEST_F(IndexCheckerTest, rejects_a_wrong_position) {
    index(OffsetMark{19, 200});
    EXPECT_EQ(script.violated(), "index_matches_log");
    const InvariantViolation* first = script.box().first_violation();
    ASSERT_NE(first, nullptr);
    EXPECT_EQ(first->expected, "in its offset index: a batch that ends with 19 at position 100");
    EXPECT_EQ(first->observed, "a batch that ends with 19 at position 200");
}

TEST_F(IndexCheckerTest, rejects_an_offset_with_which_no_batch_ends) {
    index(OffsetMark{18, 100});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_entries_that_do_not_ascend) {
    index(OffsetMark{19, 100});
    index(OffsetMark{19, 100});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_position_that_goes_on_from_the_segment_before) {
    roll(30);
    append(30, 40);
    index(OffsetMark{39, 300}, 30);
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_an_entry_in_a_segment_that_is_over) {
    roll(30);
    append(30, 40);
    index(OffsetMark{29, 200}, 0);
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_timestamp_that_is_not_the_largest) {
    index(TimeMark{60, 29});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_timestamp_of_another_batch) {
    index(TimeMark{70, 29});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_an_entry_that_a_truncation_left) {
    truncate(30, 20);
    say_indexes(0, {{19, 100}, {29, 200}});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_time_that_a_truncation_left) {
    append(30, 90);
    truncate(40, 30);
    say_indexes(0, {}, {{70, 19}, {90, 39}});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_wrong_index_after_a_load) {
    script.crash(1);
    script.load(1, {.log_end = 30});
    say_indexes(0, {{19, 100}, {29, 201}});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_wrong_time_after_a_load) {
    script.crash(1);
    script.load(1, {.log_end = 30});
    say_indexes(0, {}, {{50, 9}, {60, 29}});
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_look_up_that_misses_the_first) {
    look_up(50, 12);
    EXPECT_EQ(script.violated(), "index_matches_log");
    look_up(60, std::nullopt);
    EXPECT_EQ(script.violated(), "index_matches_log index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_look_up_that_finds_what_is_too_early) {
    look_up(65, 5);
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_look_up_that_finds_what_was_given_up) {
    script.high_watermark(1, 0, 30);
    script.tell(1, LogStartMoved{.broker = 1,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 15,
                                 .reason = LogStartReason::kDeleteRecords});
    look_up(55, 12, 30, 15);
    EXPECT_EQ(script.violated(), "index_matches_log");
}

TEST_F(IndexCheckerTest, rejects_a_look_up_that_finds_what_is_not_there) {
    look_up(71, 30);
    EXPECT_EQ(script.violated(), "index_matches_log");
}

}  // namespace
}  // namespace assize::checkers
