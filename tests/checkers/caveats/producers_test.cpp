// Causes of duplicates and reorderings: for each a history that has it, and one that just misses
// it. The tests of delivery.at-most-once and order.producer have more.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

/// Send 0 goes out to broker 1 and is complete. It is written after send 1, which goes to `broker`.
std::string order_after_complete_send(std::int8_t acks, std::int32_t broker) {
    Script script(Script::with({.name = "producer-1", .acks = acks, .max_in_flight = 1}));
    script.send(0, {.acks = acks});
    script.batch(1, {0});
    script.ack(1, acks == 0 ? std::nullopt : std::optional<std::int64_t>(0));
    script.receiver(broker).whole(1, 0, {.acks = acks});
    script.write(1, 1);
    script.final_read(0, 2, {{0, 1}, {1, 0}});
    return script.status(Property::kOrderProducer);
}

TEST(ProducerCaveats, with_acks_0_only_a_batch_on_another_connection_may_overtake) {
    EXPECT_EQ(order_after_complete_send(0, 2), "violated acks-zero-reconnects");
    EXPECT_EQ(order_after_complete_send(0, 1), "violated*");
}

TEST(ProducerCaveats, a_late_attempt_is_the_only_copy_only_if_the_acknowledged_one_may_be_lost) {
    EXPECT_EQ(order_after_complete_send(1, 2), "violated late-attempt-after-lost-write");
    EXPECT_EQ(order_after_complete_send(-1, 2), "violated*");
}

/// The send goes out in a batch of its own, whose number is one higher.
void send_numbered(Script& script, std::int64_t send, std::int64_t sequence) {
    const auto batch = static_cast<std::uint64_t>(send + 1);
    script.send(send);
    script.set_sequence(batch, sequence);
    script.batch(batch, {send});
}

