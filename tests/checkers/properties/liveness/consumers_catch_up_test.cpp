#include "checkers/properties/liveness/consumers_catch_up.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::Phase;
using testing::HasSubstr;

/// There are three records, and consumer-1 is to read them.
class ConsumersCatchUpTest : public testing::Test {
protected:
    ConsumersCatchUpTest() {
        trial.begin();
        trial.assign("consumer-1");
    }
    void deliver(std::int64_t n, const char* to = "consumer-1") {
        trial.deliver(to, n, ScriptedTrial::value_of(n));
    }
    /// All was healed, the reader has read records 0 to 2, and consumers were waited for.
    void end(bool whole = true) {
        trial.phase(Phase::kHealing);
        trial.healed(whole, whole ? "" : "orders-0 has no leader");
        trial.phase(Phase::kFinalCheck);
        trial.read({0, 1, 2}, 3);
        trial.awaited(true);
    }
    void delete_topic() {
        trial.tell("broker-3", model::TopicDeleted{.controller = 3,
                                                   .epoch = 1,
                                                   .offset = 9,
                                                   .topic = "orders",
                                                   .topic_id = ScriptedTrial::kTopicId});
    }
    /// consumer-1 passes markers or aborted records.
    void pass(std::int64_t from, std::int64_t to) {
        trial.tell("consumer-1",
                   model::RecordsConsumed{"orders-0", 0, model::Offset(from), model::Offset(to)});
    }
    PropertyVerdict verdict() { return trial.about(Property::kConsumersCatchUp); }

    ScriptedTrial trial;
};

// --- What it accepts.

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_that_got_all_records) {
    for (std::int64_t n = 0; n < 3; ++n) deliver(n);
    end();
    EXPECT_EQ(verdict().status, Status::kHeld);
    EXPECT_EQ(verdict().guaranteed, Guaranteed::kYes);
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_that_got_only_the_last_record) {
    deliver(2);
    end();
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_of_a_deleted_topic) {
    deliver(0);
    delete_topic();
    trial.awaited(true);
    EXPECT_EQ(verdict().status, Status::kVacuous) << "there is nothing to read any more";
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_that_passed_markers_of_a_deleted_topic) {
    deliver(0);
    pass(1, 2);
    delete_topic();
    pass(2, 3);
    end();
    EXPECT_EQ(verdict().status, Status::kHeld) << "it continues at the end of the new topic";
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_of_a_partition_that_was_never_added) {
    trial.assign("consumer-1", std::nullopt, "orders-1");
    for (const std::int64_t n : {0, 1, 2}) deliver(n);
    end();
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_that_begins_at_the_end) {
    trial.assign("consumer-1", 3);
    end();
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ConsumersCatchUpTest, a_crashed_consumer_need_not_catch_up) {
    deliver(0);
    trial.crash("consumer-1");
    end();
    EXPECT_EQ(verdict().status, Status::kVacuous);
}

