#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

/// Sends 0 to 4 are at the offsets 0 to 4.
struct PartitionOrderTest : testing::Test {
    PartitionOrderTest() {
        for (int i = 0; i < 5; ++i) script.whole(i, i);
    }
    Script script;
};

// --- Histories that it accepts.

TEST_F(PartitionOrderTest, accepts_rising_offsets) {
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "held*");
}

TEST_F(PartitionOrderTest, gaps_in_offsets_are_accepted) {
    script.read("consumer-1", {{0, 0}, {4, 4}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "held*");
}

TEST_F(PartitionOrderTest, an_assignment_begins_anew) {
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}});
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "held*");
}

TEST_F(PartitionOrderTest, a_position_that_is_set_back_is_gone_on_from) {
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    script.move_to("consumer-1", 1, model::PositionReason::kTruncation);
    script.read("consumer-1", {{1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "held*");
}

TEST_F(PartitionOrderTest, readers_and_partitions_do_not_mix) {
    script.read("consumer-1", {{3, 3}});
    script.read("consumer-2", {{1, 1}});
    script.partition("orders-1").read("consumer-1", {{0, 0}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "held*");
}

TEST_F(PartitionOrderTest, without_a_delivery_the_property_is_vacuous) {
    EXPECT_EQ(script.status(Property::kOrderPartition), "vacuous*");
}

// --- Histories that it rejects.

TEST_F(PartitionOrderTest, rejects_a_step_back) {
    script.assign("consumer-1", 0);
    const sim::EventId before = script.read("consumer-1", {{0, 0}, {2, 2}});
    const sim::EventId after = script.read("consumer-1", {{1, 1}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "violated*");
    const PropertyVerdict& verdict = script.verdict(Property::kOrderPartition);
    EXPECT_EQ(verdict.summary, "consumer-1 read offset 1 of orders-0 after offset 2");
    EXPECT_EQ(verdict.expected, "orders-0 at 3 or above");
    EXPECT_EQ(verdict.observed, "consumer-1 read 2 and then 1");
    ASSERT_EQ(verdict.witness.size(), 3u);
    EXPECT_EQ(verdict.witness[1].event, before);
    EXPECT_EQ(verdict.witness[2].event, after);
}

TEST_F(PartitionOrderTest, rejects_the_same_offset_again) {
    script.read("consumer-1", {{0, 0}, {1, 1}, {1, 1}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "violated*");
}

TEST_F(PartitionOrderTest, rejects_a_beginning_below_the_one_that_was_asked_for) {
    script.assign("consumer-1", 3);
    script.read("consumer-1", {{2, 2}, {3, 3}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "violated*");
    EXPECT_EQ(script.verdict(Property::kOrderPartition).summary,
              "consumer-1 had to start at offset 3 of orders-0, but read offset 2");
}

TEST_F(PartitionOrderTest, rejects_further_back_than_the_position_was_set) {
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    script.move_to("consumer-1", 2, model::PositionReason::kTruncation);
    script.read("consumer-1", {{1, 1}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "violated*");
}

/// The topic is created again, the position is reset to that offset, and a broker with old metadata
/// then serves offset 1 of the first topic.
std::string status_after_return_of_topic(std::int64_t position) {
    Script script;
    for (const int n : {0, 1, 2}) script.whole(n, n);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    script.recreate_topic();
    script.move_to("consumer-1", position);
    script.read("consumer-1", {{1, 1}});
    return script.status(Property::kOrderPartition);
}

TEST(PartitionOrder, a_topic_that_returns_is_read_from_the_position_in_its_successor) {
    EXPECT_EQ(status_after_return_of_topic(1), "held*");
    EXPECT_EQ(status_after_return_of_topic(2), "violated*");
}

TEST_F(PartitionOrderTest, rejects_a_step_back_of_the_final_read) {
    script.final_read(0, 3, {{0, 0}, {2, 2}, {1, 1}});
    EXPECT_EQ(script.status(Property::kOrderPartition), "violated*");
}

TEST_F(PartitionOrderTest, each_step_back_counts) {
    script.read("consumer-1", {{0, 0}, {2, 2}, {1, 1}, {3, 3}, {0, 0}});
    EXPECT_EQ(script.verdict(Property::kOrderPartition).cases, 2);
}

}  // namespace
}  // namespace assize::checkers
