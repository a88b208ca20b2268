#include "model/replication/partition.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "model/log/partition_log.h"
#include "tests/model/replication/replication_world.h"

namespace assize::model::replication {
namespace {

using wire::ErrorCode;
using Values = std::vector<std::string>;

// --- What a fetch may not, in Kafka's order.

struct FetchCase {
    const char* story;
    PartitionFetch fetch;
    std::optional<FollowerIdentity> follower;
    std::string response;
};

std::string text_of(const FetchedPartition& found) {
    if (found.error != ErrorCode::kNone) return std::string(to_string(found.error));
    if (!found.diverging_epoch) return "ok";
    return "diverges at " + std::to_string(found.diverging_epoch->epoch.value()) + " until " +
           std::to_string(found.diverging_epoch->end.value());
}

PartitionFetch from(std::int64_t offset, std::optional<std::int32_t> epoch = std::nullopt,
                    std::optional<std::int32_t> last_fetched = std::nullopt) {
    const auto as_epoch = [](std::optional<std::int32_t> value) {
        return value ? std::optional(LeaderEpoch(*value)) : std::nullopt;
    };
    return {.fetch_offset = Offset(offset),
            .max_bytes = 1000,
            .current_leader_epoch = as_epoch(epoch),
            .last_fetched_epoch = as_epoch(last_fetched),
            .log_start = Offset(0)};
}

/// Broker 1 has led in epoch 0 with one record, and leads in epoch 1 with another: its log ends
/// at 2. Brokers 2 and 3 follow.
class FetchRejectionTest : public testing::Test {
protected:
    FetchRejectionTest() : world_(3) {
        world_.create_orders({1, 2, 3});
        world_.produce(1, {"a"});
        world_.elect(1);
        world_.sim.run_for(3_s);
        world_.produce(1, {"b"});
        world_.sim.run_for(1_s);
    }

    std::string fetch(std::int32_t broker, const PartitionFetch& fetch,
                      std::optional<FollowerIdentity> follower = std::nullopt) {
        FetchParams params{.max_bytes = 1000};
        params.follower = follower;
        if (follower) params.isolation = log::FetchIsolation::kLogEnd;
        std::string response;
        world_.on(broker, [&](sim::Fiber& fiber, ReplicaManager& replicas) {
            response = text_of(fetch_orders(fiber, replicas, params, fetch));
        });
        return response;
    }
    FollowerIdentity follower(std::int32_t broker) {
        return {BrokerId(broker), world_.node(broker).epoch};
    }

