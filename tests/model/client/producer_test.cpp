#include "model/client/producer.h"

#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <vector>

#include "model/events/client.h"
#include "model/wire/murmur2.h"
#include "tests/model/client/fake_cluster.h"

namespace assize::model::client {
namespace {

using Texts = std::vector<std::string>;

ProducerRecord record(const std::string& value) {
    return {.topic = "orders", .partition = 0, .value = wire::Bytes::copy_of(value)};
}

/// Returns "offset 3", or Kafka's name of the error and whether the record may be written.
std::string text_of(const SendResult& result) {
    if (!result) {
        return std::string(to_string(result.error().code)) + " " +
               std::string(to_string(result.error().fate));
    }
    return result->offset ? "offset " + std::to_string(result->offset->value()) : "no offset";
}

struct ProducerWorld {
    FakeCluster cluster;
    config::ProducerConfig config{.enable_idempotence = false, .linger = 0_ms};

    explicit ProducerWorld(std::int32_t brokers = 2, std::uint64_t seed = 1)
        : cluster(brokers, seed) {
        cluster.add_topic("orders", 2);
    }

    void move_leader(std::int32_t to) {
        cluster.partition("orders").leader = to;
        cluster.partition("orders").leader_epoch += 1;
    }

    void run(sim::Duration time, std::function<void(sim::Fiber&, Producer&)> body) {
        cluster.run_client([this, body = std::move(body)](sim::Fiber& fiber) {
            Producer producer(fiber, cluster.bootstrap(), config);
            body(fiber, producer);
        });
        cluster.sim.run_for(time);
    }
    /// Returns the result of one record.
    std::string send_one(sim::Duration time = 300_s) {
        std::string outcome = "nothing";
        run(time, [&](sim::Fiber& fiber, Producer& producer) {
            outcome = text_of(producer.send_and_wait(fiber, record("a")));
        });
        return outcome;
    }
};

/// The numbers of the records in each sent batch: "0..2 4..4".
class NumbersSent final : public sim::TraceSubscriber {
public:
    void on_event(const sim::Event& event) override {
        if (!event.as<ProducerBatchSent>()) return;
        std::string numbers;
        for (const sim::Subject& subject : event.about.subjects) {
            if (!numbers.empty()) numbers += " ";
            numbers += std::to_string(subject.begin) + ".." + std::to_string(subject.end - 1);
        }
        batches.push_back(numbers);
    }
    Texts batches;
};

TEST(Producer, a_record_is_written_and_its_offset_told) {
    ProducerWorld world;
    EXPECT_EQ(world.send_one(), "offset 0");
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a"}));
}

TEST(Producer, connects_without_a_reconnect_backoff) {
    ProducerWorld world;
    world.config.reconnect_backoff = 0_ms;
    world.config.reconnect_backoff_max = 0_ms;
    EXPECT_EQ(world.send_one(), "offset 0");
}

TEST(Producer, records_of_one_partition_keep_their_order_and_travel_together) {
    ProducerWorld world;
    world.config.linger = 5_ms;
    Texts outcomes;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        for (const char* value : {"a", "b", "c"}) {
            const auto sent = producer.send(fiber, record(value), [&](const SendResult& result) {
                outcomes.push_back(text_of(result));
            });
            ASSERT_TRUE(sent);
        }
        EXPECT_TRUE(producer.flush(fiber));
    });
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a", "b", "c"}));
    EXPECT_EQ(outcomes, (Texts{"offset 0", "offset 1", "offset 2"}));
    EXPECT_EQ(world.cluster.produce_requests, 1u);
}

TEST(Producer, a_full_batch_does_not_linger) {
    ProducerWorld world;
    world.config.linger = 60_s;
    world.config.delivery_timeout = 200_s;
    world.config.batch_size = 200;
    sim::Duration first_done = 0_s;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        const auto sent = producer.send(fiber, record(std::string(100, 'a')));
        ASSERT_TRUE(producer.send(fiber, record(std::string(100, 'b'))));
        sent->get(fiber);
        first_done = fiber.now().since_origin();
        fiber.sleep(9_s);
    });
    EXPECT_GT(first_done, 0_s);
    EXPECT_LT(first_done, 1_s);
    EXPECT_EQ(world.cluster.produce_requests, 1u);  // The second still lingers.
}