TEST_F(ConsumersCatchUpTest, holds_for_a_consumer_that_catches_up_at_the_last_moment) {
    trial.phase(Phase::kHealing);
    trial.healed(true);
    trial.read({0, 1, 2}, 3);
    deliver(2);
    trial.awaited(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(ConsumersCatchUpTest, holds_if_no_record_is_at_the_end_offset) {
    deliver(2);
    trial.phase(Phase::kHealing);
    trial.healed(true);
    trial.read({0, 1, 2}, 5);  // What is at 3 and 4 is for no user.
    trial.awaited(true);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST(ConsumersCatchUp, a_consumer_that_reads_what_comes_later_may_have_got_nothing) {
    RunConfig setup = ScriptedTrial::usual();
    setup.consumers[0].from_earliest = false;
    ScriptedTrial trial(setup);
    trial.assign("consumer-1");
    trial.phase(Phase::kHealing);
    trial.read({0}, 1);
    trial.awaited(true);
    EXPECT_EQ(trial.about(Property::kConsumersCatchUp).status, Status::kHeld);
}

// --- What it rejects.

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_got_nothing_of_a_recreated_topic) {
    for (std::int64_t n = 0; n < 9; ++n) deliver(n);
    delete_topic();
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_passes_records_without_returning_them) {
    deliver(0);
    pass(1, 3);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

void throttle_for(ScriptedTrial& trial, sim::Duration time) {
    const sim::Duration second = sim::Duration::seconds(1);
    trial.tell("broker-1",
               model::QuotaCharged{0, second, 11, second, sim::HostId(9), sim::Port(1), "alice",
                                   "app", "consumer_byte_rate", 1, 1, true, time, ""});
}

TEST_F(ConsumersCatchUpTest, is_undecided_if_a_client_is_throttled_during_the_final_check) {
    throttle_for(trial, sim::Duration::seconds(1000));
    trial.phase(Phase::kFinalCheck);
    end();
    EXPECT_EQ(verdict().status, Status::kUndecided);
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_stays_behind_after_it_was_throttled) {
    throttle_for(trial, sim::Duration::seconds(1));
    trial.wait(sim::Duration::seconds(1));
    trial.phase(Phase::kFinalCheck);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_got_all_but_the_last) {
    deliver(0);
    deliver(1);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
    EXPECT_EQ(verdict().summary, "consumer-1 did not catch up with orders-0");
    EXPECT_EQ(verdict().observed, "its last record was at 1");
    EXPECT_EQ(verdict().witness.back().role, "violated here");
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_got_nothing) {
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
    EXPECT_EQ(verdict().observed, "it got nothing");
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_went_back) {
    deliver(2);
    deliver(0);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_began_anew_and_got_nothing_since) {
    deliver(2);
    trial.assign("consumer-1");
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

TEST_F(ConsumersCatchUpTest, rejects_one_lagging_consumer_of_two) {
    trial.assign("consumer-2");
    for (std::int64_t n = 0; n < 3; ++n) deliver(n);
    deliver(0, "consumer-2");
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
    EXPECT_EQ(verdict().cases, 1);
    EXPECT_THAT(verdict().summary, HasSubstr("consumer-2"));
}

TEST_F(ConsumersCatchUpTest, rejects_a_consumer_that_died_and_was_restarted) {
    deliver(2);
    trial.crash("consumer-1");
    trial.start("consumer-1");
    trial.assign("consumer-1");
    deliver(0);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

/// Faults take the records from 1 on from all replicas, which write other ones there.
class CatchUpAfterLoss : public ConsumersCatchUpTest {
protected:
    void lose_and_write_again() {
        for (const std::int32_t broker : {1, 2, 3}) trial.lose_from(broker, 1);
        trial.elect(1, 1);
        for (const std::int64_t n : {1, 2}) trial.write(n, 1, 1);
    }
    CatchUpAfterLoss() {
        for (const std::int64_t n : {0, 1, 2}) trial.write(n);
    }
};

TEST_F(CatchUpAfterLoss,
       a_consumer_that_may_have_passed_the_lost_offsets_is_behind_without_a_guarantee) {
    deliver(1);
    lose_and_write_again();
    end();
    EXPECT_EQ(in_short(verdict()), "violated all-replicas-lose-data");
}

TEST_F(CatchUpAfterLoss, a_consumer_that_stopped_after_the_loss_had_to_go_on) {
    lose_and_write_again();
    deliver(1);
    end();
    EXPECT_EQ(in_short(verdict()), "violated*");
}

/// consumer-1 has read five records, and the log then ends at offset 3.
class CatchUpAfterTruncation : public CatchUpAfterLoss {
protected:
    CatchUpAfterTruncation() {
        for (const std::int64_t n : {3, 4}) trial.write(n);
        deliver(4);
        lose_and_write_again();
    }
    void go_back() {
        trial.tell("consumer-1",
                   model::ConsumerPositionSet{"orders-0", model::Offset(5), model::Offset(1),
                                              model::PositionReason::kTruncation});
    }
};

TEST_F(CatchUpAfterTruncation, rejects_a_consumer_that_stays_beyond_the_end) {
    end();
    EXPECT_EQ(in_short(verdict()), "violated all-replicas-lose-data");
    EXPECT_EQ(verdict().observed, "its position 5 is beyond the end");
}

TEST_F(CatchUpAfterTruncation, awaits_and_rejects_a_consumer_that_went_back_and_got_nothing) {
    go_back();
    end();
    EXPECT_TRUE(trial.judge().is_pending());
    EXPECT_EQ(verdict().status, Status::kViolated);
}

TEST_F(CatchUpAfterTruncation, holds_for_a_consumer_that_went_back_and_read_to_the_end) {
    go_back();
    deliver(2);
    end();
    EXPECT_FALSE(trial.judge().is_pending());
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(CatchUpAfterTruncation, holds_for_a_consumer_that_got_a_record_after_the_final_read) {
    go_back();
    end();
    deliver(3);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST(ConsumersCatchUp, a_position_beyond_the_end_holds_only_if_the_nodes_show_no_truncation) {
    for (const bool sees_nodes : {true, false}) {
        RunConfig setup = ScriptedTrial::usual();
        setup.sees_nodes = sees_nodes;
        ScriptedTrial trial(setup);
        trial.assign("consumer-1");
        trial.deliver("consumer-1", 4, ScriptedTrial::value_of(4));
        trial.phase(Phase::kFinalCheck);
        trial.read({0}, 1);
        trial.awaited(true);
        EXPECT_EQ(trial.about(Property::kConsumersCatchUp).status,
                  sees_nodes ? Status::kHeld : Status::kUndecided);
    }
}

// --- What cannot be told.

TEST_F(ConsumersCatchUpTest, is_undecided_for_a_partition_that_was_not_read) {
    trial.phase(Phase::kHealing);
    trial.healed(true);
    trial.awaited(true);
    EXPECT_EQ(verdict().status, Status::kUndecided);
    EXPECT_EQ(verdict().guaranteed, Guaranteed::kYes);
}

TEST_F(ConsumersCatchUpTest, is_undecided_for_a_run_that_did_not_wait) {
    trial.phase(Phase::kHealing);
    trial.healed(true);
    trial.read({0}, 1);
    EXPECT_EQ(verdict().status, Status::kUndecided);
}

TEST_F(ConsumersCatchUpTest, is_undecided_for_a_cluster_that_did_not_recover) {
    deliver(0);
    end(false);
    EXPECT_EQ(verdict().status, Status::kUndecided);
    EXPECT_EQ(verdict().guaranteed, Guaranteed::kNo);
    EXPECT_EQ(verdict().reason, "the cluster did not recover: orders-0 has no leader");
}

}  // namespace
}  // namespace assize::checkers