/// A send fails in that epoch and partition. Another one is written in the epochs 1 and 2.
std::string duplicates_after_failure_in(std::int64_t epoch, const char* partition) {
    Script script(Script::idempotent());
    send_numbered(script.partition(partition).identity(7, epoch), 1, 0);
    script.give_up(2);
    send_numbered(script.partition("orders-0").identity(7, 1), 0, 0);
    script.write(1, 0);
    script.identity(7, 2).again(1);
    script.write(1, 1);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(ProducerCaveats, a_failed_send_explains_only_the_next_epoch_of_its_partition) {
    EXPECT_EQ(duplicates_after_failure_in(1, "orders-0"), "violated* epoch-bump-after-failed-send");
    EXPECT_EQ(duplicates_after_failure_in(0, "orders-0"), "violated*");
    EXPECT_EQ(duplicates_after_failure_in(1, "orders-1"), "violated*");
}

/// A fault injects `error`. Afterwards send 0 is written in the epochs 1 and 2.
std::string duplicates_after_injection(std::string_view error, bool is_sent_before = true) {
    Script script(Script::idempotent());
    script.identity(7, 1);
    if (is_sent_before) send_numbered(script, 0, 0);
    const sim::HostId peer(1);
    const auto side = model::MessageSide::kResponse;
    model::ResponseInvented event{"Produce", error, false, peer, 7};
    event.partition = "orders-0";
    script.tell("broker-1", event, {});
    script.tell("broker-1", model::MessageSent{"Produce", side, peer, 7, 50, error}, {},
                sim::MessageId(1));
    script.tell("producer-1", model::MessageReceived{"Produce", side, sim::HostId(0), 7, 50}, {},
                sim::MessageId(1));
    if (!is_sent_before) send_numbered(script, 0, 0);
    script.write(1, 0);
    script.identity(7, 2).again(1);
    script.write(1, 1);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(ProducerCaveats, an_injected_error_explains_the_new_epoch_of_batches_that_were_in_flight) {
    EXPECT_THAT(duplicates_after_injection("UNKNOWN_PRODUCER_ID"),
                testing::EndsWith(" invented-answer"));
    EXPECT_EQ(duplicates_after_injection("UNKNOWN_PRODUCER_ID", false), "violated*");
    EXPECT_EQ(duplicates_after_injection("NOT_ENOUGH_REPLICAS_AFTER_APPEND"), "violated*");
}

/// Broker 1 writes send 0 and does not answer. Broker 2 is elected, writes that many later batches,
/// and refuses the retry of send 0.
std::string duplicates_after_later_batches(std::int64_t count) {
    Script script(Script::idempotent());
    script.create_partition(0);
    script.apply_metadata();
    script.identity(7, 0).lead(1, 0, 0);
    send_numbered(script, 0, 0);
    script.write(1, 0);
    script.copy(2, 1, 0);
    script.receiver(2).lead(2, 1, 1);
    Script::Reads reads{{0, 0}};
    for (std::int64_t n = 1; n <= count; ++n) {
        send_numbered(script, n, n);
        script.append(2, static_cast<std::uint64_t>(n + 1), n, 1);
        reads.push_back({n, n});
    }
    script.again(1);
    script.identity(7, 1).again(1, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    script.append(2, 1, count + 1, 1);
    script.high_watermark(2, count + 2);
    reads.push_back({count + 1, 0});
    script.final_read(0, count + 2, reads);
    return script.status(Property::kAtMostOnce);
}

TEST(ProducerCaveats, a_log_recognises_a_retry_until_it_has_five_later_batches) {
    EXPECT_EQ(duplicates_after_later_batches(5), "violated* more-than-five-batches");
    EXPECT_EQ(duplicates_after_later_batches(4), "violated*");
}

/// Broker 1 writes send 0. Broker 2 is elected with or without it, and acknowledges that many later
/// batches. It then refuses the retry of send 0, which expires. Returns the caveats for the expiry.
std::string caveats_of_expiry(bool is_copied, std::int64_t count) {
    Script script(Script::idempotent());
    script.identity(7, 0).lead(1, 0, 0);
    send_numbered(script, 0, 0);
    script.append(1, 1, 0);
    if (is_copied) script.copy(2, 1, 0);
    const std::int64_t first = is_copied ? 1 : 0;
    script.receiver(2).lead(2, 1, first);
    for (std::int64_t n = 1; n <= count; ++n) {
        send_numbered(script, n, n);
        script.append(2, static_cast<std::uint64_t>(n + 1), first + n - 1, 1);
        script.ack(static_cast<std::uint64_t>(n + 1), first + n - 1);
    }
    script.again(1);
    script.again(1, "OUT_OF_ORDER_SEQUENCE_NUMBER");
    const sim::EventId expired = script.give_up(1);
    const sim::EventId later = script.send(count + 1);
    script.finish();
    const Scope scope{.partition = "orders-0", .client = "producer-1"};
    EXPECT_EQ(script.caveats(Anomaly::kLateSend, scope, later), "");
    return script.caveats(Anomaly::kLateSend, scope, expired);
}

TEST(ProducerCaveats, a_batch_expires_only_if_the_log_cannot_recognise_its_retry) {
    EXPECT_EQ(caveats_of_expiry(true, 5), "more-than-five-batches");
    EXPECT_EQ(caveats_of_expiry(true, 4), "");
    EXPECT_EQ(caveats_of_expiry(false, 1), "first-batch-overtaken");
}

/// Broker 1 writes send 0, but is replaced. Broker 2 writes the retry at the same offset in a new
/// producer epoch, and acknowledges it. Nobody reads the partition.
std::string status_of_unread_retry(bool is_truncated) {
    Script script(Script::idempotent());
    script.identity(7, 0).lead(1, 0, 0);
    send_numbered(script, 0, 0);
    script.append(1, 1, 0);
    script.receiver(2).lead(2, 1, 0);
    script.truncate(1, 1, 0);
    script.identity(7, 1).again(1);
    script.append(2, 1, 0, 1);
    script.high_watermark(2, 1);
    script.ack(1, 0);
    if (is_truncated) script.truncate(2, 1, 0);
    return script.status(Property::kAckedSurvives);
}

TEST(ProducerRetries, a_copy_in_a_new_producer_epoch_is_the_same_batch) {
    EXPECT_EQ(status_of_unread_retry(false), "undecided*");
    EXPECT_EQ(status_of_unread_retry(true), "violated*");
}

/// The producer with id 7 writes a batch twice. The log forgets a producer after that many copies.
std::string duplicates_after_expiry(std::int64_t producer_id, std::int64_t copies) {
    Script script(Script::idempotent());
    send_numbered(script.identity(7, 0), 0, 0);
    for (const std::int64_t offset : {0, 1, 2}) {
        if (offset == copies)
            script.tell_log(1, model::ProducersExpired{1, "orders-id", {producer_id}});
        if (offset < 2) script.write(1, offset);
    }
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    return script.status(Property::kAtMostOnce);
}

TEST(ProducerCaveats, only_an_expiry_of_its_producer_between_the_copies_explains_a_duplicate) {
    EXPECT_EQ(duplicates_after_expiry(7, 1), "violated producer-id-expired");
    EXPECT_EQ(duplicates_after_expiry(8, 1), "violated*");
    EXPECT_EQ(duplicates_after_expiry(7, 0), "violated*");
    EXPECT_EQ(duplicates_after_expiry(7, 2), "violated*");
}

}  // namespace
}  // namespace assize::checkers
