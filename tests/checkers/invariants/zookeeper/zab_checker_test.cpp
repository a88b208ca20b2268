#include "checkers/invariants/zookeeper/zab_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Three servers. Server 1 leads in epoch 1, and 1 and 2 have its committed first transaction.
class ZabCheckerTest : public testing::Test {
protected:
    static constexpr std::int64_t zxid(std::int64_t epoch, std::int64_t counter) {
        return epoch << 32 | counter;
    }
    static constexpr std::int64_t kFirst = (std::int64_t{1} << 32) + 1;

    ZabCheckerTest() {
        script.box().use_zookeeper(setup_);
        for (const std::int32_t id : {1, 2, 3}) boot(id, 0, 0);
        establish(1, 2, 1, 0);
        propose(kFirst);
        store(1, kFirst);
        store(2, kFirst);
        tell(ZabAcknowledged{2, 1, kFirst, false});
        tell(ZabCommitted{1, 1, kFirst});
    }

    template <class Payload>
    void tell(const Payload& event) {
        script.tell(event.server, event);
    }
    void boot(std::int32_t id, std::int64_t last, std::int32_t epoch) {
        script.start(id);
        tell(ZabStarted{id, 3, 0, last, epoch, epoch});
    }
    void establish(std::int32_t leader, std::int32_t follower, std::int32_t epoch,
                   std::int64_t last) {
        for (const std::int32_t id : {leader, follower}) tell(ZabEpochStored{id, epoch, epoch});
        tell(ZabAcknowledged{follower, epoch, last, true});
        tell(ZabCommitted{leader, epoch, last});
    }
    void propose(std::int64_t id, std::int32_t leader = 1) { tell(ZabProposed{leader, id, 7}); }
    void store(std::int32_t server, std::int64_t id) {
        tell(ZabLogged{server, id, 7});
        tell(ZabLogSynced{server, id});
    }

    RunConfig setup_;
    ScriptedCluster script;
};

TEST_F(ZabCheckerTest, a_new_leader_continues_the_committed_history_and_may_drop_the_rest) {
    propose(kFirst + 1);
    store(1, kFirst + 1);
    store(3, kFirst);
    establish(2, 3, 2, kFirst);
    tell(ZabApplied{2, kFirst, 7});
    propose(zxid(2, 1), 2);
    tell(ZabTruncated{1, kFirst + 1, kFirst});
    store(1, zxid(2, 1));
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ZabCheckerTest, an_epoch_with_two_leaders_violates_b1) {
    store(3, kFirst);
    tell(ZabAcknowledged{2, 1, kFirst, true});
    tell(ZabCommitted{3, 1, 0});
    EXPECT_TRUE(script.violated().starts_with("one_zab_leader"));
}

TEST_F(ZabCheckerTest, a_proposal_of_a_follower_or_with_a_gap_violates_b1) {
    propose(kFirst + 1, 2);
    propose(kFirst + 2);
    EXPECT_EQ(script.violated(), "one_zab_leader one_zab_leader");
}

TEST_F(ZabCheckerTest, a_logged_transaction_with_other_bytes_or_after_a_gap_violates_b2) {
    propose(kFirst + 1);
    tell(ZabLogged{2, kFirst + 1, 8});
    tell(ZabLogged{3, kFirst + 1, 7});
    EXPECT_EQ(script.violated(), "zab_logs_in_order zab_logs_in_order");
}

TEST_F(ZabCheckerTest, current_epoch_and_newleader_before_the_sync_violate_b3) {
    tell(ZabLogged{3, kFirst, 7});
    tell(ZabEpochStored{3, 1, 1});
    tell(ZabAcknowledged{3, 1, kFirst, true});
    EXPECT_EQ(script.violated(), "zab_syncs_before_ack zab_syncs_before_ack");
}

TEST_F(ZabCheckerTest, a_commit_by_the_leader_alone_violates_b4) {
    propose(kFirst + 1);
    store(1, kFirst + 1);
    tell(ZabCommitted{1, 1, kFirst + 1});
    EXPECT_EQ(script.violated(), "zab_majority_has_committed");
}

TEST_F(ZabCheckerTest, a_leader_without_a_committed_transaction_violates_b5) {
    tell(ZabTruncated{2, kFirst, 0});
    establish(3, 2, 2, 0);
    EXPECT_EQ(script.violated(), "zab_keeps_committed zab_keeps_committed");
    EXPECT_FALSE(script.box().metadata_lost());
}

TEST_F(ZabCheckerTest, applying_too_early_or_twice_violates_b6) {
    tell(ZabApplied{1, kFirst, 7});
    tell(ZabApplied{1, kFirst, 7});
    propose(kFirst + 1);
    tell(ZabApplied{1, kFirst + 1, 7});
    EXPECT_EQ(script.violated(), "zab_applies_in_order zab_applies_in_order");
}

TEST_F(ZabCheckerTest, a_leader_that_proposes_before_it_has_applied_its_history_violates_b6) {
    establish(2, 1, 2, kFirst);
    propose(zxid(2, 1), 2);
    EXPECT_EQ(script.violated(), "zab_applies_in_order");
}

TEST_F(ZabCheckerTest, a_power_failure_may_take_only_what_was_not_synced) {
    propose(kFirst + 1);
    tell(ZabLogged{2, kFirst + 1, 7});
    script.lose_power(2);
    boot(2, kFirst, 1);
    EXPECT_EQ(script.violated(), "");
    script.lose_power(2);
    boot(2, 0, 1);
    EXPECT_EQ(script.violated(), "zab_state_is_durable");
}

TEST_F(ZabCheckerTest, an_election_with_a_wiped_server_loses_metadata_and_violates_nothing) {
    script.wipe(2);
    boot(2, 0, 0);
    establish(3, 2, 1, 0);
    EXPECT_EQ(script.violated(), "");
    ASSERT_TRUE(script.box().metadata_lost());
    EXPECT_EQ(script.box().metadata_lost()->voter, 2);
    EXPECT_EQ(script.box().metadata_lost()->leader, 3);
}

TEST_F(ZabCheckerTest, a_wiped_server_may_let_an_earlier_epoch_follow_a_later_one) {
    store(3, kFirst);
    establish(1, 2, 3, kFirst);
    tell(ZabApplied{1, kFirst, 7});
    propose(zxid(3, 1));
    for (const std::int32_t id : {1, 2}) store(id, zxid(3, 1));
    tell(ZabAcknowledged{2, 3, zxid(3, 1), false});
    tell(ZabCommitted{1, 3, zxid(3, 1)});
    script.wipe(2);
    boot(2, 0, 0);
    store(2, kFirst);
    establish(3, 2, 2, kFirst);
    EXPECT_EQ(script.violated(), "");
    EXPECT_TRUE(script.box().metadata_lost());
}

TEST_F(ZabCheckerTest, a_wiped_server_that_has_served_again_explains_nothing) {
    script.wipe(2);
    boot(2, 0, 0);
    store(2, kFirst);
    tell(ZabStateChanged{2, ZabState::kFollowing, ZabPhase::kBroadcast, 1, 1, kFirst,
                         ZabReason::kPhaseCompleted});
    establish(3, 2, 2, 0);
    EXPECT_EQ(script.violated(), "zab_keeps_committed");
}

}  // namespace
}  // namespace assize::checkers
