// Sends of a transactional producer that are acknowledged as the duplicates of other ones.

#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/transaction/transaction_script.h"

namespace assize::checkers {
namespace {

/// A first batch is written, and a second one is acknowledged at its offset without being written.
struct TwoBatches {
    std::int32_t transaction_version = 1;
    std::string_view first_fails_with = "NOT_ENOUGH_REPLICAS_AFTER_APPEND";  // Empty: it does not.
    bool fails_during_commit = true;
    bool is_same_transaction = false;
    std::int64_t second_epoch = 1;
    std::int64_t second_sequence = 0;
};

std::string survival_after(const TwoBatches& batches) {
    RunConfig setup = TransactionScript::transactional();
    setup.transaction_version = batches.transaction_version;
    TransactionScript script(setup);
    script.begin(1);
    script.send(0);
    script.set_sequence(1, 0);
    script.batch(1, {0});
    script.write(1, 0);
    if (batches.fails_during_commit && !batches.is_same_transaction) script.ask_for_end(true);
    if (batches.first_fails_with.empty()) {
        script.ack(1, 0);
    } else {
        script.give_up(1, model::SendOutcome::kInfo, batches.first_fails_with);
    }
    if (!batches.is_same_transaction) {
        script.end(false);
        script.marker(1, false);
        script.begin(2, batches.second_epoch);
    }
    script.send(1);
    script.set_sequence(2, batches.second_sequence);
    script.batch(2, {1});
    script.ack(2, 0);
    script.final_read(0, batches.is_same_transaction ? 1 : 2, {{0, 0}});
    return script.status(Property::kAckedSurvives);
}

TEST(ReusedSequences, a_batch_after_a_failed_one_may_be_taken_for_its_duplicate) {
    EXPECT_EQ(survival_after({.transaction_version = 2, .is_same_transaction = true}),
              "violated* failed-batch-sequence-reused");
}

/// The second batch of a transaction is written twice, the second time with sequence number 1.
std::string duplicate_after(bool first_fails, std::int64_t first_written_as) {
    TransactionScript script(TransactionScript::transactional());
    script.begin(1);
    for (const std::int64_t send : {0, 1}) {
        script.send(send);
        script.set_sequence(static_cast<std::uint64_t>(send + 1), send);
        script.batch(static_cast<std::uint64_t>(send + 1), {send});
    }
    if (first_fails) script.give_up(1, model::SendOutcome::kInfo, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    script.set_sequence(2, first_written_as);
    script.write(2, 0);
    script.set_sequence(2, 1);
    script.write(2, 1);
    script.ack(2, 0);
    script.final_read(0, 2, {{0, 1}, {1, 1}});
    return script.status(Property::kAtMostOnce);
}

TEST(ReusedSequences, only_a_batch_that_a_failure_renumbered_may_be_written_twice) {
    EXPECT_EQ(duplicate_after(true, 0), "violated* failed-batch-sequence-reused");
    EXPECT_EQ(duplicate_after(true, 1), "violated*");
    EXPECT_EQ(duplicate_after(false, 0), "violated*");
}

TEST(ReusedSequences, the_next_transaction_reuses_sequences_only_if_the_epoch_stays) {
    EXPECT_EQ(survival_after({}), "violated* failed-batch-sequence-reused");
    EXPECT_EQ(survival_after({.transaction_version = 2}), "violated*");
    EXPECT_EQ(survival_after({.second_epoch = 2}), "violated*");
    EXPECT_EQ(survival_after({.fails_during_commit = false}), "violated*");
}

TEST(ReusedSequences, a_batch_with_other_numbers_has_to_be_written) {
    EXPECT_EQ(survival_after({.second_sequence = 1}), "violated*");
}

TEST(ReusedSequences, numbers_are_not_used_again_without_a_failure) {
    EXPECT_EQ(survival_after({.first_fails_with = ""}), "violated*");
    EXPECT_EQ(survival_after({.first_fails_with = "", .is_same_transaction = true}), "violated*");
}

TEST(ReusedSequences, a_batch_that_expires_keeps_its_numbers) {
    EXPECT_EQ(survival_after({.first_fails_with = "REQUEST_TIMED_OUT"}), "violated*");
}

/// A first batch is refused. A log that does not know the producer takes the second one, with the
/// sequence number 1. The third one is acknowledged at its offset without being written.
std::string survival_after_gap(std::int64_t third_sequence) {
    RunConfig setup = TransactionScript::transactional();
    setup.transaction_version = 1;
    TransactionScript script(setup);
    script.begin(1);
    for (const std::int64_t send : {0, 1}) {
        const auto batch = static_cast<std::uint64_t>(send + 1);
        script.send(send);
        script.set_sequence(batch, send);
        script.batch(batch, {send});
    }
    script.ask_for_end(true);
    script.give_up(1, model::SendOutcome::kFail, "INVALID_TXN_STATE");
    script.write(2, 0);
    script.ack(2, 0);
    script.end(false);
    script.marker(1, false);
    script.begin(2, 1);
    script.send(2);
    script.set_sequence(3, third_sequence);
    script.batch(3, {2});
    script.ack(3, 0);
    script.final_read(0, 2, {{0, 1}});
    return script.status(Property::kAckedSurvives);
}

TEST(ReusedSequences, a_batch_that_was_written_after_a_rejected_one_may_share_its_numbers) {
    EXPECT_EQ(survival_after_gap(1), "violated* failed-batch-sequence-reused");
    EXPECT_EQ(survival_after_gap(2), "violated*");
}

}  // namespace
}  // namespace assize::checkers
