// Groups on a cluster whose coordinators crash and move.

#include <gtest/gtest.h>

#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_fetch.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;

struct GroupsWorld : ClusterWorld {
    GroupsWorld() : ClusterWorld(ClusterConfig::combined(3)) {
        EXPECT_TRUE(start());
        EXPECT_EQ(create_topic("orders", 1, 3), ErrorCode::kNone);
        sim().run_for(1_s);
    }

    /// Requests the coordinator of the group from that node, until there is a response.
    std::string coordinator(const std::string& asked) {
        wire::FindCoordinatorRequest request;
        request.key = "readers";
        for (int i = 0; i < 300; ++i) {
            const auto response = ask(asked, request, 3);
            if (response && response->error_code == ErrorCode::kNone) {
                return "broker-" + std::to_string(response->node_id);
            }
            sim().run_for(100_ms);
        }
        return "none";
    }

    ErrorCode commit(const std::string& node, std::int64_t offset) {
        wire::OffsetCommitRequest request;
        request.group_id = "readers";
        request.topics.emplace_back().name = "orders";
        request.topics.back().partitions.push_back({.committed_offset = offset});
        const auto response = ask(node, request, 9);
        if (!response) return ErrorCode::kNetworkException;
        return response->topics.at(0).partitions.at(0).error_code;
    }

    std::int64_t fetch(const std::string& node) {
        wire::OffsetFetchRequest request;
        request.require_stable = true;
        request.groups.emplace_back().group_id = "readers";
        request.groups.back().topics.reset();  // All.
        for (int i = 0; i < 100; ++i) {
            const auto response = ask(node, request, 8);
            if (response && response->groups.at(0).error_code == ErrorCode::kNone) {
                const auto& group = response->groups.at(0);
                return group.topics.empty() ? -1 : group.topics[0].partitions[0].committed_offset;
            }
            sim().run_for(100_ms);
        }
        return -2;
    }
};

TEST(ClusterGroups, a_committed_offset_survives_the_coordinator) {
    GroupsWorld world;
    const std::string first = world.coordinator("broker-1");
    ASSERT_NE(first, "none");
    EXPECT_EQ(world.fetch(first), -1);
    EXPECT_EQ(world.commit(first, 42), ErrorCode::kNone);

    world.cluster().crash(first);
    world.sim().run_for(20_s);  // An election of a controller, and then of a leader.
    const std::string second = world.coordinator(first == "broker-1" ? "broker-2" : "broker-1");
    EXPECT_NE(second, first);
    EXPECT_EQ(world.fetch(second), 42);
    EXPECT_EQ(world.commit(second, 43), ErrorCode::kNone);
}

TEST(ClusterGroups, only_the_coordinator_takes_commits) {
    GroupsWorld world;
    const std::string coordinator = world.coordinator("broker-1");
    EXPECT_EQ(world.fetch(coordinator), -1);
    for (const std::string node : {"broker-1", "broker-2", "broker-3"}) {
        EXPECT_EQ(world.coordinator(node), coordinator);
        EXPECT_EQ(world.commit(node, 1),
                  node == coordinator ? ErrorCode::kNone : ErrorCode::kNotCoordinator);
    }
}

}  // namespace
}  // namespace assize::model
