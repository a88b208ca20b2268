#include "checkers/properties/order/producer_sequence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

class ProducerSequenceTest : public testing::Test {
protected:
    struct Batch {
        std::int64_t base;
        std::int64_t count;
        std::int64_t sequence;
        std::int64_t epoch = 0;
        std::int64_t producer = 7;
    };
    sim::EventId append(Batch batch, std::int32_t broker = 1) {
        return trial.tell(
            "broker-" + std::to_string(broker),
            model::BatchAppended{.broker = broker,
                                 .topic_id = ScriptedTrial::kTopicId,
                                 .base = batch.base,
                                 .end = batch.base + batch.count,
                                 .leader_epoch = 0,
                                 .crc = static_cast<std::uint32_t>(batch.base),
                                 .bytes = 100,
                                 .origin = broker == 1 ? model::AppendedBy::kClient
                                                       : model::AppendedBy::kReplication,
                                 .producer_id = batch.producer,
                                 .producer_epoch = batch.epoch,
                                 .base_sequence = batch.sequence,
                                 .transactional = false,
                                 .control = false});
    }
    void append_marker(std::int64_t offset, std::int64_t epoch, model::AppendedBy origin) {
        trial.tell("broker-1", model::BatchAppended{.broker = 1,
                                                    .topic_id = ScriptedTrial::kTopicId,
                                                    .base = offset,
                                                    .end = offset + 1,
                                                    .leader_epoch = 0,
                                                    .crc = static_cast<std::uint32_t>(offset),
                                                    .bytes = 78,
                                                    .origin = origin,
                                                    .producer_id = 7,
                                                    .producer_epoch = epoch,
                                                    .base_sequence = std::nullopt,
                                                    .transactional = true,
                                                    .control = true});
    }
    void truncate(std::int64_t from, std::int64_t to) {
        trial.tell("broker-1", model::LogTruncated{.broker = 1,
                                                   .topic_id = ScriptedTrial::kTopicId,
                                                   .from = from,
                                                   .to = to,
                                                   .log_start = 0,
                                                   .high_watermark = 0,
                                                   .recovery_point = 0});
    }
    void rebuild(std::int64_t at, std::int64_t last_sequence) {
        trial.tell("broker-1", model::ProducerStatesRebuilt{.broker = 1,
                                                            .topic_id = ScriptedTrial::kTopicId,
                                                            .at = at,
                                                            .producer_ids = {7},
                                                            .producer_epochs = {0},
                                                            .last_sequences = {last_sequence},
                                                            .coordinator_epochs = {-1},
                                                            .txn_first_offsets = {-1}});
    }
    void forget(std::int64_t producer) {
        trial.tell("broker-1", model::ProducersExpired{.broker = 1,
                                                       .topic_id = ScriptedTrial::kTopicId,
                                                       .producer_ids = {producer}});
    }
    PropertyVerdict verdict() { return trial.about(Property::kProducerSequence); }
    Status status() { return verdict().status; }

    ScriptedTrial trial;
};

// --- What it accepts.

TEST_F(ProducerSequenceTest, accepts_numbers_without_a_gap) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 3, .sequence = 2});
    append({.base = 5, .count = 1, .sequence = 5});
    EXPECT_EQ(status(), Status::kHeld);
    EXPECT_EQ(verdict().exposure.at("batches"), 3);
}

TEST_F(ProducerSequenceTest, accepts_producers_that_take_turns) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 1, .sequence = 0, .producer = 8});
    append({.base = 3, .count = 1, .sequence = 2});
    append({.base = 4, .count = 1, .sequence = 1, .producer = 8});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, the_number_after_the_highest_is_zero) {
    append({.base = 0, .count = 2, .sequence = 2147483646});
    append({.base = 2, .count = 1, .sequence = 0});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, a_new_epoch_begins_with_zero) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 1, .sequence = 0, .epoch = 1});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, what_was_truncated_may_be_written_again) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 2});
    truncate(4, 2);
    rebuild(2, 1);
    append({.base = 2, .count = 2, .sequence = 2});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, a_producer_that_was_forgotten_may_begin_anywhere) {
    append({.base = 0, .count = 2, .sequence = 0});
    forget(7);
    append({.base = 2, .count = 2, .sequence = 9});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, accepts_an_older_epoch_after_a_marker_with_it_was_copied) {
    append({.base = 0, .count = 2, .sequence = 0, .epoch = 3});
    append_marker(2, 1, model::AppendedBy::kReplication);
    append({.base = 3, .count = 1, .sequence = 0, .epoch = 1});
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, each_replica_may_hold_the_same_sequences_once) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 0, .count = 2, .sequence = 0}, 2);
    EXPECT_EQ(status(), Status::kHeld);
}

