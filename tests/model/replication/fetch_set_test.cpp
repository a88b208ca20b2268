#include "model/replication/fetch_set.h"

#include <gtest/gtest.h>

#include "model/log/partition_log.h"
#include "tests/model/replication/replication_world.h"

namespace assize::model::replication {
namespace {

/// The session of a consumer that has read the only record of orders-0.
class FetchSetTest : public testing::Test {
protected:
    FetchSetTest() {
        world_.create_orders({1, 2});
        world_.produce(1, {"a"});
        entry_.fetch = {.fetch_offset = Offset(1),
                        .max_bytes = 1000,
                        .current_leader_epoch = world_.truth().leader_epoch};
        fetch();
    }

    void fetch() {
        world_.on(1, [&](sim::Fiber& fiber, ReplicaManager& replicas) {
            replicas.fetch(fiber, {.max_wait = 20_s, .max_bytes = 1000}, set_);
        });
        set_.remember();
    }
    sim::WallInstant wall_time() {
        auto now = sim::WallInstant::origin();
        world_.on(1, [&](sim::Fiber& fiber, ReplicaManager&) { now = fiber.wall_time(); });
        return now;
    }

    ReplicationWorld world_{2};
    FetchSet set_;
    FetchSet::Entry& entry_ = set_.put({.topic = "orders"});
};

TEST_F(FetchSetTest, a_partition_without_new_records_stays_idle_and_the_fetch_waits) {
    EXPECT_TRUE(set_.active().empty());
    const sim::Instant began = world_.sim.now();
    fetch();
    EXPECT_GE(world_.sim.now() - began, 20_s);
    EXPECT_TRUE(set_.active().empty());
}

TEST_F(FetchSetTest, a_record_ends_the_wait_of_a_fetch_that_skipped_its_partition) {
    const sim::Instant began = world_.sim.now();
    world_.node(1).process->spawn([&](sim::Fiber& fiber) {
        fiber.sleep(2_s);
        world_.begin_to_produce(1, "b", RequiredAcks::kAll, [](const AppendedPartition&) {});
    });
    fetch();
    EXPECT_LT(world_.sim.now() - began, 3_s);
    EXPECT_FALSE(entry_.found.records.empty());
    EXPECT_FALSE(set_.has_idle());
}

TEST_F(FetchSetTest, an_idle_partition_reports_a_new_log_start) {
    world_.on(1, [&](sim::Fiber& fiber, ReplicaManager&) {
        ASSERT_TRUE(world_.log(1).maybe_increment_log_start_offset(fiber, Offset(1),
                                                                   LogStartReason::kDeleteRecords));
    });
    fetch();
    EXPECT_EQ(entry_.log_start, Offset(1));
    EXPECT_EQ(world_.orders(1).low_watermark(), Offset(1));  // The idle follower has told its own.
}

TEST_F(FetchSetTest, an_idle_partition_reports_a_new_leader_epoch) {
    world_.elect(1);
    fetch();
    EXPECT_EQ(entry_.found.error, wire::ErrorCode::kFencedLeaderEpoch);
}

TEST_F(FetchSetTest, a_follower_was_caught_up_at_the_last_fetch_that_skipped_the_partition) {
    const RemoteReplica& follower = *world_.orders(1).leader_state()->find(BrokerId(2));
    const auto before = follower.last_caught_up();
    world_.sim.run_for(100_s);
    EXPECT_EQ(follower.last_caught_up(), before);

    const sim::WallInstant cut_at = wall_time();
    const sim::RuleGuard cut = world_.isolate(2);
    world_.sim.run_for(10_s);
    world_.produce(1, {"b"}, RequiredAcks::kLeader);
    EXPECT_GT(follower.last_caught_up(), cut_at - 1_s);
    EXPECT_LT(follower.last_caught_up(), cut_at + 1_s);
}

}  // namespace
}  // namespace assize::model::replication