    ReplicationWorld world_;
};

TEST_F(FetchRejectionTest, a_good_fetch_is_answered) {
    EXPECT_EQ(fetch(1, from(2, 1, 1), follower(2)), "ok");
    EXPECT_EQ(fetch(1, from(0)), "ok");
}

TEST_F(FetchRejectionTest, the_leader_epoch_is_looked_at_first) {
    EXPECT_EQ(fetch(1, from(99, 0, 9), follower(9)), "FENCED_LEADER_EPOCH");
    EXPECT_EQ(fetch(1, from(99, 2, 9), follower(9)), "UNKNOWN_LEADER_EPOCH");
    EXPECT_EQ(fetch(2, from(0, 0)), "FENCED_LEADER_EPOCH");
    EXPECT_EQ(fetch(2, from(0, 2)), "UNKNOWN_LEADER_EPOCH");
}

TEST_F(FetchRejectionTest, leadership_is_checked_before_the_replica_and_its_broker_epoch) {
    EXPECT_EQ(fetch(2, from(99, 1, 9), follower(9)), "NOT_LEADER_OR_FOLLOWER");
    EXPECT_EQ(fetch(1, from(99, 1, 9), follower(9)), "UNKNOWN_LEADER_EPOCH");
    // KIP-903.
    const FollowerIdentity earlier{BrokerId(2), BrokerEpoch(follower(2).epoch->value() - 1)};
    EXPECT_EQ(fetch(1, from(99, 1, 9), earlier), "NOT_LEADER_OR_FOLLOWER");
}

TEST_F(FetchRejectionTest, divergence_is_checked_before_the_offset_range) {
    EXPECT_EQ(fetch(1, from(99, 1, 9), follower(2)), "OFFSET_OUT_OF_RANGE");  // No such epoch.
    EXPECT_EQ(fetch(1, from(2, 1, 0), follower(2)), "diverges at 0 until 1");
    EXPECT_EQ(fetch(1, from(99, 1, 1), follower(2)), "diverges at 1 until 2");
    EXPECT_EQ(fetch(1, from(99, 1), follower(2)), "OFFSET_OUT_OF_RANGE");
    EXPECT_EQ(fetch(1, from(99)), "OFFSET_OUT_OF_RANGE");
}

TEST_F(FetchRejectionTest, what_is_rejected_says_nothing_about_the_follower) {
    const auto isolated = world_.isolate(2);
    world_.sim.run_for(1_s);
    const auto end = [&] {
        return world_.orders(1).leader_state()->find(BrokerId(2))->end_offset();
    };
    fetch(1, from(1, 1, 1), follower(2));
    EXPECT_EQ(end(), Offset(1));
    fetch(1, from(0, 0, 0), follower(2));  // Fenced.
    fetch(1, from(2, 1, 0), follower(2));  // Diverges.
    fetch(1, from(99, 1), follower(2));    // Out of range.
    EXPECT_EQ(end(), Offset(1));
    fetch(1, from(2, 1, 1), follower(2));
    EXPECT_EQ(end(), Offset(2));
}

// --- What the controller may answer to a change of the ISR.

struct ReactionCase {
    ErrorCode error;
    bool is_taken_back;
    bool is_asked_again;
};

class ReactionTest : public testing::TestWithParam<ReactionCase> {};

TEST_P(ReactionTest, a_leader_reverts_waits_or_retries_after_a_rejected_isr_change) {
    config::BrokerConfig config;
    config.replica_lag_time_max = 10_s;
    ReplicationWorld world(2, config);
    world.create_orders({1, 2});
    world.reject_isr_changes = GetParam().error;
    world.crash(2);
    world.produce(1, {"a"}, RequiredAcks::kLeader);
    world.sim.run_for(12_s);
    while (world.isr_changes_asked == 0) world.sim.run_for(10_ms);
    world.sim.run_for(1_s);
    EXPECT_EQ(world.events.count("isr_change_reverted"), GetParam().is_taken_back ? 1u : 0u);
    EXPECT_EQ(world.isr_changes_asked > 1, GetParam().is_asked_again);
    EXPECT_EQ(world.orders(1).leader_state()->isr().pending(), !GetParam().is_taken_back);
    EXPECT_EQ(world.orders(1).leader_state()->isr().maximal().size(), 2u);
}

INSTANTIATE_TEST_SUITE_P(
    Errors, ReactionTest,
    testing::Values(ReactionCase{ErrorCode::kIneligibleReplica, true, false},
                    ReactionCase{ErrorCode::kOperationNotAttempted, true, false},
                    ReactionCase{ErrorCode::kFencedLeaderEpoch, false, false},
                    ReactionCase{ErrorCode::kInvalidUpdateVersion, false, false},
                    ReactionCase{ErrorCode::kInvalidRequest, false, false},
                    ReactionCase{ErrorCode::kNewLeaderElected, false, false},
                    ReactionCase{ErrorCode::kUnknownTopicId, false, false},
                    ReactionCase{ErrorCode::kNotController, false, true},
                    ReactionCase{ErrorCode::kUnknownServerError, false, true}));

// Kafka compares times of the wall clock.
TEST(PartitionTest, a_leader_whose_clock_went_back_keeps_a_silent_follower_in_the_isr) {
    config::BrokerConfig config;
    config.replica_lag_time_max = 6_s;
    ReplicationWorld world(2, config);
    world.create_orders({1, 2});
    world.node(1).host->jump_wall_clock(-(3600_s));
    const auto cut_off = world.isolate(2);
    world.produce(1, {"a"}, RequiredAcks::kLeader);
    world.sim.run_for(60_s);
    EXPECT_EQ(world.truth().isr.size(), 2u);
    world.node(1).host->jump_wall_clock(3600_s);
    world.sim.run_for(6_s);
    EXPECT_EQ(world.truth().isr.size(), 1u);
}

// --- What a follower is refused.

TEST(PartitionTest, a_fetch_of_an_earlier_incarnation_of_a_broker_is_rejected) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    const BrokerEpoch now = world.node(2).epoch;
    const auto fetch_with = [&](BrokerEpoch epoch) {
        return world
            .consume(1, 0,
                     {.follower = FollowerIdentity{BrokerId(2), epoch},
                      .max_bytes = 1000,
                      .isolation = log::FetchIsolation::kLogEnd})
            .error;
    };
    EXPECT_EQ(fetch_with(now), ErrorCode::kNone);
    EXPECT_EQ(fetch_with(BrokerEpoch(now.value() - 1)), ErrorCode::kNotLeaderOrFollower);
}

TEST(PartitionTest, below_the_log_start_a_follower_learns_that_and_not_where_it_diverges) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    for (const std::string value : {"a", "b", "c"}) world.produce(1, {value});
    world.elect(1);
    world.produce(1, {"d"});
    FetchedPartition fetched{.error = ErrorCode::kNone};
    world.on(1, [&](sim::Fiber& fiber, ReplicaManager& replicas) {
        const auto deleted =
            replicas.delete_records(fiber, {{kOrders, Offset(4)}}, fiber.after(10_s))[0];
        ASSERT_EQ(deleted.error, ErrorCode::kNone);
        fetched = fetch_orders(
            fiber, replicas, {.max_bytes = 1000},
            {.fetch_offset = Offset(2), .max_bytes = 1000, .last_fetched_epoch = LeaderEpoch(1)});
    });
    EXPECT_EQ(fetched.error, ErrorCode::kOffsetOutOfRange);
    EXPECT_FALSE(fetched.diverging_epoch);
}