TEST(Producer, at_most_so_many_requests_are_in_flight) {
    ProducerWorld world;
    world.config.batch_size = 1;  // A batch for each record.
    world.config.max_in_flight_requests_per_connection = 1;
    for (int i = 0; i < 6; ++i) world.cluster.produce_script.push_back({.delay = 10_ms});
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        for (int i = 0; i < 6; ++i) {
            ASSERT_TRUE(producer.send(fiber, record(std::to_string(i))));
        }
        EXPECT_TRUE(producer.flush(fiber));
        EXPECT_GE(fiber.now().since_origin(), 60_ms);
    });
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"0", "1", "2", "3", "4", "5"}));
}

TEST(Producer, a_retriable_error_is_retried_until_it_goes_well) {
    ProducerWorld world;
    world.cluster.produce_script = {
        {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false},
        {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false}};
    EXPECT_EQ(world.send_one(), "offset 0");
    EXPECT_EQ(world.cluster.produce_requests, 3u);
}

TEST(Producer, a_response_that_is_lost_leads_to_a_duplicate_without_idempotence) {
    ProducerWorld world;
    world.cluster.produce_script = {{.close = true}};
    EXPECT_EQ(world.send_one(), "offset 1");
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a", "a"}));
}

TEST(Producer, a_non_retriable_error_fails_at_once) {
    ProducerWorld world;
    world.cluster.produce_script = {{.error = wire::ErrorCode::kInvalidRecord, .append = false}};
    EXPECT_EQ(world.send_one(), "INVALID_RECORD not_written");
    EXPECT_EQ(world.cluster.produce_requests, 1u);
}

TEST(Producer, what_failed_after_a_lost_answer_may_be_written) {
    ProducerWorld world;
    world.cluster.produce_script = {{.close = true},
                                    {.error = wire::ErrorCode::kInvalidRecord, .append = false}};
    EXPECT_EQ(world.send_one(), "INVALID_RECORD maybe_written");
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a"}));
}

TEST(Producer, retries_end_at_their_number) {
    ProducerWorld world;
    world.config.retries = 2;
    for (int i = 0; i < 9; ++i) {
        world.cluster.produce_script.push_back(
            {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false});
    }
    EXPECT_EQ(world.send_one(), "NOT_ENOUGH_REPLICAS not_written");
    EXPECT_EQ(world.cluster.produce_requests, 3u);
}

TEST(Producer, a_batch_that_never_left_expires_as_not_written) {
    ProducerWorld world;
    world.cluster.partition("orders").leader = -1;
    EXPECT_EQ(world.send_one(), "REQUEST_TIMED_OUT not_written");
}

TEST(Producer, a_batch_that_is_in_flight_expires_as_maybe_written) {
    ProducerWorld world;
    world.config.delivery_timeout = 40_s;
    for (int i = 0; i < 9; ++i) world.cluster.produce_script.push_back({.delay = 500_s});
    EXPECT_EQ(world.send_one(), "REQUEST_TIMED_OUT maybe_written");
}

TEST(Producer, another_leader_is_found) {
    ProducerWorld world;
    std::string before;
    std::string after;
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        before = text_of(producer.send_and_wait(fiber, record("a")));
        world.move_leader(2);
        after = text_of(producer.send_and_wait(fiber, record("b")));
    });
    EXPECT_EQ(before, "offset 0");
    EXPECT_EQ(after, "offset 1");
}

