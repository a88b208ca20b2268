// A committed offset may go back if the consumer commits records that it read before a truncation.

#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"

namespace assize::checkers {
namespace {

using model::PositionReason;

class CommitAfterTruncation : public testing::Test, public GroupScript {};

TEST_F(CommitAfterTruncation, records_from_before_a_truncation_may_be_committed_after_it) {
    write(5);
    take("consumer-1", 0);
    work("consumer-1", 0, 5);
    move_to("consumer-1", 1, PositionReason::kTruncation);
    commit("consumer-1", 5);
    work("consumer-1", 1, 3);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "held*");
}

TEST_F(CommitAfterTruncation, a_truncation_is_no_reason_once_the_consumer_has_read_on) {
    write(5);
    take("consumer-1", 0);
    work("consumer-1", 0, 5);
    move_to("consumer-1", 1, PositionReason::kTruncation);
    work("consumer-1", 1, 5);
    commit("consumer-1", 5);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
}

TEST_F(CommitAfterTruncation,
       an_old_commit_may_follow_a_truncation_until_its_offset_is_read_again) {
    write(6);
    take("consumer-1", 0);
    work("consumer-1", 0, 6);
    move_to("consumer-1", 1, PositionReason::kTruncation);
    poll("consumer-1", 1, 5);
    commit("consumer-1", 6);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "held*");
}

TEST_F(CommitAfterTruncation,
       a_truncation_does_not_explain_a_commit_of_records_that_were_not_read) {
    write(6);
    take("consumer-1", 0);
    work("consumer-1", 0, 5);
    move_to("consumer-1", 1, PositionReason::kTruncation);
    poll("consumer-1", 1, 5);
    commit("consumer-1", 6);
    commit("consumer-1", 3);
    EXPECT_EQ(status(Property::kCommitMonotonic), "violated*");
}

}  // namespace
}  // namespace assize::checkers