TEST_F(ProducerSequenceTest, without_idempotence_there_is_nothing_to_check) {
    trial.begin();
    trial.write(0);
    EXPECT_EQ(status(), Status::kVacuous);
}

// --- What it rejects.

TEST_F(ProducerSequenceTest, rejects_a_gap) {
    const auto before = append({.base = 0, .count = 2, .sequence = 0});
    const auto now = append({.base = 2, .count = 1, .sequence = 3});
    EXPECT_EQ(status(), Status::kViolated);
    EXPECT_EQ(verdict().expected, "sequence number 2 in epoch 0");
    EXPECT_EQ(verdict().observed, "sequence number 3 in epoch 0, in the log of broker 1");
    ASSERT_EQ(verdict().witness.size(), 2u);
    EXPECT_EQ(verdict().witness[0].event, before);
    EXPECT_EQ(verdict().witness[1].event, now);
}

TEST_F(ProducerSequenceTest, rejects_a_batch_that_is_there_twice) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 0});
    EXPECT_EQ(status(), Status::kViolated);
    EXPECT_EQ(verdict().summary, "orders-0 has a batch of producer id 7 twice");
}

TEST_F(ProducerSequenceTest, rejects_an_older_epoch) {
    append({.base = 0, .count = 2, .sequence = 0, .epoch = 1});
    append({.base = 2, .count = 2, .sequence = 2, .epoch = 0});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest,
       rejects_an_older_epoch_after_a_marker_with_the_current_one_was_copied) {
    append({.base = 0, .count = 2, .sequence = 0, .epoch = 3});
    append_marker(2, 3, model::AppendedBy::kReplication);
    append({.base = 3, .count = 1, .sequence = 0, .epoch = 1});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_new_epoch_that_goes_on_with_the_old_numbers) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 2, .epoch = 1});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_truncation_that_leaves_a_gap) {
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 2});
    truncate(4, 2);
    rebuild(2, 1);
    append({.base = 2, .count = 2, .sequence = 4});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_log_that_rebuilds_another_state_than_its_batches_have) {
    trial.begin();
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 2});
    truncate(4, 2);
    rebuild(2, 3);
    append({.base = 2, .count = 2, .sequence = 4});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_log_that_forgets_a_producer_in_a_truncation) {
    trial.begin();
    append({.base = 0, .count = 2, .sequence = 0});
    append({.base = 2, .count = 2, .sequence = 2});
    truncate(4, 2);
    append({.base = 2, .count = 2, .sequence = 4});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_another_producer_that_was_forgotten_is_no_exemption) {
    append({.base = 0, .count = 2, .sequence = 0});
    forget(8);
    append({.base = 2, .count = 2, .sequence = 9});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_duplicate_that_the_log_does_not_have) {
    append({.base = 0, .count = 2, .sequence = 0});
    trial.tell("broker-1", model::DuplicateRecognized{.broker = 1,
                                                      .topic_id = ScriptedTrial::kTopicId,
                                                      .base = 5,
                                                      .end = 7,
                                                      .producer_id = 7,
                                                      .producer_epoch = 0,
                                                      .base_sequence = 5});
    EXPECT_EQ(status(), Status::kViolated);
}

TEST_F(ProducerSequenceTest, rejects_a_gap_after_the_last_batch_which_compaction_has_to_keep) {
    append({.base = 0, .count = 1, .sequence = 0});
    append({.base = 1, .count = 1, .sequence = 1});
    trial.compact(1, 2);
    append({.base = 2, .count = 1, .sequence = 3});
    EXPECT_EQ(status(), Status::kViolated);
}

}  // namespace
}  // namespace assize::checkers