TEST(Producer, asks_for_a_leader_that_it_forgot_while_the_batch_was_in_flight) {
    ProducerWorld world;
    world.cluster.partition("orders", 1).leader = 2;
    std::string after;
    world.run(200_s, [&](sim::Fiber& fiber, Producer& producer) {
        // This leaves an idle connection to broker 2 for the Metadata request.
        ProducerRecord other = record("a");
        other.partition = 1;
        producer.send_and_wait(fiber, other);
        world.cluster.produce_script = {
            {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false, .delay = 1_s}};
        const auto sent = producer.send(fiber, record("b"));
        ASSERT_TRUE(sent);
        fiber.sleep(100_ms);
        world.cluster.topic_error = wire::ErrorCode::kInvalidTopicException;
        other.topic = "returns";
        EXPECT_FALSE(producer.send(fiber, other));
        world.cluster.topic_error.reset();
        after = text_of(sent->get(fiber));
    });
    EXPECT_EQ(after, "offset 0");
}

TEST(Producer, a_rejected_batch_goes_to_the_leader_that_the_rejection_names_at_once) {
    ProducerWorld world;
    sim::Duration took = 0_s;
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        producer.send_and_wait(fiber, record("a"));
        world.move_leader(2);
        const sim::MonotonicInstant sent_at = fiber.now();
        EXPECT_EQ(text_of(producer.send_and_wait(fiber, record("b"))), "offset 1");
        took = fiber.now() - sent_at;
    });
    // To the old leader and back, a connection to the new one, and there and back.
    EXPECT_LT(took, 10_ms);
}

TEST(Producer, a_leader_that_does_not_answer_costs_one_request_timeout) {
    for (std::uint64_t seed = 1; seed <= 8; ++seed) {
        ProducerWorld world(3, seed);
        sim::Duration took = 0_s;
        world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
            producer.send_and_wait(fiber, record("a"));
            world.cluster.broker(1).pause();
            world.move_leader(2);
            const sim::MonotonicInstant sent_at = fiber.now();
            EXPECT_EQ(text_of(producer.send_and_wait(fiber, record("b"))), "offset 1");
            took = fiber.now() - sent_at;
        });
        EXPECT_GE(took, 30_s);
        EXPECT_LT(took, 31_s) << "seed " << seed;
    }
}

TEST(Producer, a_topic_that_was_deleted_and_created_again_is_found) {
    ProducerWorld world;
    std::string after;
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        world.move_leader(2);
        world.move_leader(1);
        producer.send_and_wait(fiber, record("a"));
        world.cluster.add_topic("orders", 1);
        world.cluster.partition("orders").leader = 2;  // In epoch 0 again.
        const sim::MonotonicInstant sent_at = fiber.now();
        after = text_of(producer.send_and_wait(fiber, record("b")));
        EXPECT_LT(fiber.now() - sent_at, 1_s);
    });
    EXPECT_EQ(after, "offset 0");
}

TEST(Producer, metadata_is_asked_for_less_often_while_it_does_not_change) {
    ProducerWorld world;
    world.cluster.partition("orders").leader = -1;
    world.send_one(20_s);
    const auto& at = world.cluster.metadata_requested_at;
    ASSERT_GT(at.size(), 10u);
    EXPECT_LT(at.size(), 30u);
    EXPECT_LT(at[2] - at[1], 250_ms);
    EXPECT_GT(at.back() - at[at.size() - 2], 750_ms);
}

TEST(Producer, without_any_broker_the_producer_begins_again_and_knows_no_topic) {
    const auto outcome_of_second_send = [](config::MetadataRecoveryStrategy strategy) {
        ProducerWorld world(1);
        world.config.metadata_recovery_strategy = strategy;
        std::string outcome;
        world.run(200_s, [&](sim::Fiber& fiber, Producer& producer) {
            producer.send_and_wait(fiber, record("a"));
            world.cluster.broker(1).crash();
            const auto first = producer.send(fiber, record("b"));
            EXPECT_TRUE(first);
            fiber.sleep(1_s);
            const sim::MonotonicInstant sent_at = fiber.now();
            const auto second = producer.send(fiber, record("c"));
            outcome = second ? "taken" : to_string(second.error().code);
            outcome += " after " + std::to_string((fiber.now() - sent_at) / 1_s) + " s";
        });
        return outcome;
    };
    using Strategy = config::MetadataRecoveryStrategy;
    EXPECT_EQ(outcome_of_second_send(Strategy::kRebootstrap), "REQUEST_TIMED_OUT after 60 s");
    EXPECT_EQ(outcome_of_second_send(Strategy::kNone), "taken after 0 s");
}