// --- A directory that fails.

TEST(PartitionTest, a_replica_in_a_failed_directory_answers_storage_error_and_others_take_over) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    world.produce(1, {"a"});
    const auto fault = world.node(1).host->disk().install(
        {.path = "*", .operation = sim::DiskOperation::kWrite, .effect = sim::disk_fault::Fails{}});
    EXPECT_EQ(world.produce(1, {"b"}).error, ErrorCode::kKafkaStorageError);
    world.sim.run_for(1_s);
    EXPECT_EQ(world.produce(1, {"c"}, RequiredAcks::kLeader).error, ErrorCode::kKafkaStorageError);
    EXPECT_EQ(world.consume(1, 0).error, ErrorCode::kKafkaStorageError);
    EXPECT_TRUE(world.orders(1).is_offline());
    world.elect(2, std::vector<std::int32_t>{2});
    world.sim.run_for(1_s);
    EXPECT_EQ(world.produce(2, {"d"}).error, ErrorCode::kNone);
    EXPECT_EQ(world.values(2), (Values{"a", "d"}));
}

TEST(PartitionTest, a_follower_whose_directory_fails_fetches_no_more) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    const auto fault = world.node(2).host->disk().install(
        {.path = "*", .operation = sim::DiskOperation::kWrite, .effect = sim::disk_fault::Fails{}});
    world.produce(1, {"a"}, RequiredAcks::kLeader);
    world.sim.run_for(1_s);
    EXPECT_TRUE(world.orders(2).is_offline());
    EXPECT_EQ(world.events.count("fetcher_stopped"), 1u);
}

}  // namespace
}  // namespace assize::model::replication
