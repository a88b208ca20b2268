#include "checkers/invariants/log/retention_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

constexpr std::int64_t kNow = 1'767'225'600'000;  // When a run begins.

/// Broker 1 has the segments [0, 10), [10, 20) and [20, 30), of 100 bytes each. Their records were
/// written at the beginning of the run, and all are committed.
class RetentionCheckerTest : public testing::Test {
protected:
    RetentionCheckerTest() {
        script.create(1);
        for (std::int64_t base = 0; base < 30; base += 10) {
            if (base > 0) roll(base);
            append(base);
        }
        script.high_watermark(1, 0, 30);
        script.box().set_retention_rule([this](auto...) { return terms; });
    }
    void append(std::int64_t base, std::int32_t epoch = 1) {
        script.tell(1, BatchAppended{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .base = base,
                                     .end = base + 10,
                                     .leader_epoch = epoch,
                                     .crc = 1,
                                     .bytes = 100,
                                     .origin = AppendedBy::kClient,
                                     .producer_id = std::nullopt,
                                     .producer_epoch = std::nullopt,
                                     .base_sequence = std::nullopt,
                                     .transactional = false,
                                     .control = false,
                                     .max_timestamp_ms = kNow});
    }
    void roll(std::int64_t base) {
        script.tell(
            1, SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = base});
    }
    void remove(std::int64_t base, std::int64_t end, RetentionReason reason) {
        script.tell(1, SegmentDeleted{.broker = 1,
                                      .topic_id = ScriptedCluster::kTopicId,
                                      .base = base,
                                      .end = end,
                                      .bytes = 100,
                                      .largest_timestamp_ms = 0,  // It is not believed.
                                      .now_ms = 0,                // The same.
                                      .reason = reason});
    }
    void move_start(std::int64_t from, std::int64_t to,
                    LogStartReason reason = LogStartReason::kRetention) {
        script.tell(1, LogStartMoved{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .from = from,
                                     .to = to,
                                     .reason = reason});
    }
    const std::vector<Deletion>& deletions() { return script.box().retention().of("orders-0"); }

    ScriptedCluster script;
    std::optional<RetentionTerms> terms = RetentionTerms{.ms = 60'000, .bytes = 200};
};

// --- What it accepts.

TEST_F(RetentionCheckerTest, segments_go_when_they_are_old_enough) {
    script.wait(sim::Duration::seconds(61));
    remove(0, 10, RetentionReason::kTime);
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "");
    ASSERT_EQ(deletions().size(), 1u);
    EXPECT_EQ(deletions()[0].end, 10);
    EXPECT_EQ(to_string(deletions()[0].limit), "retention.ms");
    EXPECT_TRUE(deletions()[0].is_due);
}

TEST_F(RetentionCheckerTest, segments_go_as_long_as_enough_stays) {
    remove(0, 10, RetentionReason::kSize);
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "");
    EXPECT_EQ(to_string(deletions().at(0).limit), "retention.bytes");
    remove(10, 20, RetentionReason::kSize);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
}

TEST_F(RetentionCheckerTest, a_truncation_drops_the_segment_that_begins_there) {
    script.truncate(1, {.from = 30, .to = 10, .high_watermark = 10});
    roll(10);
    append(10, 2);
    roll(20);
    script.high_watermark(1, 10, 20);
    terms->bytes = 0;
    remove(0, 10, RetentionReason::kSize);
    remove(10, 20, RetentionReason::kSize);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(RetentionCheckerTest, a_client_may_delete_records) {
    move_start(0, 15, LogStartReason::kDeleteRecords);
    remove(0, 10, RetentionReason::kLogStart);
    EXPECT_EQ(script.violated(), "");
    EXPECT_EQ(to_string(deletions().at(0).limit), "DeleteRecords");
}

TEST_F(RetentionCheckerTest, a_wrong_clock_deletes_early_and_is_named) {
    script.wait(sim::Duration::seconds(10));
    terms->clock_ahead_ms = 8 * 86'400'000;
    remove(0, 10, RetentionReason::kTime);
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "") << "Kafka does the same";
    EXPECT_FALSE(deletions().at(0).is_due);
    EXPECT_EQ(deletions()[0].early_because, "the wall clock of broker 1 was 8 days ahead");
}

TEST_F(RetentionCheckerTest, without_known_terms_all_is_due) {
    terms.reset();
    remove(0, 10, RetentionReason::kTime);
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "");
    EXPECT_TRUE(deletions().at(0).is_due);
}

// --- What it rejects.

TEST_F(RetentionCheckerTest, rejects_deleting_a_segment_that_is_not_old_enough) {
    script.wait(sim::Duration::seconds(30));
    remove(0, 10, RetentionReason::kTime);
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
    EXPECT_FALSE(deletions().at(0).is_due);
    EXPECT_EQ(deletions()[0].early_because, "");
}

TEST_F(RetentionCheckerTest, a_clock_that_is_a_little_wrong_is_no_exemption) {
    script.wait(sim::Duration::seconds(30));
    terms->clock_ahead_ms = 10'000;
    remove(0, 10, RetentionReason::kTime);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
}

TEST_F(RetentionCheckerTest, rejects_a_deletion_without_a_limit) {
    terms = RetentionTerms();
    remove(0, 10, RetentionReason::kTime);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
    remove(10, 20, RetentionReason::kSize);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due retention_deletes_only_due");
}

TEST_F(RetentionCheckerTest, rejects_deleting_a_segment_that_is_not_committed) {
    script.high_watermark(1, 30, 5, HighWatermarkReason::kFollower);
    remove(0, 10, RetentionReason::kSize);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
}

TEST_F(RetentionCheckerTest, rejects_deleting_a_segment_other_than_the_first) {
    remove(10, 20, RetentionReason::kSize);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due retention_deletes_only_due")
        << "nor does it leave enough";
}

TEST_F(RetentionCheckerTest, rejects_deleting_a_segment_above_the_log_start) {
    remove(0, 10, RetentionReason::kLogStart);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
}

TEST_F(RetentionCheckerTest, rejects_a_log_start_that_moves_without_a_deletion) {
    move_start(0, 10);
    EXPECT_EQ(script.violated(), "retention_deletes_only_due");
    EXPECT_FALSE(deletions().at(0).is_due);
}

}  // namespace
}  // namespace assize::checkers