TEST(Producer, a_leader_that_died_is_tried_again_until_it_is_back) {
    ProducerWorld world;
    std::string after;
    world.cluster.sim.at(sim::Instant::at(500_ms), [&] { world.cluster.broker(1).crash(); });
    world.cluster.sim.at(sim::Instant::at(5_s), [&] { world.cluster.broker(1).start(); });
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        producer.send_and_wait(fiber, record("a"));
        fiber.sleep(1_s);
        after = text_of(producer.send_and_wait(fiber, record("b")));
    });
    EXPECT_EQ(after, "offset 1");
}

TEST(Producer, a_batch_too_large_for_the_broker_is_split_and_every_record_is_completed) {
    ProducerWorld world;
    world.config.linger = 5_ms;
    world.cluster.produce_script = {{.error = wire::ErrorCode::kMessageTooLarge, .append = false}};
    Texts outcomes;
    Texts handles;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        std::vector<SentRecord> sent;
        for (const char* value : {"a", "b", "c", "d"}) {
            sent.push_back(*producer.send(fiber, record(value), [&](const SendResult& result) {
                outcomes.push_back(text_of(result));
            }));
        }
        for (const SentRecord& one : sent) handles.push_back(text_of(one.get(fiber)));
    });
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a", "b", "c", "d"}));
    EXPECT_EQ(outcomes, (Texts{"offset 0", "offset 1", "offset 2", "offset 3"}));
    EXPECT_EQ(handles, outcomes);
    EXPECT_GT(world.cluster.produce_requests, 2u);
}

TEST(Producer, the_parts_of_a_split_batch_expire_at_its_time_even_behind_a_later_batch) {
    ProducerWorld world;
    world.config.linger = 5_ms;
    world.config.request_timeout = 4_s;
    world.config.delivery_timeout = 5_s;
    world.cluster.produce_script = {
        {.error = wire::ErrorCode::kMessageTooLarge, .append = false, .delay = 3_s},
        {.append = false, .delay = 60_s}};
    world.run(30_s, [&](sim::Fiber& fiber, Producer& producer) {
        const auto began = fiber.now();
        const SentRecord first = *producer.send(fiber, record("a"));
        ASSERT_TRUE(producer.send(fiber, record("b")));
        fiber.sleep(2_s);
        ASSERT_TRUE(producer.send(fiber, record("c")));
        EXPECT_FALSE(first.get(fiber));
        EXPECT_LT(fiber.now() - began, 5100_ms);
    });
}

TEST(Producer, events_say_by_their_users_numbers_which_records_a_batch_holds_split_or_not) {
    ProducerWorld world;
    NumbersSent sent;
    world.cluster.sim.trace().subscribe(sent);
    world.config.linger = 5_ms;
    world.cluster.produce_script = {{.error = wire::ErrorCode::kMessageTooLarge, .append = false}};
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        const std::vector<std::optional<std::int64_t>> numbers = {3, 4, std::nullopt, 5, 9};
        for (const auto& number : numbers) {
            ProducerRecord numbered = record("some value");
            numbered.number = number;
            ASSERT_TRUE(producer.send(fiber, numbered));
        }
        EXPECT_TRUE(producer.flush(fiber));
    });
    world.cluster.sim.trace().unsubscribe(sent);
    ASSERT_FALSE(sent.batches.empty());
    EXPECT_EQ(sent.batches.front(), "3..4 5..5 9..9");
    std::string parts;
    for (std::size_t i = 1; i < sent.batches.size(); ++i) parts += "[" + sent.batches[i] + "]";
    EXPECT_EQ(parts, "[3..3][4..4][][5..5][9..9]");
}

TEST(Producer, a_record_beyond_max_request_size_is_rejected) {
    ProducerWorld world;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        const auto sent = producer.send(fiber, record(std::string(2'000'000, 'a')));
        ASSERT_FALSE(sent);
        EXPECT_EQ(sent.error(), (SendError{wire::ErrorCode::kMessageTooLarge, Fate::kNotWritten}));
    });
}

