#include "model/client/consumer/offset_commits.h"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "model/client/consumer.h"
#include "model/planted_bug_list.h"
#include "sim/trace.h"
#include "tests/model/client/fake_coordinator.h"

namespace assize::model::client {
namespace {

using wire::ErrorCode;

const TopicPartition kPartition{"orders", 0};

/// The outcome of each commit, from the trace: "1 5 ok".
class Outcomes final : public sim::TraceSubscriber {
public:
    void on_event(const sim::Event& event) override {
        const auto* ended = event.as<OffsetCommitEnded>();
        if (!ended) return;
        texts.push_back(std::to_string(ended->commit) + " " + std::to_string(ended->offset) + " " +
                        std::string(to_string(ended->outcome)));
    }
    std::vector<std::string> texts;
};

/// A consumer with a manually assigned partition, in a group without members.
struct CommitWorld {
    Outcomes outcomes;
    FakeCluster cluster{2};
    FakeCoordinator coordinator{cluster};
    config::ConsumerConfig config{.group_id = "readers",
                                  .auto_offset_reset = config::AutoOffsetReset::kEarliest,
                                  .enable_auto_commit = false};
    std::optional<PlantedBug> bug;

    CommitWorld() {
        cluster.sim.trace().subscribe(outcomes);
        cluster.add_topic("orders", 1);
    }

    void run(std::function<void(sim::Fiber&, Consumer&)> body) {
        bool done = false;
        cluster.run_client([&, this](sim::Fiber& fiber) {
            Consumer consumer(fiber, cluster.bootstrap(), config, bug);
            consumer.assign({kPartition});
            body(fiber, consumer);
            done = true;
        });
        cluster.sim.run_for(200_s);
        EXPECT_TRUE(done);
    }
};

Offsets at(std::int64_t offset) {
    return {{kPartition, {.offset = Offset(offset)}}};
}

TEST(OffsetCommits, a_synchronous_commit_is_repeated_until_the_coordinator_can_do_it) {
    CommitWorld world;
    world.coordinator.commit_script = {{.error = ErrorCode::kCoordinatorLoadInProgress},
                                       {.error = ErrorCode::kNotCoordinator}};
    world.run([](sim::Fiber& fiber, Consumer& consumer) {
        EXPECT_TRUE(consumer.commit_sync(fiber, at(5)));
    });
    EXPECT_EQ(world.coordinator.committed, (std::vector<std::int64_t>{5, 5, 5}));
    EXPECT_EQ(world.coordinator.lookups, 2u);
    EXPECT_EQ(world.outcomes.texts, std::vector<std::string>{"1 5 ok"});
}

TEST(OffsetCommits, errors_that_do_not_pass_are_for_the_application) {
    CommitWorld world;
    world.coordinator.commit_script = {{.error = ErrorCode::kOffsetMetadataTooLarge}};
    world.run([](sim::Fiber& fiber, Consumer& consumer) {
        const auto committed = consumer.commit_sync(fiber, at(5));
        ASSERT_FALSE(committed);
        EXPECT_EQ(committed.error().code, ErrorCode::kOffsetMetadataTooLarge);
    });
    EXPECT_EQ(world.outcomes.texts, std::vector<std::string>{"1 5 fail"});
}

TEST(OffsetCommits, an_asynchronous_commit_is_tried_once) {
    CommitWorld world;
    world.coordinator.commit_script = {{.error = ErrorCode::kCoordinatorLoadInProgress}};
    std::vector<ErrorCode> errors;
    world.run([&](sim::Fiber& fiber, Consumer& consumer) {
        consumer.commit_async(fiber, at(5), [&](const Consumer::CommitResult& result) {
            errors.push_back(result ? ErrorCode::kNone : result.error().code);
        });
        fiber.sleep(1_s);
        EXPECT_TRUE(errors.empty());  // The callback waits for a call of the application.
        consumer.poll(fiber, 0_s);
    });
    EXPECT_EQ(errors, std::vector<ErrorCode>{ErrorCode::kCoordinatorLoadInProgress});
    EXPECT_EQ(world.coordinator.committed.size(), 1u);
}

TEST(OffsetCommits, callbacks_come_in_order_and_before_a_later_synchronous_commit_returns) {
    CommitWorld world;
    world.coordinator.commit_script = {{.delay = 1_s}, {.delay = 2_s}};
    std::vector<int> done;
    world.run([&](sim::Fiber& fiber, Consumer& consumer) {
        consumer.commit_async(fiber, at(1), [&](const auto&) { done.push_back(1); });
        consumer.commit_async(fiber, at(2), [&](const auto&) { done.push_back(2); });
        EXPECT_TRUE(consumer.commit_sync(fiber, at(3)));
        EXPECT_EQ(done, (std::vector<int>{1, 2}));
    });
    EXPECT_EQ(world.coordinator.committed, (std::vector<std::int64_t>{1, 2, 3}));
}

TEST(OffsetCommits, a_commit_without_a_response_has_an_unknown_outcome) {
    CommitWorld world;
    world.coordinator.commit_script = {{.close = true}};
    world.run([](sim::Fiber& fiber, Consumer& consumer) {
        consumer.commit_async(fiber, at(5));
        fiber.sleep(1_s);
    });
    EXPECT_EQ(world.outcomes.texts, std::vector<std::string>{"1 5 unknown"});
    EXPECT_EQ(world.coordinator.offsets.at(kPartition), 5);
}

/// Polls one record of five, processes it for longer than the interval, and polls again.
std::vector<std::int64_t> committed_automatically(std::optional<PlantedBug> bug) {
    CommitWorld world;
    world.config.enable_auto_commit = true;
    world.config.max_poll_records = 1;
    world.bug = bug;
    for (int i = 0; i < 5; ++i) world.cluster.append("orders", 0, "a");
    world.run([](sim::Fiber& fiber, Consumer& consumer) {
        EXPECT_TRUE(consumer.poll(fiber, 1_s));
        fiber.sleep(6_s);
        EXPECT_TRUE(consumer.poll(fiber, 1_s));
        fiber.sleep(1_s);
    });
    return world.coordinator.committed;
}

TEST(OffsetCommits, automatic_commits_hold_only_what_an_earlier_poll_has_returned) {
    EXPECT_EQ(committed_automatically(std::nullopt), std::vector<std::int64_t>{1});
    EXPECT_EQ(committed_automatically(PlantedBug::kAutoCommitAhead), std::vector<std::int64_t>{5});
}

TEST(OffsetCommits, a_consumer_begins_at_the_offset_that_its_group_has_committed) {
    CommitWorld world;
    for (int i = 0; i < 5; ++i) world.cluster.append("orders", 0, "a");
    world.coordinator.offsets[kPartition] = 3;
    world.run([](sim::Fiber& fiber, Consumer& consumer) {
        EXPECT_EQ(consumer.position(fiber, kPartition), Offset(3));
        const auto committed = consumer.committed(fiber, {kPartition, {"orders", 7}});
        ASSERT_TRUE(committed);
        EXPECT_EQ(committed->at(kPartition)->offset, Offset(3));
        EXPECT_EQ(committed->at({"orders", 7}), std::nullopt);
    });
}

}  // namespace
}  // namespace assize::model::client
