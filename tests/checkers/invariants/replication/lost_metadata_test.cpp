// The records that may be gone after the controllers have lost committed metadata.

#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "checkers/invariants/replication/loss_oracle.h"
#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using namespace model;
using Cause = Loss::Cause;

TEST(LossOfMetadata, a_topic_that_is_created_again_lacks_the_records_of_the_lost_one) {
    for (const bool is_lost : {true, false}) {
        sim::Trace trace;
        Shadows shadows(trace);
        NodeTracker lives;
        Violations violations;
        const IndexChecker indexes(shadows, lives, violations);
        UndetectedDivergences differences(shadows);
        const LogDamage damage(trace, shadows, lives, indexes, differences);
        LossOracle oracle(shadows, lives, damage, differences);
        PartitionShadow before{.number = 0, .topic_id = "a", .label = "orders-0"};
        PartitionShadow after{.number = 1, .topic_id = "b", .label = "orders-0"};
        oracle.on_in_force(before, {.leader_epoch = 3, .leader = 1, .isr = {1}});
        if (is_lost) oracle.on_metadata_lost(sim::EventId(7));
        oracle.on_in_force(after, {.leader_epoch = 0, .leader = 2, .isr = {2}});
        const std::vector<Loss>& losses = oracle.losses();
        ASSERT_EQ(losses.size(), is_lost ? 1u : 0u);
        if (!is_lost) continue;
        EXPECT_EQ(losses[0].cause, Cause::kMetadataLost);
        EXPECT_TRUE(losses[0].takes("orders-0", 5, 3));
    }
}

/// All brokers have record 0. Broker 2 alone has record 1, which it has committed in epoch 1.
class EpochGivenTwice : public testing::Test {
protected:
    EpochGivenTwice() {
        trial.begin();
        trial.write(0);
        trial.elect(2, 1);
        trial.decide({.leader = 2, .leader_epoch = 1, .isr = {2}});
        trial.write(1, 2, 1, {2});
    }

    /// Node 3 is the only voter. It commits records that are not on its disk, and loses power.
    void lose_metadata() {
        KraftStarted started{};
        started.node = 3;
        started.voters = {3};
        tell(started);
        tell(LogCreated{.broker = 3, .topic_id = kLogId, .log_start = 0, .path = kLog});
        BatchAppended batch{};
        batch.broker = 3;
        batch.topic_id = kLogId;
        batch.end = 9;
        batch.origin = AppendedBy::kRaftLeader;
        tell(batch);
        tell(KraftHighWatermarkAdvanced{
            .node = 3, .epoch = 0, .as_leader = true, .from = 0, .to = 9, .log_end = 9});
        trial.lose_power("broker-3");
        trial.start("broker-3");
        LogLoaded empty{};
        empty.broker = 3;
        empty.topic_id = kLogId;
        empty.path = kLog;
        tell(empty);
        ASSERT_TRUE(trial.judge().white_box().quorum().metadata_lost());
    }
    bool may_lose(std::int64_t offset) {
        return trial.judge().contract().excuse_for_loss("orders-0", offset, 1).has_value();
    }

    ToldTrial trial;

private:
    static constexpr const char* kLog = "__cluster_metadata-0";
    static constexpr const char* kLogId = "AAAAAAAAAAAAAAAAAAAAAQ";

    template <class F>
    void tell(const F& fact) {
        trial.tell("broker-3", fact, kLog);
    }
};

TEST_F(EpochGivenTwice, takes_only_the_records_that_its_second_leader_lacks) {
    lose_metadata();
    trial.lead(1, 1, {1});
    EXPECT_TRUE(may_lose(1));
    EXPECT_FALSE(may_lose(0));
}

TEST_F(EpochGivenTwice, takes_nothing_if_its_second_leader_has_all) {
    trial.copy(1, 1, 1);
    lose_metadata();
    trial.lead(1, 1, {1});
    EXPECT_FALSE(may_lose(1));
}

TEST_F(EpochGivenTwice, is_no_exemption_if_no_metadata_was_lost) {
    trial.lead(1, 1, {1});
    EXPECT_FALSE(may_lose(1));
}

}  // namespace
}  // namespace assize::checkers
