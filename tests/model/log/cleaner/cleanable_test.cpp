#include "model/log/cleaner/cleanable.h"

#include <gtest/gtest.h>

namespace assize::model::log {
namespace {

constexpr std::int64_t kNowMs = 100'000;

/// Segments of 100 bytes at 0, 10, 20 and 30, whose records are 40, 30, 20 and 10 seconds old.
CleaningStats four_segments() {
    return {.segments = {{.base = Offset(0), .bytes = 100, .largest_timestamp_ms = 60'000},
                         {.base = Offset(10), .bytes = 100, .largest_timestamp_ms = 70'000},
                         {.base = Offset(20), .bytes = 100, .largest_timestamp_ms = 80'000},
                         {.base = Offset(30), .bytes = 100, .largest_timestamp_ms = 90'000}},
            .log_end = Offset(40),
            .last_stable_offset = Offset(40)};
}

TEST(CleanableTest, all_but_the_active_segment_can_be_cleaned) {
    const Cleanable all = find_cleanable(four_segments(), {}, kNowMs);
    EXPECT_EQ(all.first_dirty, Offset(0));
    EXPECT_EQ(all.end, Offset(30));
    EXPECT_EQ(all.dirty_bytes, 300);
    EXPECT_TRUE(all.is_due({}));
}

TEST(CleanableTest, a_log_is_due_when_its_dirty_ratio_is_above_the_minimum) {
    CleaningStats log = four_segments();
    log.clean_end = Offset(20);
    const Cleanable third = find_cleanable(log, {}, kNowMs);
    EXPECT_EQ(third.clean_bytes, 200);
    EXPECT_EQ(third.dirty_per_million(), 333'333);
    EXPECT_FALSE(third.is_due({}));
    EXPECT_TRUE(third.is_due({.min_cleanable_dirty_per_million = 333'332}));
    log.clean_end = Offset(30);
    EXPECT_FALSE(find_cleanable(log, {}, kNowMs).is_due({.min_cleanable_dirty_per_million = 0}));
}

TEST(CleanableTest, segments_with_unstable_records_stay) {
    CleaningStats log = four_segments();
    log.last_stable_offset = Offset(25);
    EXPECT_EQ(find_cleanable(log, {}, kNowMs).end, Offset(20));
    log.last_stable_offset = Offset(20);
    EXPECT_EQ(find_cleanable(log, {}, kNowMs).end, Offset(20));
    log.last_stable_offset = Offset(5);
    EXPECT_EQ(find_cleanable(log, {}, kNowMs).dirty_bytes, 0);
}

TEST(CleanableTest, records_stay_for_the_minimum_lag) {
    const LogConfig config{.min_compaction_lag = sim::Duration::seconds(30)};
    EXPECT_EQ(find_cleanable(four_segments(), config, kNowMs).end, Offset(20));
    EXPECT_EQ(find_cleanable(four_segments(), config, kNowMs - 1).end, Offset(10));
}

TEST(CleanableTest, a_log_with_a_record_above_the_maximum_lag_is_due) {
    CleaningStats log = four_segments();
    log.clean_end = Offset(20);
    log.segments[2].first_timestamp_ms = 75'000;
    EXPECT_FALSE(
        find_cleanable(log, {.max_compaction_lag = sim::Duration::seconds(25)}, kNowMs).is_due({}));
    EXPECT_TRUE(
        find_cleanable(log, {.max_compaction_lag = sim::Duration::seconds(24)}, kNowMs).is_due({}));
}

TEST(CleanableTest, a_checkpoint_outside_the_log_counts_for_nothing) {
    CleaningStats log = four_segments();
    log.log_start = Offset(12);
    log.clean_end = Offset(10);
    EXPECT_EQ(find_cleanable(log, {}, kNowMs).first_dirty, Offset(12));
    log.clean_end = Offset(41);
    EXPECT_EQ(find_cleanable(log, {}, kNowMs).first_dirty, Offset(12));
}

TEST(CleanableTest, neighbours_are_grouped_as_long_as_they_fit_into_one_segment) {
    const auto segment = [](std::int64_t base, std::int64_t bytes) {
        return SegmentExtent{.base = Offset(base),
                             .end = Offset(base + 10),
                             .bytes = bytes,
                             .offset_index_bytes = 8,
                             .time_index_bytes = 12};
    };
    const std::vector<SegmentExtent> segments{segment(0, 60), segment(10, 40), segment(20, 1),
                                              segment(30, 100), segment(3'000'000'000, 0)};
    using Counts = std::vector<std::size_t>;
    EXPECT_EQ(group_segments(segments, {.segment_bytes = 100}), (Counts{2, 1, 1, 1}));
    EXPECT_EQ(group_segments(segments, {.segment_bytes = 1000}), (Counts{4, 1}));
    EXPECT_EQ(group_segments(segments, {.segment_bytes = 1000, .segment_index_bytes = 24}),
              (Counts{2, 2, 1}));
}

}  // namespace
}  // namespace assize::model::log
