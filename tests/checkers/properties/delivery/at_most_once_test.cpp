#include "checkers/properties/delivery/at_most_once.h"

#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

// --- Histories that it accepts.

TEST(AtMostOnce, a_history_without_records_tells_nothing) {
    Script script(Script::idempotent());
    script.send(0);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "vacuous*");
}

TEST(AtMostOnce, each_send_at_its_own_offset_is_right) {
    Script script(Script::idempotent());
    script.whole(0, 0);
    script.whole(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

/// Send 1 is written at offset 1, and acknowledged at offset 0, which is then deleted.
std::string status_after_deleting_acknowledged_offset(bool was_written_there) {
    Script script(Script::idempotent());
    if (!was_written_there) script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    if (was_written_there) script.write(2, 0);
    script.write(2, 1);
    script.ack(2, 0);
    script.delete_below(1);
    script.final_read(1, 2, {{1, 1}});
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, a_deleted_offset_is_a_copy_only_if_the_record_was_written_there) {
    EXPECT_EQ(status_after_deleting_acknowledged_offset(false), "held*");
    EXPECT_EQ(status_after_deleting_acknowledged_offset(true), "violated*");
}

TEST(AtMostOnce, an_offset_that_no_leader_wrote_is_not_a_copy_in_a_deleted_topic) {
    Script script(Script::idempotent());
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.read("consumer-1", {{0, 0}});
    script.read("consumer-2", {{64, 0}});  // A bit of the base offset has flipped in the response.
    script.recreate_topic();
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

TEST(AtMostOnce, two_readers_may_each_be_given_a_record) {
    Script script(Script::idempotent());
    script.whole(0, 0);
    script.read("consumer-1", {{0, 0}});
    script.read("consumer-2", {{0, 0}});
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

TEST(AtMostOnce, a_reader_that_is_assigned_anew_may_be_given_all_again) {
    Script script(Script::idempotent());
    script.whole(0, 0);
    script.assign("consumer-1");
    script.read("consumer-1", {{0, 0}});
    script.assign("consumer-1");
    script.read("consumer-1", {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

TEST(AtMostOnce, a_copy_that_a_deposed_leader_had_to_cut_does_not_count) {
    Script script(Script::idempotent());
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0);
    script.lead(2, 1, 0);
    script.again(1);
    script.append(2, 1, 0, 1);
    script.truncate(1, 1, 0);
    script.copy(1, 1, 0, 1);
    script.high_watermark(2, 1);
    script.ack(1, 0);
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

TEST(AtMostOnce, a_copy_at_another_offset_that_was_cut_does_not_count_either) {
    Script script(Script::idempotent());
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(1, 2, 1, 0);
    script.send(2);
    script.batch(3, {2});
    script.lead(2, 1, 1);
    script.append(2, 3, 1, 1);
    script.again(2);
    script.append(2, 2, 2, 1);
    script.truncate(1, 2, 1);
    script.high_watermark(2, 3);
    script.final_read(0, 3, {{0, 0}, {1, 2}, {2, 1}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
}

// --- Histories with a duplicate that has a known cause.

/// The answer to send 0 is lost, and the topic is created anew before it is sent again.
void write_to_old_and_new_topic(Script& script) {
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.write(1, 0);
    script.recreate_topic();
    script.again(1);
    script.write(1, 0);
}

TEST(AtMostOnce, the_log_of_a_topic_that_was_created_again_does_not_know_the_old_records) {
    Script script(Script::idempotent());
    write_to_old_and_new_topic(script);
    script.ack(1, 0);
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated topic-recreated");
}

/// Send 0 is written in one epoch of its producer, and again in the next one.
void write_in_two_epochs(Script& script) {
    script.identity(7, 0);
    script.send(0);
    script.batch(1, {0});
    script.write(1, 0);
    script.identity(7, 1);
    script.again(1, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    script.write(1, 1);
    script.ack(1, 1);
}

TEST(AtMostOnce, a_producer_that_has_lost_a_record_may_write_the_next_one_again) {
    Script script(Script::idempotent());
    script.identity(7, 0).set_sequence(2, 0);
    script.send(1);
    script.batch(2, {1});
    script.give_up(2);
    write_in_two_epochs(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated* epoch-bump-after-failed-send");
}

void write_two_batches(Script& script) {
    script.identity(7, 0);
    for (const std::int64_t number : {0, 1}) {
        script.send(number);
        script.batch(static_cast<std::uint64_t>(number) + 1, {number});
        script.write(static_cast<std::uint64_t>(number) + 1, number);
    }
}

void write_the_second_in_the_next_epoch(Script& script) {
    script.identity(7, 1);
    script.again(2, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    script.write(2, 2);
    script.ack(2, 2);
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 1}});
}

/// Sends 0 and 1 are written, their leader loads its log, and the producer writes both again in its
/// next epoch. `responded`: the first one was acknowledged before.
void write_around_a_load(Script& script, bool responded) {
    write_two_batches(script);
    if (responded) script.ack(1, 0);
    script.load(1, 2);
    write_the_second_in_the_next_epoch(script);
}

/// Send 0 is written. Then the log takes send 1 with that sequence number, and again in the next
/// epoch.
std::string status_after(bool is_deleted, std::int64_t sequence) {
    Script script(Script::idempotent());
    script.identity(7, 0);
    script.send(0);
    script.batch(1, {0});
    script.set_sequence(1, 0);
    script.write(1, 0);
    script.ack(1, 0);
    if (is_deleted) script.delete_below(1);
    script.send(1);
    script.batch(2, {1});
    script.set_sequence(2, sequence);
    script.write(2, 1);
    script.set_sequence(2, 0);
    write_the_second_in_the_next_epoch(script);
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, a_log_may_take_any_sequence_number_only_after_a_deletion) {
    EXPECT_EQ(status_after(true, 2), "violated producer-state-deleted");
    EXPECT_EQ(status_after(false, 2), "violated*");
    EXPECT_EQ(status_after(true, 1), "violated*") << "no batch was overtaken";
}

/// Sends 0 and 1 are written and not answered. Send 0 is deleted, the leader copies the rest of the
/// log, and send 1 is written again in the next epoch.
std::string status_after_copy(bool is_deleted_batch_rejected) {
    Script script(Script::idempotent());
    write_two_batches(script);
    script.delete_below(1);
    script.create_log(1);
    script.restart_log(1, 1);
    script.copy(1, 2, 1);
    if (is_deleted_batch_rejected) script.again(1, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    write_the_second_in_the_next_epoch(script);
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, a_leader_may_reject_only_the_retry_of_a_batch_that_it_never_copied) {
    EXPECT_EQ(status_after_copy(true), "violated producer-state-deleted");
    EXPECT_EQ(status_after_copy(false), "violated*");
}

TEST(AtMostOnce, a_log_that_was_loaded_knows_only_the_last_batch_of_a_producer) {
    Script script(Script::idempotent());
    write_around_a_load(script, false);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated* producer-snapshot-keeps-one-batch");
}

/// Sends 0 and 1 are written and not answered, a follower compacts them, and their leader writes
/// the second one again in the next epoch of the producer. `anew`: it has copied the log meanwhile.
void write_around_a_compaction(Script& script, bool anew) {
    write_two_batches(script);
    script.compact_follower(2);
    if (anew) {
        script.create_log(1);
        script.copy(1, 1, 0);
        script.copy(1, 2, 1);
    }
    write_the_second_in_the_next_epoch(script);
}

TEST(AtMostOnce, a_leader_that_copied_a_compacted_log_anew_knows_only_the_last_batch) {
    Script script(Script::idempotent());
    write_around_a_compaction(script, true);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated compacted-log-keeps-one-batch");
}

/// Broker 1 was replaced without knowing it, and refuses a batch. Broker 2 writes send 0 in two
/// epochs of the producer. `is_under_way`: send 0 had gone out before the refusal.
std::string status_after_rejection_by_old_leader(bool is_under_way) {
    Script script(Script::idempotent());
    const auto send_first = [&] {
        script.send(0);
        script.batch(1, {0});
    };
    script.identity(7, 0);
    script.create_partition(0);
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.lead(2, 1, 0);
    if (is_under_way) send_first();
    script.send(1);
    script.batch(2, {1});
    script.again(2, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    if (!is_under_way) send_first();
    script.append(2, 1, 0, 1);
    script.identity(7, 1);
    script.again(1);
    script.append(2, 1, 1, 1);
    script.high_watermark(2, 2);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, a_rejection_by_a_replaced_leader_explains_only_a_batch_that_was_in_flight) {
    EXPECT_EQ(status_after_rejection_by_old_leader(true),
              "violated* rebootstrap-reaches-stale-leader");
    EXPECT_EQ(status_after_rejection_by_old_leader(false), "violated*");
}

/// Broker 1 writes send 0. Broker 2 is elected with a log that ends there, writes send 1 at offset
/// 1, and refuses send 0. Broker 1 leads again, and writes it in the next epoch of the producer.
std::string status_after_leader_with_log_end(std::int64_t log_end) {
    Script script(Script::idempotent());
    script.create_partition(0);
    script.apply_metadata();
    script.identity(7, 0);
    script.lead(1, 0, 0);
    for (const std::int64_t number : {0, 1}) {
        const auto batch = static_cast<std::uint64_t>(number) + 1;
        script.send(number);
        script.batch(batch, {number});
        script.set_sequence(batch, number);
    }
    script.append(1, 1, 0, 0);
    script.lead(2, 1, log_end);
    script.append(2, 2, 1, 1);
    script.again(1, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    script.lead(1, 2, 1);
    script.identity(7, 1);
    script.again(1);
    script.append(1, 1, 1, 2);
    script.high_watermark(1, 2);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, a_leader_that_lacks_the_first_batch_takes_the_second_although_the_first_survives) {
    EXPECT_EQ(status_after_leader_with_log_end(0), "violated* first-batch-overtaken");
    EXPECT_EQ(status_after_leader_with_log_end(1), "violated*");
}

/// That producer writes a record to orders-1, which an unclean election takes. Then producer-1
/// writes a record to orders-0 in two epochs.
std::string status_after_loss_of_record_of(const std::string& producer) {
    RunConfig setup = Script::idempotent();
    setup.producers.push_back({.name = "producer-2"});
    setup.topics[0].unclean_leader_election = true;
    Script script(setup);
    script.partition("orders-1").producer(producer).identity(producer == "producer-1" ? 7 : 8, 0);
    script.lead(1, 0, 0);
    script.whole(5, 0);
    script.lead(2, 1, 0);
    script.partition("orders-0").producer("producer-1");
    write_in_two_epochs(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(AtMostOnce, an_allowed_loss_makes_only_the_producers_of_its_partition_raise_their_epoch) {
    EXPECT_EQ(status_after_loss_of_record_of("producer-1"), "violated unclean-leader-election");
    EXPECT_EQ(status_after_loss_of_record_of("producer-2"), "violated*");
}

// --- Histories that it rejects.

TEST(AtMostOnce, a_leader_that_has_kept_its_log_knows_the_batches_that_were_compacted) {
    Script script(Script::idempotent());
    write_around_a_compaction(script, false);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, a_log_that_was_loaded_knows_the_last_batch_of_a_producer) {
    Script script(Script::idempotent());
    write_around_a_load(script, true);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, a_later_unclean_election_does_not_explain_two_copies_in_one_log) {
    RunConfig setup = Script::idempotent();
    setup.topics[0].unclean_leader_election = true;
    Script script(setup);
    script.identity(7, 0);
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0);
    script.again(1);
    script.append(1, 1, 1, 0);
    script.lead(2, 1, 0);
    script.lead(1, 2, 2);
    script.high_watermark(1, 2);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

/// Send 0 is written, the answer is lost, and it is written again.
void write_twice(Script& script) {
    script.send(0);
    script.batch(1, {0});
    script.write(1, 0);
    script.again(1);
    script.write(1, 1);
    script.ack(1, 1);
}

TEST(AtMostOnce, the_log_of_a_topic_that_was_created_again_knows_its_own_records) {
    Script script(Script::idempotent());
    write_to_old_and_new_topic(script);
    script.again(1);
    script.write(1, 1);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, a_producer_without_a_failure_has_no_reason_for_another_epoch) {
    Script script(Script::idempotent());
    write_in_two_epochs(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, a_lost_answer_leads_to_a_duplicate_without_idempotence) {
    Script script;
    write_twice(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated");
    const PropertyVerdict& verdict = script.verdict(Property::kAtMostOnce);
    EXPECT_EQ(verdict.summary,
              "record producer-1/0 of orders-0 was written twice, at offsets 0 and 1");
    EXPECT_EQ(verdict.observed, "orders-0@0 and orders-0@1 are both producer-1/0");
    EXPECT_EQ(verdict.cases, 1);
    EXPECT_EQ(verdict.exposure.at("answers_lost"), 1);
    ASSERT_EQ(verdict.witness.size(), 7u);
    EXPECT_EQ(verdict.witness[0].role, "producer-1/0 is sent");
    EXPECT_EQ(verdict.witness[1].role, "producer-1/0 goes out");
    EXPECT_EQ(verdict.witness[2].role, "producer-1/0 is written at 0");
    EXPECT_EQ(verdict.witness[3].role, "producer-1/0 is to be sent again (NETWORK_EXCEPTION)");
    EXPECT_EQ(verdict.witness[4].role, "producer-1/0 is written at 1");
    EXPECT_EQ(verdict.witness[5].role, "producer-1/0 is acknowledged");
    EXPECT_EQ(verdict.witness[6].role, "producer-1/0 is read at 1");
}

TEST(AtMostOnce, with_idempotence_a_duplicate_breaks_a_guarantee) {
    Script script(Script::idempotent());
    write_twice(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, with_retries_0_a_duplicate_breaks_a_guarantee) {
    Script script(Script::with({.name = "producer-1", .retries = 0}));
    write_twice(script);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
}

TEST(AtMostOnce, the_logs_show_a_duplicate_that_nobody_has_read) {
    Script script;
    script.lead(1, 0, 0);
    write_twice(script);
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated");
}

TEST(AtMostOnce, a_duplicate_in_two_partitions_is_one) {
    Script script;
    script.send(0, {.key = std::nullopt, .partition_asked = false});
    script.batch(1, {0});
    script.write(1, 0);
    script.ack(1, 0);
    script.final_read(0, 1, {{0, 0}});
    script.partition("orders-1").final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated");
    EXPECT_EQ(
        script.verdict(Property::kAtMostOnce).summary,
        "record producer-1/0 was written twice, at offset 0 of orders-0 and offset 0 of orders-1");
}

TEST(AtMostOnce, one_reader_is_given_a_record_at_two_offsets_though_the_log_has_one_of_them) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0);
    script.read("consumer-1", {{0, 0}});
    script.lead(2, 1, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(2, 2, 0, 1);
    script.again(1);
    script.append(2, 1, 1, 1);
    script.read("consumer-1", {{1, 0}});
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated");
    EXPECT_EQ(script.verdict(Property::kAtMostOnce).summary,
              "consumer-1 read record producer-1/0 of orders-0 twice, at offsets 0 and 1");
}

TEST(AtMostOnce, a_reader_that_is_given_an_offset_twice_is_given_a_record_twice) {
    Script script(Script::idempotent());
    script.whole(0, 0);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {0, 0}});
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtMostOnce).observed,
              "consumer-1 read producer-1/0 at orders-0@0, and again at orders-0@0");
}

TEST(AtMostOnce, of_two_duplicates_the_one_that_breaks_a_guarantee_is_reported) {
    RunConfig setup = Script::usual();
    setup.producers.push_back({.name = "producer-2", .retries = 0});
    Script script(setup);
    write_twice(script);
    script.producer("producer-2");
    script.send(0);
    script.batch(1, {0});
    script.write(1, 2);
    script.write(1, 3);
    script.final_read(2, 4, {{2, 0}, {3, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtMostOnce).summary,
              "record producer-2/0 of orders-0 was written twice, at offsets 2 and 3");
}

}  // namespace
}  // namespace assize::checkers