TEST(Producer, without_memory_the_producer_waits_at_most_max_block) {
    ProducerWorld world;
    world.config.buffer_memory = 20'000;  // Room for one batch.
    world.config.max_block = 2_s;
    for (int i = 0; i < 9; ++i) world.cluster.produce_script.push_back({.delay = 10_s});
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        ASSERT_TRUE(producer.send(fiber, record("a")));
        fiber.sleep(100_ms);
        const sim::MonotonicInstant before = fiber.now();
        const auto rejected = producer.send(fiber, record("b"));
        ASSERT_FALSE(rejected);
        EXPECT_EQ(rejected.error().code, wire::ErrorCode::kRequestTimedOut);
        EXPECT_EQ(fiber.now() - before, 2_s);
    });
}

TEST(Producer, a_topic_that_is_not_there_times_out_after_max_block) {
    ProducerWorld world;
    world.config.max_block = 3_s;
    world.run(100_s, [&](sim::Fiber& fiber, Producer& producer) {
        const auto sent =
            producer.send(fiber, {.topic = "nowhere", .value = wire::Bytes::copy_of("a")});
        ASSERT_FALSE(sent);
        EXPECT_EQ(sent.error(), (SendError{wire::ErrorCode::kRequestTimedOut, Fate::kNotWritten}));
        EXPECT_EQ(fiber.now().since_origin(), 3_s);
    });
}

TEST(Producer, acks_0_is_done_when_it_is_sent) {
    ProducerWorld world;
    world.config.acks = config::Acks::kNone;
    EXPECT_EQ(world.send_one(), "no offset");
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"a"}));
}

TEST(Producer, a_key_always_goes_to_the_same_partition) {
    ProducerWorld world;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        for (int i = 0; i < 5; ++i) {
            const auto result = producer.send_and_wait(
                fiber, {.topic = "orders", .key = wire::Bytes::copy_of("k"), .value = {}});
            ASSERT_TRUE(result);
            EXPECT_EQ(result->partition.partition,
                      wire::partition_of_key(wire::Bytes::copy_of("k").span(), 2));
        }
    });
}

TEST(Producer, records_without_a_key_avoid_a_stuck_broker_if_told_to) {
    const auto written_to_stuck_broker = [](sim::Duration patience) {
        ProducerWorld world;
        world.config.batch_size = 100;
        // With 1 a partition is muted while its batch is in flight, and Kafka does not notice that
        // the broker is stuck.
        world.config.max_in_flight_requests_per_connection = 2;
        world.config.partitioner_availability_timeout = patience;
        std::size_t sent = 0;
        world.run(25_s, [&](sim::Fiber& fiber, Producer& producer) {
            const auto send = [&] {
                return *producer.send(
                    fiber, {.topic = "orders", .value = wire::Bytes::copy_of("0123456789")},
                    [&](const SendResult& result) { sent += result ? 1u : 0u; });
            };
            for (int i = 0; i < 50; ++i) send().get(fiber);
            world.cluster.broker(1).pause();
            for (int i = 0; i < 2000; ++i) {
                send();
                fiber.sleep(10_ms);
            }
        });
        return 2050 - sent;
    };
    // Even without that it gets fewer, since its queue is longer.
    EXPECT_LT(2 * written_to_stuck_broker(500_ms), written_to_stuck_broker(0_s));
}

TEST(Producer, records_without_a_key_are_spread_over_all_partitions) {
    ProducerWorld world;
    world.config.batch_size = 100;
    world.run(10_s, [&](sim::Fiber& fiber, Producer& producer) {
        for (int i = 0; i < 50; ++i) {
            ASSERT_TRUE(producer.send_and_wait(
                fiber, {.topic = "orders", .value = wire::Bytes::copy_of("0123456789")}));
        }
    });
    EXPECT_GT(world.cluster.values("orders", 0).size(), 5u);
    EXPECT_GT(world.cluster.values("orders", 1).size(), 5u);
}

}  // namespace
}  // namespace assize::model::client
