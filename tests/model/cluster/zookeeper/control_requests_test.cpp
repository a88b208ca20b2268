// The responses of a broker to requests that a test sends in the name of the controller.

#include <gtest/gtest.h>

#include "model/planted_bug_list.h"
#include "model/wire/messages/leader_and_isr.h"
#include "model/wire/messages/stop_replica.h"
#include "model/wire/messages/update_metadata.h"
#include "tests/model/cluster/zookeeper/zk_world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;

struct ForgedWorld : ZkWorld {
    explicit ForgedWorld(std::optional<PlantedBug> bug = std::nullopt)
        : ZkWorld(with(bug), Checks::kNone), target(follower()) {}
    static ClusterConfig with(std::optional<PlantedBug> bug) {
        ClusterConfig config = short_timeouts();
        config.bug = bug;
        return config;
    }

    template <class Request>
    Request addressed() {
        Request request;
        request.controller_id = id_of(controller()).value();
        request.controller_epoch = 1;
        request.broker_epoch = epoch_of(target).value();
        return request;
    }
    wire::LeaderAndIsrRequest election(std::int32_t leader, std::int32_t leader_epoch) {
        auto request = addressed<wire::LeaderAndIsrRequest>();
        request.topic_states.push_back({.topic_name = "orders",
                                        .topic_id = cluster().image()->topics.find("orders")->id,
                                        .partition_states = {{.leader = leader,
                                                              .leader_epoch = leader_epoch,
                                                              .isr = {leader},
                                                              .partition_epoch = leader_epoch,
                                                              .replicas = {1, 2, 3}}}});
        return request;
    }
    wire::LeaderAndIsrRequest election_of_target(std::int32_t leader_epoch) {
        return election(id_of(target).value(), leader_epoch);
    }
    wire::StopReplicaRequest stop(std::int32_t leader_epoch, bool deletes) {
        auto request = addressed<wire::StopReplicaRequest>();
        request.topic_states.push_back({"orders", {{0, leader_epoch, deletes}}});
        return request;
    }
    template <class Request>
    ErrorCode error_of(const Request& request) {
        return first_error(ask(target, request));
    }
    bool target_leads() {
        return first_error(*ask(target, production("orders", {"a"}, 1), 9)) == ErrorCode::kNone;
    }

    const std::string target;
};

TEST(ControlRequests, those_for_an_earlier_registration_are_rejected) {
    ForgedWorld world;
    const auto error_with = [&](auto request, std::int64_t difference) {
        request.broker_epoch += difference;
        return world.error_of(request);
    };
    EXPECT_EQ(error_with(world.election_of_target(1), -1), ErrorCode::kStaleBrokerEpoch);
    EXPECT_EQ(error_with(world.stop(0, true), -1), ErrorCode::kStaleBrokerEpoch);
    EXPECT_EQ(error_with(world.addressed<wire::UpdateMetadataRequest>(), -1),
              ErrorCode::kStaleBrokerEpoch);
    EXPECT_FALSE(world.target_leads());
    EXPECT_EQ(error_with(world.election_of_target(1), +1), ErrorCode::kNone);
    EXPECT_TRUE(world.target_leads());
}

TEST(ControlRequests, those_of_an_earlier_controller_are_rejected) {
    ForgedWorld world;
    auto later = world.addressed<wire::StopReplicaRequest>();
    later.controller_epoch = 2;
    EXPECT_EQ(world.error_of(later), ErrorCode::kNone);
    EXPECT_EQ(world.error_of(world.election_of_target(1)), ErrorCode::kStaleControllerEpoch);
    EXPECT_EQ(world.error_of(world.stop(0, true)), ErrorCode::kStaleControllerEpoch);
    EXPECT_EQ(world.error_of(world.addressed<wire::UpdateMetadataRequest>()),
              ErrorCode::kStaleControllerEpoch);
    EXPECT_FALSE(world.target_leads());
}

