#include "checkers/invariants/producer/producer_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using namespace model;

/// Broker 1 has an empty log. Producer 7 writes to it.
class ProducerCheckerTest : public testing::Test {
protected:
    ProducerCheckerTest() { script.create(1); }

    struct Batch {
        std::int64_t base;
        std::int64_t end;
        std::optional<std::int64_t> sequence = std::nullopt;
        std::int64_t epoch = 0;
        bool transactional = false;
        bool control = false;
    };
    void append(Batch batch) {
        script.tell(1, BatchAppended{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .base = batch.base,
                                     .end = batch.end,
                                     .leader_epoch = leader_epoch,
                                     .crc = static_cast<std::uint32_t>(batch.base),
                                     .bytes = 100,
                                     .origin = AppendedBy::kClient,
                                     .producer_id = 7,
                                     .producer_epoch = batch.epoch,
                                     .base_sequence = batch.sequence,
                                     .transactional = batch.transactional,
                                     .control = batch.control});
    }
    void mark(std::int64_t base, std::int32_t coordinator_epoch, std::int64_t epoch = 0) {
        append({.base = base,
                .end = base + 1,
                .epoch = epoch,
                .transactional = true,
                .control = true});
        script.tell(1, TxnMarkerAppended{.broker = 1,
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .base = base,
                                         .producer_id = 7,
                                         .producer_epoch = epoch,
                                         .coordinator_epoch = coordinator_epoch,
                                         .commit = true});
    }
    /// What the log remembers of the producer, after its last batch.
    void say(std::int64_t at, const ProducerMemory& memory) {
        script.tell(1, ProducerStateChanged{.broker = 1,
                                            .topic_id = ScriptedCluster::kTopicId,
                                            .at = at,
                                            .producer_id = 7,
                                            .producer_epoch = memory.epoch,
                                            .last_sequence = memory.last_sequence,
                                            .coordinator_epoch = memory.coordinator_epoch,
                                            .txn_first_offset = memory.txn_first_offset});
    }
    /// The same, after the log was loaded or cut.
    void say_all(std::int64_t at, const ProducerMemory& memory, std::int64_t producer = 7) {
        script.tell(
            1, ProducerStatesRebuilt{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .at = at,
                                     .producer_ids = {producer},
                                     .producer_epochs = {memory.epoch},
                                     .last_sequences = {memory.last_sequence.value_or(-1)},
                                     .coordinator_epochs = {memory.coordinator_epoch.value_or(-1)},
                                     .txn_first_offsets = {memory.txn_first_offset.value_or(-1)}});
    }
    void expire() {
        script.tell(1,
                    ProducersExpired{
                        .broker = 1, .topic_id = ScriptedCluster::kTopicId, .producer_ids = {7}});
    }
    void move_log_start(std::int64_t from, std::int64_t to) {
        script.high_watermark(1, 0, to);
        script.tell(1, LogStartMoved{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .from = from,
                                     .to = to,
                                     .reason = LogStartReason::kDeleteRecords});
    }
    void truncate(std::int64_t from, std::int64_t to) {
        script.truncate(1, {.from = from, .to = to});
        ++leader_epoch;
    }
    /// Two batches, rightly remembered: sequences 0 to 4 at 0, and 5 to 9 at 5.
    void append_two() {
        append({.base = 0, .end = 5, .sequence = 0});
        say(5, {.epoch = 0, .last_sequence = 4});
        append({.base = 5, .end = 10, .sequence = 5});
        say(10, {.epoch = 0, .last_sequence = 9});
    }
    /// The same, and the first batch, in a segment of its own, is compacted.
    void append_two_and_compact() {
        append({.base = 0, .end = 5, .sequence = 0});
        say(5, {.epoch = 0, .last_sequence = 4});
        script.tell(1,
                    SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 5});
        append({.base = 5, .end = 10, .sequence = 5});
        say(10, {.epoch = 0, .last_sequence = 9});
        script.high_watermark(1, 0, 10);
        script.tell(1, LogCleaned{.broker = 1,
                                  .topic_id = ScriptedCluster::kTopicId,
                                  .base = 0,
                                  .end = 5,
                                  .records_before = 5,
                                  .records_after = 0,
                                  .bytes_before = 100,
                                  .bytes_after = 0});
    }
    /// Any batch of nobody: by now all was said that there is to say.
    void go_on(std::int64_t base) {
        script.append(1, {.base = base, .end = base + 1, .epoch = leader_epoch, .crc = 99});
    }

    ScriptedCluster script;
    std::int32_t leader_epoch = 0;
};

