// Idempotent producers, with leaders that check sequence numbers like Kafka's.

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <vector>

#include "model/client/producer.h"
#include "model/events/client.h"
#include "model/events/transaction_client.h"
#include "tests/model/client/fake_cluster.h"

namespace assize::model::client {
namespace {

using Texts = std::vector<std::string>;

struct IdempotentWorld {
    FakeCluster cluster{2};
    config::ProducerConfig config{.batch_size = 1, .linger = 0_ms};  // A batch for each record.

    IdempotentWorld() { cluster.add_topic("orders", 1); }

    /// Sends records 0, 1, 2... Returns the number of failures. The script of the cluster
    /// begins after record 0, since a leader accepts any sequence number from an unknown
    /// producer.
    int send(int count, sim::Duration time = 400_s) {
        cluster.produce_script.push_front({});
        int failed = 0;
        bool flushed = false;
        cluster.run_client([&](sim::Fiber& fiber) {
            Producer producer(fiber, cluster.bootstrap(), config);
            for (int i = 0; i < count; ++i) {
                const ProducerRecord record{.topic = "orders",
                                            .partition = 0,
                                            .value = wire::Bytes::copy_of(std::to_string(i))};
                const auto sent = producer.send(
                    fiber, record, [&](const SendResult& result) { failed += result ? 0 : 1; });
                EXPECT_TRUE(sent);
                if (i == 0) producer.flush(fiber);
            }
            flushed = producer.flush(fiber);
        });
        cluster.sim.run_for(time);
        EXPECT_TRUE(flushed);
        return failed;
    }
};

Texts numbers_below(int end) {
    Texts numbers;
    for (int i = 0; i < end; ++i) numbers.push_back(std::to_string(i));
    return numbers;
}

/// The producer epochs of a run.
class Epochs final : public sim::TraceSubscriber {
public:
    void on_event(const sim::Event& event) override {
        if (const auto* payload = event.as<ProducerIdObtained>())
            seen.push_back(payload->producer_epoch);
    }
    std::vector<std::int64_t> seen;
};

TEST(IdempotentProducer, writes_a_batch_once_whose_answer_was_lost) {
    IdempotentWorld world;
    world.cluster.produce_script = {{.close = true}, {.close = true}};
    EXPECT_EQ(world.send(3), 0);
    EXPECT_EQ(world.cluster.values("orders"), numbers_below(3));
}

TEST(IdempotentProducer, keeps_the_order_with_five_requests_in_flight) {
    IdempotentWorld world;
    world.cluster.produce_script = {
        {.delay = 10_ms},
        {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false, .delay = 10_ms}};
    EXPECT_EQ(world.send(20), 0);
    EXPECT_EQ(world.cluster.values("orders"), numbers_below(20));
}

TEST(IdempotentProducer, begins_a_new_epoch_after_a_batch_that_was_rejected_for_good) {
    IdempotentWorld world;
    Epochs epochs;
    world.cluster.sim.trace().subscribe(epochs);
    world.cluster.produce_script = {{.delay = 10_ms},
                                    {.error = wire::ErrorCode::kInvalidRecord, .append = false}};
    EXPECT_EQ(world.send(8), 1);
    world.cluster.sim.trace().unsubscribe(epochs);
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"0", "1", "3", "4", "5", "6", "7"}));
    EXPECT_EQ(epochs.seen, (std::vector<std::int64_t>{0, 1}));
}

TEST(IdempotentProducer, sends_nothing_new_while_an_expired_batch_may_be_written) {
    IdempotentWorld world;
    world.config.request_timeout = 5_s;
    world.config.delivery_timeout = 7_s;
    world.config.max_in_flight_requests_per_connection = 1;
    // Record 1 is written, and never answered.
    world.cluster.produce_script = {{.delay = 30_s}, {.append = false, .delay = 30_s}};
    EXPECT_EQ(world.send(2), 1);
    EXPECT_EQ(world.cluster.values("orders"), (Texts{"0", "1"}));
}

TEST(IdempotentProducer, splits_a_batch_without_a_gap) {
    IdempotentWorld world;
    world.config.batch_size = 16'384;
    world.config.linger = 5_ms;
    world.cluster.produce_script = {{.error = wire::ErrorCode::kMessageTooLarge, .append = false}};
    EXPECT_EQ(world.send(9), 0);
    EXPECT_EQ(world.cluster.values("orders"), numbers_below(9));
}

TEST(IdempotentProducer, adds_no_record_to_the_parts_of_a_split_batch) {
    IdempotentWorld world;
    world.config = {.batch_size = 16'384, .linger = 5_ms};
    world.cluster.produce_script = {{.error = wire::ErrorCode::kMessageTooLarge, .append = false},
                                    {.delay = 2_s}};
    Texts sent;
    world.cluster.run_client([&](sim::Fiber& fiber) {
        Producer producer(fiber, world.cluster.bootstrap(), world.config);
        const auto send = [&] {
            const std::string& value = sent.emplace_back(100, static_cast<char>('a' + sent.size()));
            EXPECT_TRUE(producer.send(
                fiber, {.topic = "orders", .partition = 0, .value = wire::Bytes::copy_of(value)}));
        };
        for (int i = 0; i < 9; ++i) send();
        fiber.sleep(1_s);
        send();  // The last part has room, and waits for the answer to the first.
        producer.flush(fiber);
        send();
        producer.flush(fiber);
    });
    world.cluster.sim.run_for(400_s);
    EXPECT_EQ(world.cluster.values("orders"), sent);
}

/// The fate of one request: rejected for now, or written with a late or lost response.
FakeCluster::Produce fate_of(std::uint32_t number) {
    const sim::Duration delay = 1_ms * static_cast<std::int64_t>(number / 4 % 8);
    switch (number % 4) {
        case 0:
            return {.error = wire::ErrorCode::kNotEnoughReplicas, .append = false, .delay = delay};
        case 1: return {.close = true, .delay = delay};
        case 2: return {.append = false, .close = true, .delay = delay};
        default: return {.delay = delay};
    }
}

RC_GTEST_PROP(IdempotentProducer, writes_each_record_once_and_in_order,
              (const std::vector<std::uint32_t>& fates)) {
    IdempotentWorld world;
    for (const std::uint32_t fate : fates) world.cluster.produce_script.push_back(fate_of(fate));
    RC_ASSERT(world.send(20) == 0);
    RC_ASSERT(world.cluster.values("orders") == numbers_below(20));
}

}  // namespace
}  // namespace assize::model::client
