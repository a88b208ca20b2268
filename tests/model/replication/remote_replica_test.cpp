#include "model/replication/leader_state.h"

#include <gtest/gtest.h>

#include "tests/model/replication/leader_world.h"

namespace assize::model::replication {
namespace {

FollowerFetch fetch(std::int64_t from, std::int64_t leader_end, sim::Duration when) {
    return {.fetch_offset = Offset(from),
            .log_start = Offset(0),
            .leader_end = Offset(leader_end),
            .at = at(when),
            .broker_epoch = BrokerEpoch(5)};
}

TEST(RemoteReplicaTest, a_replica_that_fetches_from_the_end_is_caught_up_at_that_time) {
    RemoteReplica replica(BrokerId(2), std::nullopt);
    EXPECT_FALSE(replica.is_caught_up(Offset(10), at(0_s), kLagMax));
    replica.on_fetch(fetch(10, 10, 1_s));
    EXPECT_EQ(replica.last_caught_up(), at(1_s));
    EXPECT_EQ(replica.end_offset(), Offset(10));
}

// The follower of a busy leader never asks for the very end: it counts that it has what the leader
// had when it asked before.
TEST(RemoteReplicaTest,
     a_replica_that_fetches_all_that_was_there_last_time_was_caught_up_last_time) {
    RemoteReplica replica(BrokerId(2), std::nullopt);
    replica.on_fetch(fetch(10, 20, 1_s));
    EXPECT_EQ(replica.last_caught_up(), std::nullopt);
    replica.on_fetch(fetch(20, 30, 2_s));
    EXPECT_EQ(replica.last_caught_up(), at(1_s));
    replica.on_fetch(fetch(29, 40, 3_s));
    EXPECT_EQ(replica.last_caught_up(), at(1_s));
    replica.on_fetch(fetch(40, 50, 4_s));
    EXPECT_EQ(replica.last_caught_up(), at(3_s));
}

TEST(RemoteReplicaTest, the_lag_is_counted_from_when_it_was_caught_up_last) {
    RemoteReplica replica(BrokerId(2), at(0_s));
    EXPECT_TRUE(replica.is_caught_up(Offset(10), at(30_s), kLagMax));
    EXPECT_FALSE(replica.is_caught_up(Offset(10), at(31_s), kLagMax));
    replica.on_fetch(fetch(10, 10, 5_s));
    EXPECT_TRUE(replica.is_caught_up(Offset(10), at(999_s), kLagMax));  // It has everything.
    EXPECT_FALSE(replica.is_caught_up(Offset(11), at(36_s), kLagMax));
}

// Kafka compares times of the wall clock, and keeps the largest.
TEST(RemoteReplicaTest, after_the_clock_went_back_a_silent_follower_stays_caught_up) {
    RemoteReplica replica(BrokerId(2), at(3600_s));
    replica.on_fetch(fetch(10, 10, 1_s));
    EXPECT_EQ(replica.last_caught_up(), at(3600_s));
    EXPECT_TRUE(replica.is_caught_up(Offset(20), at(3600_s), kLagMax));
    EXPECT_FALSE(replica.is_caught_up(Offset(20), at(3631_s), kLagMax));
}

}  // namespace
}  // namespace assize::model::replication