TEST(ControlRequests, each_planted_bug_removes_the_check_of_one_epoch) {
    for (const PlantedBug bug :
         {PlantedBug::kNoBrokerEpochs, PlantedBug::kNoControllerEpochFencing}) {
        ForgedWorld world(bug);
        auto for_old_broker = world.election_of_target(1);
        for_old_broker.broker_epoch -= 1;
        auto of_old_controller = world.election_of_target(2);
        of_old_controller.controller_epoch = 0;
        EXPECT_EQ(world.error_of(for_old_broker) == ErrorCode::kNone,
                  bug == PlantedBug::kNoBrokerEpochs);
        EXPECT_EQ(world.error_of(of_old_controller) == ErrorCode::kNone,
                  bug != PlantedBug::kNoBrokerEpochs);
    }
}

TEST(ControlRequests, leader_and_isr_needs_a_greater_epoch_the_same_topic_id_and_this_replica) {
    ForgedWorld world;
    auto request = world.election_of_target(0);
    request.topic_states[0].partition_states[0].partition_epoch = 9;
    EXPECT_EQ(world.ask(world.target, request).error_code, ErrorCode::kNone);
    EXPECT_EQ(world.error_of(request), ErrorCode::kStaleControllerEpoch);
    request = world.election_of_target(1);
    request.topic_states[0].topic_id = Uuid(7, 7);
    EXPECT_EQ(world.error_of(request), ErrorCode::kInconsistentTopicId);
    request = world.election_of_target(1);
    request.topic_states[0].partition_states[0].replicas = {8, 9};
    EXPECT_EQ(world.error_of(request), ErrorCode::kUnknownTopicOrPartition);
    EXPECT_FALSE(world.target_leads());
}

TEST(ControlRequests, leader_and_isr_changes_the_role_but_not_the_cache) {
    ForgedWorld world;
    EXPECT_EQ(world.error_of(world.election_of_target(1)), ErrorCode::kNone);
    EXPECT_TRUE(world.target_leads());
    EXPECT_EQ(world.cluster().view(world.target)->image().topics.find(kOrders)->leader,
              world.id_of(world.leader()));
}

TEST(ControlRequests, a_replica_keeps_its_role_if_its_new_leader_is_not_live) {
    ForgedWorld world;
    EXPECT_EQ(world.error_of(world.election_of_target(1)), ErrorCode::kNone);
    EXPECT_EQ(world.error_of(world.election(-1, 2)), ErrorCode::kNone);
    EXPECT_TRUE(world.target_leads());
    EXPECT_EQ(world.error_of(world.election(world.id_of(world.leader()).value(), 2)),
              ErrorCode::kNone);
    EXPECT_FALSE(world.target_leads());
}

TEST(ControlRequests, stop_replica_deletes_only_in_the_current_epoch_or_with_the_topic) {
    ForgedWorld world;
    EXPECT_EQ(world.error_of(world.election_of_target(5)), ErrorCode::kNone);
    EXPECT_EQ(world.error_of(world.stop(4, true)), ErrorCode::kFencedLeaderEpoch);
    EXPECT_EQ(world.error_of(world.stop(5, false)), ErrorCode::kNone);
    EXPECT_TRUE(world.target_leads());
    EXPECT_EQ(world.error_of(world.stop(-2, true)), ErrorCode::kNone);
    EXPECT_FALSE(world.target_leads());
}

TEST(ControlRequests, a_follower_that_is_stopped_leaves_the_isr) {
    ForgedWorld world;
    auto request = world.addressed<wire::StopReplicaRequest>();
    request.ungrouped_partitions.push_back({"orders", 0});
    EXPECT_EQ(first_error(*world.ask(world.target, request, 0)), ErrorCode::kNone);
    EXPECT_EQ(world.produce("orders", {"a"}), ErrorCode::kNone);
    EXPECT_EQ(world.state().isr.size(), 2u);
}

}  // namespace
}  // namespace assize::model
