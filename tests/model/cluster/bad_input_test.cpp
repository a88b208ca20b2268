// Errors of users, and invalid input from other machines.

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "model/client/admin/admin.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

/// Returns the result of an admin request in a cluster of three brokers.
template <class Act>
client::AdminError response_to(const Act& act) {
    std::optional<client::AdminError> reported;
    ClusterWorld world(ClusterConfig::separate(3, 1));
    EXPECT_TRUE(world.start());
    EXPECT_EQ(world.create_topic("orders", 3, 3), wire::ErrorCode::kNone);
    world.sim().run_for(1_s);
    EXPECT_TRUE(world.outside([&](sim::Fiber& fiber) {
        client::Admin admin(fiber, world.cluster().bootstrap(), config::AdminConfig());
        const auto response = act(fiber, admin);
        if (!response) reported = response.error();
    }));
    return reported.value_or(client::AdminError{wire::ErrorCode::kNone, ""});
}

void expect_names(const std::string& message, const std::vector<std::string>& words) {
    for (const std::string& word : words) {
        EXPECT_NE(message.find(word), std::string::npos) << word << " is not in: " << message;
    }
}

TEST(BadInput, a_cluster_with_a_value_out_of_range_is_rejected_and_the_range_named) {
    ClusterConfig config = ClusterConfig::separate(3, 3);
    config.settings["num.partitions"] = "0";
    sim::Simulation simulation({.seed = 1});
    const auto cluster = Cluster::make(simulation, config);
    ASSERT_FALSE(cluster);
    EXPECT_EQ(cluster.error().code, wire::ErrorCode::kInvalidConfig);
    expect_names(cluster.error().message, {"num.partitions", "0", "at least 1"});
}

TEST(BadInput, a_cluster_with_a_feature_level_that_there_is_not_is_rejected_and_the_range_named) {
    ClusterConfig config = ClusterConfig::separate(3, 3);
    config.features["eligible.leader.replicas.version"] = 2;
    sim::Simulation simulation({.seed = 1});
    const auto cluster = Cluster::make(simulation, config);
    ASSERT_FALSE(cluster);
    EXPECT_EQ(cluster.error().code, wire::ErrorCode::kInvalidConfig);
    expect_names(cluster.error().message, {"eligible.leader.replicas.version", "2", "[0, 1]"});
}

TEST(BadInput, a_topic_with_more_replicas_than_brokers_is_rejected) {
    const auto error = response_to([](sim::Fiber& fiber, client::Admin& admin) {
        return admin.create_topic(fiber,
                                  {.name = "many", .partitions = 1, .replication_factor = 4});
    });
    EXPECT_EQ(error.code, wire::ErrorCode::kInvalidReplicationFactor);
    expect_names(error.message, {"replication factor", "4", "3"});
}

TEST(BadInput, a_topic_with_an_unknown_key_is_rejected) {
    const auto error = response_to([](sim::Fiber& fiber, client::Admin& admin) {
        return admin.create_topic(fiber, {.name = "odd",
                                          .partitions = 1,
                                          .replication_factor = 3,
                                          .configs = {{"min.insync.replica", "2"}}});
    });
    EXPECT_EQ(error.code, wire::ErrorCode::kInvalidConfig);
    expect_names(error.message, {"min.insync.replica", "min.insync.replicas"});
}

TEST(BadInput, a_topic_with_a_value_out_of_range_is_rejected) {
    const auto error = response_to([](sim::Fiber& fiber, client::Admin& admin) {
        return admin.alter_config(fiber, client::ConfigTarget::kTopic, "orders",
                                  "min.insync.replicas", "0");
    });
    EXPECT_EQ(error.code, wire::ErrorCode::kInvalidConfig);
    expect_names(error.message, {"min.insync.replicas", "0", "at least 1"});
}

/// Sends arbitrary bytes to random nodes, each time on a new connection.
void send_garbage(sim::Fiber& fiber, ClusterWorld& world) {
    sim::Random random = world.sim().random("garbage");
    const std::vector<std::string> nodes = world.cluster().names();
    for (int i = 0; i < 50; ++i) {
        const std::string& node = nodes[random.below(nodes.size())];
        const auto port = node.starts_with("controller") ? rpc::kControllerPort : rpc::kBrokerPort;
        auto connection = world.sim().network().connect(fiber, world.address_of(node, port));
        if (!connection) continue;
        std::vector<std::byte> garbage(random.below(200) + 1);
        for (std::byte& byte : garbage) byte = static_cast<std::byte>(random.below(256));
        // In half of the cases with a plausible size.
        if (garbage.size() > 8 && random.below(2)) {
            garbage[0] = garbage[1] = garbage[2] = std::byte{0};
            garbage[3] = static_cast<std::byte>(garbage.size() - 4);
            if (random.below(2)) garbage[4] = garbage[6] = std::byte{0};
        }
        static_cast<void>(connection->send(fiber, garbage));
        static_cast<void>(connection->receive(fiber, 1000, fiber.after(100_ms)));
    }
}

/// A foreign host sends garbage while a client writes. Each record must be acknowledged, and must
/// be at its offset in the end.
TEST(BadInput, garbage_harms_nobody_but_its_own_connection) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        SCOPED_TRACE(seed);
        ClusterWorld world(ClusterConfig::separate(3, 3), seed);
        ASSERT_TRUE(world.start());
        ASSERT_EQ(world.create_topic("orders", 1, 3, {{"min.insync.replicas", "2"}}),
                  wire::ErrorCode::kNone);
        world.sim().run_for(2_s);
        sim::Host& host = world.sim().add_host({.name = "stranger"});
        sim::Process& stranger =
            host.start("stranger", [&](sim::Fiber& fiber) { send_garbage(fiber, world); });
        std::vector<std::string> written;
        do {
            written.push_back(std::to_string(written.size()));
            ASSERT_EQ(world.produce("orders", {written.back()}), wire::ErrorCode::kNone);
            world.sim().run_for(50_ms);
        } while (stranger.alive());
        EXPECT_TRUE(world.cluster().is_up());
        EXPECT_EQ(world.consume(world.leader_name("orders"), "orders"), written);
    }
}

}  // namespace
}  // namespace assize::model
