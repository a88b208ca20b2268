#include "model/log/cleaner/log_cleaner.h"

#include <gtest/gtest.h>

#include "model/log/manager/log_manager.h"
#include "tests/model/log/log_world.h"

namespace assize::model::log {
namespace {

constexpr std::string_view kCheckpoint = "/data/cleaner-offset-checkpoint";

/// A broker whose cleaner looks for dirty logs once a second.
class LogCleanerTest : public testing::Test {
protected:
    using Body = std::function<void(sim::Fiber&, LogManager&)>;

    LogCleanerTest() {
        config_.cleanup_compact = true;
        config_.cleanup_delete = false;
    }

    void run(Body body) {
        world_.host().start("broker", [this, body = std::move(body)](sim::Fiber& fiber) {
            LogManager manager(fiber.incarnation(),
                               {.broker = BrokerId(1),
                                .cluster_id = "c",
                                .directories = {"/data"},
                                .cleaner = {.backoff = sim::Duration::seconds(1)}});
            ASSERT_TRUE(manager.open_directories(fiber));
            ASSERT_TRUE(manager.start(fiber, {.config_of = [&](const auto&) { return config_; }}));
            sim::TaskGroup tasks(fiber);
            manager.spawn_periodic_tasks(tasks);
            body(fiber, manager);
        });
        world_.run_until_idle();
    }
    std::shared_ptr<PartitionLog> open(sim::Fiber& fiber, LogManager& manager, int partition = 0) {
        return manager
            .get_or_create(fiber, {.partition = {"orders", partition}, .topic_id = kOrdersId},
                           config_)
            .value();
    }
    /// Writes them to a segment of their own.
    static void put(sim::Fiber& fiber, PartitionLog& log, const std::vector<Keyed>& records) {
        ASSERT_TRUE(log.append_as_leader(fiber, batch_of_keys(records), LeaderEpoch(0),
                                         AppendOrigin::kClient));
        log.maybe_increment_high_watermark(log.log_end_offset());
        ASSERT_TRUE(log.roll(fiber));
    }
    std::string checkpoint() {
        const auto bytes = world_.disk().peek(kCheckpoint);
        if (!bytes) return "none";
        return {reinterpret_cast<const char*>(bytes->data()), bytes->size()};
    }

    LogWorld world_;
    LogConfig config_;
};

TEST_F(LogCleanerTest, a_dirty_log_is_cleaned_and_that_is_remembered) {
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        put(fiber, *log, {{"a", "1"}, {"b", "1"}});
        put(fiber, *log, {{"a", "2"}});
        fiber.sleep(sim::Duration::seconds(2));
        EXPECT_EQ(read_segments(fiber, *log), "1:b=1 | 2:a=2");
        EXPECT_EQ(checkpoint(), "0\n1\norders 0 3\n");
    });
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        EXPECT_EQ(read_segments(fiber, *log), "1:b=1 | 2:a=2");
        put(fiber, *log, {{"b", "2"}});
        fiber.sleep(sim::Duration::seconds(2));
        EXPECT_EQ(read_segments(fiber, *log), "1:b=1 | 2:a=2 | 3:b=2") << "half of it is not dirty";
    });
}

TEST_F(LogCleanerTest, a_log_that_is_not_to_be_compacted_is_left_alone) {
    config_.cleanup_compact = false;
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        put(fiber, *log, {{"a", "1"}});
        put(fiber, *log, {{"a", "2"}});
        fiber.sleep(sim::Duration::seconds(20));
        EXPECT_EQ(read_segments(fiber, *log), "0:a=1 | 1:a=2");
        EXPECT_EQ(checkpoint(), "none");
    });
}

TEST_F(LogCleanerTest, a_truncated_log_is_dirty_from_there_on) {
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        put(fiber, *log, {{"a", "1"}});
        put(fiber, *log, {{"a", "2"}});
        fiber.sleep(sim::Duration::seconds(2));
        ASSERT_TRUE(manager.truncate_to(fiber, *log, Offset(1)));
        EXPECT_EQ(checkpoint(), "0\n1\norders 0 0\n");
        ASSERT_TRUE(manager.remove(fiber, log->partition()));
        manager.checkpoint_removals(fiber);
        EXPECT_EQ(checkpoint(), "0\n0\n");
    });
}

TEST_F(LogCleanerTest, cleaner_options_change_while_it_runs) {
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        manager.reconfigure_cleaner({.threads = 3, .backoff = sim::Duration::seconds(100)});
        fiber.sleep(sim::Duration::milliseconds(1));
        put(fiber, *log, {{"a", "1"}});
        put(fiber, *log, {{"a", "2"}});
        fiber.sleep(sim::Duration::seconds(90));
        EXPECT_EQ(read_segments(fiber, *log), "0:a=1 | 1:a=2");
        manager.reconfigure_cleaner({.threads = 1, .backoff = sim::Duration::seconds(1)});
        fiber.sleep(sim::Duration::milliseconds(100));
        EXPECT_EQ(read_segments(fiber, *log), "1:a=2") << "it looks at the logs again at once";
        manager.reconfigure_cleaner({.threads = 0});
        put(fiber, *log, {{"a", "3"}});
        put(fiber, *log, {{"a", "4"}});
        fiber.sleep(sim::Duration::seconds(90));
        EXPECT_EQ(read_segments(fiber, *log), "1:a=2 | 2:a=3 | 3:a=4") << "no thread is left";
    });
}

TEST_F(LogCleanerTest, retention_applies_to_compacted_logs_that_are_deleted_too) {
    config_.cleanup_delete = true;
    config_.retention_bytes = 0;
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        put(fiber, *log, {{"a", "1"}});
        fiber.sleep(sim::Duration::seconds(2));
        EXPECT_EQ(log->log_start_offset(), Offset(1));
    });
}

TEST_F(LogCleanerTest, a_log_with_a_damaged_batch_is_not_cleaned) {
    run([&](sim::Fiber& fiber, LogManager& manager) {
        const auto log = open(fiber, manager);
        put(fiber, *log, {{"a", "1"}});
        put(fiber, *log, {{"a", "2"}});
        ASSERT_TRUE(
            world_.disk().corrupt("/data/orders-0/00000000000000000001.log", 66, std::byte{1}));
        fiber.sleep(sim::Duration::seconds(3));
        EXPECT_EQ(log->segment_bases().size(), 3U);
        EXPECT_TRUE(log->directory().online());
    });
}

}  // namespace
}  // namespace assize::model::log