// --- What it accepts.

TEST_F(ProducerCheckerTest, accepts_sequences_epochs_and_transactions_as_the_batches_say) {
    append_two();
    append({.base = 10, .end = 12, .sequence = 0, .epoch = 1, .transactional = true});
    say(12, {.epoch = 1, .last_sequence = 1, .txn_first_offset = 10});
    append({.base = 12, .end = 13, .sequence = 2, .epoch = 1, .transactional = true});
    say(13, {.epoch = 1, .last_sequence = 2, .txn_first_offset = 10});
    mark(13, 4, 1);
    say(14, {.epoch = 1, .last_sequence = 2, .coordinator_epoch = 4});
    mark(14, 5, 2);
    say(15, {.epoch = 2, .coordinator_epoch = 5});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, accepts_after_the_highest_sequence_comes_zero) {
    append({.base = 0, .end = 3, .sequence = 2147483646});
    say(3, {.epoch = 0, .last_sequence = 0});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, accepts_a_truncation_to_what_is_left) {
    append_two();
    truncate(10, 5);
    say_all(5, {.epoch = 0, .last_sequence = 4});
    append({.base = 5, .end = 7, .sequence = 5});
    say(7, {.epoch = 0, .last_sequence = 6});
    truncate(7, 0);
    go_on(0);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, accepts_a_truncation_that_a_power_loss_undoes) {
    append_two();
    truncate(10, 5);
    script.lose_power(1);
    script.load(1, {.log_end = 10});
    say_all(10, {.epoch = 0, .last_sequence = 9});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, accepts_a_power_loss_that_takes_the_last_batch) {
    append_two();
    script.lose_power(1);
    script.load(1, {.log_end = 5});
    say_all(5, {.epoch = 0, .last_sequence = 4});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, a_restart_forgets_all) {
    append_two();
    script.tell(
        1, LogRestarted{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .from = 10, .at = 20});
    go_on(20);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, below_the_log_start_a_load_may_forget_or_not) {
    append_two();
    move_log_start(0, 10);
    script.crash(1);
    script.load(1, {.log_end = 10, .log_start = 10, .high_watermark = 10});
    say_all(10, {.epoch = 0, .last_sequence = 9});
    script.crash(1);
    script.load(1, {.log_end = 10, .log_start = 10, .high_watermark = 10});
    go_on(10);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, an_expired_producer_may_be_back_after_a_load) {
    append_two();
    expire();
    append({.base = 10, .end = 11, .sequence = 3, .epoch = 2});
    say(11, {.epoch = 2, .last_sequence = 3});
    expire();
    script.crash(1);
    script.load(1, {.log_end = 11});
    say_all(11, {.epoch = 2, .last_sequence = 3});
    script.crash(1);
    script.load(1, {.log_end = 11});
    go_on(11);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, a_cut_below_what_compaction_kept_may_forget) {
    append_two_and_compact();
    truncate(10, 5);
    go_on(5);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, a_log_that_is_older_than_the_trace_says_what_it_remembers) {
    script.tell(2, LogLoaded{.broker = 2,
                             .topic_id = ScriptedCluster::kTopicId,
                             .path = "orders-0",
                             .log_start = 0,
                             .log_end = 50,
                             .high_watermark = 0,
                             .recovery_point = 0,
                             .clean_shutdown = true,
                             .segments_scanned = 0,
                             .bytes_cut = 0,
                             .segments_cut = 0});
    script.tell(2, ProducerStatesRebuilt{.broker = 2,
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .at = 50,
                                         .producer_ids = {7},
                                         .producer_epochs = {3},
                                         .last_sequences = {8},
                                         .coordinator_epochs = {-1},
                                         .txn_first_offsets = {-1}});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(ProducerCheckerTest, disk_corruption_exempts_from_the_check) {
    append_two();
    script.rot(1);
    script.crash(1);
    script.load(1, {.log_end = 10});
    say_all(10, {.epoch = 44});
    EXPECT_EQ(script.violated(), "");
}

// --- What it rejects.

TEST_F(ProducerCheckerTest, rejects_a_wrong_sequence) {
    append({.base = 0, .end = 5, .sequence = 0});
    say(5, {.epoch = 0, .last_sequence = 5});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
    const InvariantViolation* first = script.box().first_violation();
    ASSERT_NE(first, nullptr);
    EXPECT_EQ(first->about, "orders-0 at 1");
    EXPECT_EQ(first->expected, "of producer 7 it remembers epoch 0, sequence 4");
    EXPECT_EQ(first->observed, "epoch 0, sequence 5");
    EXPECT_EQ(first->witnesses.size(), 2u);
}

TEST_F(ProducerCheckerTest, rejects_an_epoch_that_did_not_change) {
    append_two();
    append({.base = 10, .end = 11, .sequence = 0, .epoch = 1});
    say(11, {.epoch = 0, .last_sequence = 0});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_sequence_that_a_new_epoch_kept) {
    append_two();
    mark(10, 4, 1);
    say(11, {.epoch = 1, .last_sequence = 9, .coordinator_epoch = 4});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_transaction_that_is_not_opened_or_not_closed) {
    append({.base = 0, .end = 2, .sequence = 0, .transactional = true});
    say(2, {.epoch = 0, .last_sequence = 1});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
    append({.base = 2, .end = 3, .sequence = 2, .transactional = true});
    say(3, {.epoch = 0, .last_sequence = 2, .txn_first_offset = 2});
    EXPECT_EQ(script.violated(), "producer_state_matches_log")
        << "of what it says it is held to the rest";
    mark(3, 1);
    say(4, {.epoch = 0, .last_sequence = 2, .coordinator_epoch = 1, .txn_first_offset = 2});
    EXPECT_EQ(script.violated(), "producer_state_matches_log producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_coordinator_epoch_that_is_not_the_markers) {
    mark(0, 4);
    say(1, {.epoch = 0, .coordinator_epoch = 3});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_state_that_a_truncation_did_not_reset) {
    append_two();
    truncate(10, 5);
    say_all(5, {.epoch = 0, .last_sequence = 9});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_producer_that_a_truncation_forgot) {
    append_two();
    truncate(10, 5);
    go_on(5);
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_producer_that_a_load_forgot) {
    append_two();
    move_log_start(0, 5);
    script.crash(1);
    script.load(1, {.log_end = 10, .log_start = 5, .high_watermark = 5});
    script.tell(1, LogClosed{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .log_end = 10});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_producer_that_compaction_forgot) {
    append_two_and_compact();
    go_on(10);
    truncate(11, 10);
    go_on(10);
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_producer_that_a_load_made_up) {
    script.append(1, {.base = 0, .end = 5, .epoch = 0});
    script.crash(1);
    script.load(1, {.log_end = 5});
    say_all(5, {.epoch = 0, .last_sequence = 4}, 8);
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_state_that_a_restart_kept) {
    append_two();
    script.tell(
        1, LogRestarted{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .from = 10, .at = 20});
    say_all(20, {.epoch = 0, .last_sequence = 9});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, what_a_durable_truncation_cut_does_not_come_back) {
    append_two();
    truncate(10, 5);
    say_all(5, {.epoch = 0, .last_sequence = 4});
    script.truncation_flushed(1, 5);
    script.lose_power(1);
    script.load(1, {.log_end = 5});
    say_all(5, {.epoch = 0, .last_sequence = 9});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_the_expiry_of_a_producer_with_an_open_transaction) {
    append({.base = 0, .end = 2, .sequence = 0, .transactional = true});
    say(2, {.epoch = 0, .last_sequence = 1, .txn_first_offset = 0});
    expire();
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

TEST_F(ProducerCheckerTest, rejects_a_state_of_a_producer_that_expired_and_began_anew) {
    append({.base = 0, .end = 1, .transactional = true, .control = true});
    mark(1, 4);
    say(2, {.epoch = 0, .coordinator_epoch = 4});
    expire();
    append({.base = 2, .end = 3, .sequence = 0});
    say(3, {.epoch = 0, .last_sequence = 0, .coordinator_epoch = 4});
    EXPECT_EQ(script.violated(), "producer_state_matches_log");
}

}  // namespace
}  // namespace assize::checkers
