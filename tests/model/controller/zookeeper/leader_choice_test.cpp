#include "model/controller/zookeeper/state_machines.h"

#include <gtest/gtest.h>

namespace assize::model::zk_controller {
namespace {

using metadata::to_broker_ids;

/// A partition on the brokers 1, 2 and 3, which broker 1 leads in epoch 5.
class LeaderChoice : public testing::Test {
protected:
    std::optional<LeaderAndIsr> choose(const std::vector<std::int32_t>& live,
                                       const std::vector<std::int32_t>& isr, Strategy strategy) {
        Context context;
        for (BrokerId id : to_broker_ids(live)) {
            context.brokers.emplace(id, LiveBroker{.info = {},
                                                   .epoch = BrokerEpoch(1),
                                                   .shutting_down = id == shutting_down_});
        }
        return choose_leader(context, partition_, state(1, 5, isr), strategy);
    }
    static LeaderAndIsr state(std::int32_t leader, std::int32_t epoch,
                              const std::vector<std::int32_t>& isr) {
        return {.leader = leader < 0 ? std::nullopt : std::optional(BrokerId(leader)),
                .leader_epoch = LeaderEpoch(epoch),
                .isr = to_broker_ids(isr)};
    }

    ControlledPartition partition_{.assignment = {.replicas = to_broker_ids({1, 2, 3})}};
    std::optional<BrokerId> shutting_down_;
};

TEST_F(LeaderChoice, offline_election_follows_the_assignment_and_shrinks_the_isr) {
    EXPECT_EQ(choose({2, 3}, {3, 1, 2}, Strategy::kOffline), state(2, 6, {3, 2}));
}

TEST_F(LeaderChoice, replica_in_a_failed_directory_is_not_elected) {
    partition_.on_failed_directory = {BrokerId(2)};
    EXPECT_EQ(choose({2, 3}, {1, 2, 3}, Strategy::kOffline), state(3, 6, {3}));
}

TEST_F(LeaderChoice, only_an_unclean_election_leaves_the_isr_and_its_leader_must_recover) {
    EXPECT_FALSE(choose({2, 3}, {1}, Strategy::kOffline));
    LeaderAndIsr unclean = state(2, 6, {2});
    unclean.recovery = metadata::LeaderRecoveryState::kRecovering;
    EXPECT_EQ(choose({2, 3}, {1}, Strategy::kUnclean), unclean);
    EXPECT_EQ(choose({2, 3}, {1, 3}, Strategy::kUnclean), state(3, 6, {3}));
}

TEST_F(LeaderChoice, preferred_election_takes_the_first_replica_or_none) {
    EXPECT_EQ(choose({1, 2}, {2, 3, 1}, Strategy::kPreferred), state(1, 6, {2, 3, 1}));
    EXPECT_FALSE(choose({1, 2, 3}, {2, 3}, Strategy::kPreferred));
}

TEST_F(LeaderChoice, reassignment_elects_a_target_replica) {
    partition_.assignment.removing = to_broker_ids({1, 2});
    EXPECT_EQ(choose({1, 2, 3}, {1, 2, 3}, Strategy::kReassign), state(3, 6, {1, 2, 3}));
}

TEST_F(LeaderChoice, controlled_shutdown_needs_another_member_of_the_isr) {
    shutting_down_ = BrokerId(1);
    EXPECT_EQ(choose({1, 2, 3}, {1, 3}, Strategy::kControlledShutdown), state(3, 6, {3}));
    EXPECT_FALSE(choose({1, 2, 3}, {1}, Strategy::kControlledShutdown));
}

TEST_F(LeaderChoice, last_member_stays_in_the_isr_but_is_not_the_leader) {
    EXPECT_EQ(without_replica(state(1, 5, {1}), BrokerId(1)), state(-1, 6, {1}));
    EXPECT_EQ(without_replica(state(1, 5, {1, 2}), BrokerId(2)), state(1, 6, {1}));
    EXPECT_EQ(without_replica(state(1, 5, {1, 2}), BrokerId(3)), state(1, 5, {1, 2}));
}

}  // namespace
}  // namespace assize::model::zk_controller
