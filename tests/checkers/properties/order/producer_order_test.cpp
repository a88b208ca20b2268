#include "checkers/properties/order/producer_order.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

const ProducerSetup kOneInFlight{.name = "producer-1", .max_in_flight = 1};

/// Two sends go out one behind the other; the first is turned away and is written second. `first`
/// is its number, and the offset from which on both are written.
void overtake(Script& script, std::int64_t first = 0) {
    script.send(first);
    script.send(first + 1);
    script.set_sequence(11, first);
    script.set_sequence(12, first + 1);
    script.batch(11, {first});
    script.batch(12, {first + 1});
    script.write(12, first);
    script.again(11, "NOT_LEADER_OR_FOLLOWER");
    script.write(11, first + 1);
    script.ack(12, first);
    script.ack(11, first + 1);
}

// --- Histories that it accepts.

TEST(ProducerOrder, accepts_in_the_order_of_sending) {
    Script script(Script::with(kOneInFlight));
    for (int i = 0; i < 3; ++i) script.whole(i, i);
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, gaps_of_sends_that_failed_do_not_matter) {
    Script script(Script::with(kOneInFlight));
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.give_up(2);
    script.whole(2, 1);
    script.final_read(0, 2, {{0, 0}, {1, 2}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, a_batch_that_follows_itself_is_a_duplicate_but_in_order) {
    Script script(Script::with(kOneInFlight));
    script.send(0);
    script.send(1);
    script.batch(1, {0, 1});
    script.write(1, 0);
    script.again(1);
    script.write(1, 2);
    script.ack(1, 2);
    script.final_read(0, 4, {{0, 0}, {1, 1}, {2, 0}, {3, 1}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, partitions_have_no_order_between_them) {
    Script script(Script::with(kOneInFlight));
    script.whole(1, 0);
    script.partition("orders-1").whole(0, 5);
    script.final_read(5, 6, {{5, 0}});
    script.partition("orders-0").final_read(0, 1, {{0, 1}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, producers_have_no_order_between_them) {
    RunConfig setup = Script::with(kOneInFlight);
    setup.producers.push_back({.name = "producer-2", .max_in_flight = 1});
    Script script(setup);
    script.whole(1, 0);
    script.producer("producer-2").whole(0, 1);
    script.final_read(0, 2, {{1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, incarnations_of_a_producer_have_no_order_between_them) {
    Script script(Script::with(kOneInFlight));
    script.send(0);
    script.batch(1, {0});
    script.restart_producer();
    script.send(1);
    script.batch(1, {1});
    script.write(1, 0);
    script.ack(1, 0);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "held*");
}

// --- Histories that it rejects.

TEST(ProducerOrder, rejects_a_retry_behind_a_later_batch) {
    Script script;
    overtake(script);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated");
    const PropertyVerdict& verdict = script.verdict(Property::kOrderProducer);
    EXPECT_EQ(verdict.summary,
              "record producer-1/1 of orders-0 overtook producer-1/0, which was sent before it");
    EXPECT_EQ(verdict.observed, "producer-1/1 at 0, producer-1/0 at 1");
    ASSERT_EQ(verdict.witness.size(), 7u);
    EXPECT_EQ(verdict.witness[5].role, "producer-1/0 is to be sent again (NOT_LEADER_OR_FOLLOWER)");
    EXPECT_EQ(verdict.witness[6].role, "producer-1/0 is written at 1");
}

TEST(ProducerOrder, in_a_deleted_topic_only_records_that_were_cut_off_have_no_order) {
    Script kept(Script::with(kOneInFlight));
    kept.lead(1, 0, 0);
    overtake(kept);
    kept.read("consumer-1", {{0, 1}, {1, 0}});
    kept.recreate_topic();
    EXPECT_EQ(kept.status(Property::kOrderProducer), "violated*");

    Script lost(Script::with(kOneInFlight));
    lost.lead(1, 0, 0);
    for (const int n : {0, 1}) lost.whole(n, n);
    lost.read("consumer-1", {{0, 0}, {1, 1}});
    lost.truncate(1, 2, 0);
    lost.whole(2, 0);
    lost.recreate_topic();
    EXPECT_EQ(lost.status(Property::kOrderProducer), "held*");
}

TEST(ProducerOrder, with_one_request_in_flight_a_reordering_breaks_a_guarantee) {
    Script script(Script::with(kOneInFlight));
    overtake(script);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, with_idempotence_a_reordering_breaks_a_guarantee) {
    Script script(Script::idempotent());
    script.identity(7, 0).whole(0, 0);
    overtake(script, 1);
    script.final_read(0, 3, {{0, 0}, {1, 2}, {2, 1}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, a_log_that_does_not_know_an_idempotent_producer_yet_takes_any_batch_first) {
    Script script(Script::idempotent());
    overtake(script.identity(7, 0));
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated* first-batch-overtaken");
}

TEST(ProducerOrder, an_overtaken_batch_expires_only_if_the_log_did_not_know_its_producer) {
    for (const std::int64_t first : {0, 1}) {
        Script script(Script::idempotent());
        script.identity(7, 0);
        if (first == 1) {
            script.set_sequence(1, 0);
            script.whole(0, 0);
        }
        script.send(first);
        script.send(first + 1);
        script.set_sequence(11, first);
        script.set_sequence(12, first + 1);
        script.batch(11, {first});
        script.batch(12, {first + 1});
        script.write(12, first);
        script.ack(12, first);
        script.again(11, "OUT_OF_ORDER_SEQUENCE_NUMBER");
        const sim::EventId expired = script.give_up(11);
        const Scope stuck{.partition = "orders-0", .client = "producer-1"};
        EXPECT_EQ(script.caveats(Anomaly::kLateSend, stuck, expired),
                  first == 0 ? "first-batch-overtaken" : "");
        EXPECT_EQ(script.caveats(Anomaly::kLateSend, stuck), "") << "a later send";
        EXPECT_EQ(script.caveats(Anomaly::kLateSend, {.client = "producer-1"}, expired), "")
            << "a send that exceeds its timeouts";
    }
}

TEST(ProducerOrder, with_retries_0_a_reordering_breaks_a_guarantee) {
    Script script(Script::with({.name = "producer-1", .retries = 0}));
    overtake(script);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, the_logs_show_a_reordering_without_a_reader) {
    Script script(Script::with(kOneInFlight));
    script.lead(1, 0, 0);
    overtake(script);
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, rejects_a_reordering_within_a_batch) {
    Script script(Script::with(kOneInFlight));
    script.send(0);
    script.send(1);
    script.batch(1, {1, 0});
    script.write(1, 0);
    script.ack(1, 0);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, a_send_that_was_given_up_before_may_come_late_without_breaking_a_guarantee) {
    Script script(Script::with(kOneInFlight));
    script.send(0);
    script.batch(1, {0});
    script.give_up(1);
    script.whole(1, 0);
    script.write(1, 1);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated failed-send-written-late");
}

TEST(ProducerOrder, an_abandoned_send_may_be_overtaken_by_one_queued_before_but_sent_afterwards) {
    Script script(Script::with({.name = "producer-1", .retries = 0}));
    script.send(0);
    script.batch(1, {0});
    script.send(1);
    script.give_up(1);
    script.batch(2, {1});
    script.write(2, 0);
    script.write(1, 1);
    script.ack(2, 0);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated failed-send-written-late");
}

TEST(ProducerOrder, a_late_attempt_breaks_a_guarantee_if_the_first_copy_had_to_survive) {
    Script script(Script::with(kOneInFlight));
    script.send(0);
    script.batch(1, {0});
    script.ack(1, 0);
    script.whole(1, 0);
    script.write(1, 1);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, a_send_abandoned_only_after_the_later_one_went_out_breaks_a_guarantee) {
    Script script(Script::with({.name = "producer-1", .retries = 0}));
    script.send(0);
    script.batch(1, {0});
    script.send(1);
    script.batch(2, {1});
    script.write(2, 0);
    script.give_up(1);
    script.write(1, 1);
    script.ack(2, 0);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOrderProducer), "violated*");
}

TEST(ProducerOrder, the_next_of_the_overtaking_sends_is_reported) {
    Script script;
    for (int i = 0; i < 4; ++i) script.send(i);
    script.final_read(0, 3, {{0, 2}, {1, 3}, {2, 0}});
    EXPECT_EQ(script.verdict(Property::kOrderProducer).observed,
              "producer-1/2 at 0, producer-1/0 at 2");
}

TEST(ProducerOrder, each_send_that_was_overtaken_counts) {
    Script script;
    for (int i = 0; i < 4; ++i) script.send(i);
    script.final_read(0, 4, {{0, 3}, {1, 0}, {2, 1}, {3, 2}});
    EXPECT_EQ(script.verdict(Property::kOrderProducer).cases, 3);
}

/// The order of two sends that overtake each other after two others, at 0 and 1.
std::string order_after(bool is_compacted, bool is_truncated) {
    Script script(Script::idempotent());
    script.identity(7, 0);
    script.whole(0, 0);
    script.whole(1, 1);
    if (is_compacted) script.compact_follower(2);
    if (is_truncated) script.truncate(1, 2, 1);
    overtake(script, 2);
    Script::Reads reads{{0, 0}, {1, 1}, {2, 3}, {3, 2}};
    if (is_truncated) reads.erase(reads.begin() + 1);
    script.final_read(0, 4, reads);
    return script.status(Property::kOrderProducer);
}

TEST(ProducerOrder, a_log_forgets_a_producer_only_by_both_compaction_and_a_truncation) {
    EXPECT_EQ(order_after(true, true), "violated compacted-producer-truncated");
    EXPECT_EQ(order_after(true, false), "violated*");
    EXPECT_EQ(order_after(false, true), "violated*");
}

/// Send 0 goes out to broker 1. Send 1 goes out to that broker, and is written first.
std::string status_after_overtaking_at(std::int32_t broker, ProducerSetup producer) {
    producer.name = "producer-1";
    Script script(Script::with(std::move(producer)));
    script.send(0);
    script.batch(1, {0});
    script.receiver(broker).whole(1, 0);
    script.write(1, 1);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    return script.status(Property::kOrderProducer);
}

TEST(ProducerOrder, without_retries_only_a_batch_for_another_leader_may_overtake) {
    EXPECT_EQ(status_after_overtaking_at(2, {.name = "", .retries = 0}),
              "violated leadership-returns-in-flight");
    EXPECT_EQ(status_after_overtaking_at(1, {.name = "", .retries = 0}), "violated*");
    EXPECT_EQ(status_after_overtaking_at(2, {.name = "", .retries = 0, .max_in_flight = 1}),
              "violated*");
}

/// A batch with send 0 goes out, and is sent again after send 1. `is_split`: as a new batch.
std::string status_after_split(bool is_split, ProducerSetup producer) {
    Script script(Script::with(std::move(producer)));
    script.whole(5, 0);
    script.send(6);
    script.batch(1, {6});
    script.whole(7, 1);
    if (is_split) script.tell("producer-1", model::ProducerBatchSplit{"orders-0", 1, 1}, {});
    script.batch(2, {6});
    script.write(2, 2);
    script.ack(2, 2);
    script.final_read(0, 3, {{0, 5}, {1, 7}, {2, 6}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
    return script.status(Property::kOrderProducer);
}

TEST(ProducerOrder, only_without_idempotence_a_split_batch_may_come_after_later_ones) {
    const ProducerSetup plain{.name = "producer-1", .retries = 0};
    EXPECT_EQ(status_after_split(true, plain), "violated split-batch-overtaken");
    EXPECT_EQ(status_after_split(false, plain), "violated*");
    EXPECT_EQ(status_after_split(true, {.name = "producer-1", .enable_idempotence = true}),
              "violated*");
}

}  // namespace
}  // namespace assize::checkers
