// A divergence of logs that compaction hides from the leader.

#include <gtest/gtest.h>

#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

/// Broker 2 has an uncommitted record of epoch 0 at offset 3. Broker 1 writes 3 and 4 in epoch 1,
/// and compacts its log.
class CompactedEpoch : public testing::Test {
protected:
    CompactedEpoch() {
        trial.begin();
        for (const std::int64_t n : {0, 1, 2}) trial.write(n);
        trial.append(1, 3, 0);
        trial.copy(2, 3, 0);
        trial.truncate(1, 3);
        trial.elect(1, 1, {1});
        for (const std::int64_t n : {3, 4}) trial.write(n, 1, 1, {1});
        trial.tell("broker-1", model::LogCleaned{.broker = 1,
                                                 .topic_id = ToldTrial::kTopicId,
                                                 .base = 0,
                                                 .end = 5,
                                                 .records_before = 5,
                                                 .records_after = 4,
                                                 .bytes_before = 500,
                                                 .bytes_after = 400});
    }
    /// Broker 3 copies the rest and leads. Broker 2 follows it without a truncation, and leads.
    bool may_lose_after_copies() {
        trial.copy(3, 4, 1);
        trial.decide({.leader = 1, .leader_epoch = 1, .isr = {1, 3}});
        trial.elect(3, 2, {3});
        trial.copy(2, 4, 1);
        trial.decide({.leader = 3, .leader_epoch = 2, .isr = {3, 2}});
        trial.elect(2, 3, {2});
        return may_lose(3);
    }
    bool may_lose(std::int64_t offset) {
        return trial.judge().contract().excuse_for_loss("orders-0", offset, 1).has_value();
    }

    ToldTrial trial;
};

TEST_F(CompactedEpoch, hides_a_divergence_from_a_leader_that_never_got_its_begin) {
    EXPECT_TRUE(may_lose_after_copies());
    EXPECT_FALSE(may_lose(4));
}

TEST_F(CompactedEpoch, hides_nothing_from_a_leader_that_got_it) {
    trial.copy(3, 3, 1);
    EXPECT_FALSE(may_lose_after_copies());
}

}  // namespace
}  // namespace assize::checkers
