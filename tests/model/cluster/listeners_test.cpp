#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>

#include "model/wire/messages/describe_cluster.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/metadata.h"
#include "tests/model/cluster/world.h"

namespace assize::model {

namespace {

constexpr sim::Port kPublicPort{9094};

ClusterConfig with_public_listeners() {
    ClusterConfig config = ClusterConfig::combined(3);
    for (NodeConfig& node : config.nodes) {
        node.settings = {{"listeners", "public://0.0.0.0:9094, INNER://:9092,CONTROLLER://:9093"},
                         {"advertised.listeners", "PUBLIC://example.org:1"},
                         {"listener.security.protocol.map", "PUBLIC:PLAINTEXT,INNER:PLAINTEXT"},
                         {"inter.broker.listener.name", "INNER"}};
    }
    return config;
}

void start_with_orders(ClusterWorld& world, std::int32_t partitions) {
    ASSERT_TRUE(world.start());
    ASSERT_EQ(world.create_topic("orders", partitions, 3), wire::ErrorCode::kNone);
    world.sim().run_for(1_s);
}

TEST(ClusterListeners, responses_name_the_addresses_of_the_listener_that_was_asked) {
    ClusterWorld world(with_public_listeners());
    start_with_orders(world, 1);
    EXPECT_EQ(world.produce("orders", {"replicated"}), wire::ErrorCode::kNone);
    const std::string follower =
        world.leader_name("orders") == "broker-1" ? "broker-2" : "broker-1";
    const auto ask = [&](const auto& request, std::int16_t version) {
        return world.ask(follower, request, version, kPublicPort).value();
    };
    EXPECT_EQ(world.ask(follower, wire::MetadataRequest()).brokers.at(0).host, "broker-1");
    EXPECT_EQ(ask(wire::MetadataRequest(), 12).brokers.at(0).host, "example.org");
    EXPECT_EQ(ask(wire::DescribeClusterRequest(), 0).brokers.at(0).host, "example.org");
    EXPECT_EQ(ask(world.production("orders", {"v"}, 1), 10).node_endpoints.at(0).port, 1);
    ask(wire::FindCoordinatorRequest(), 3);
    world.sim().run_for(5_s);
    EXPECT_EQ(ask(wire::FindCoordinatorRequest(), 3).host, "example.org");
}

TEST(ClusterListeners, a_leader_without_the_listener_is_not_found) {
    ClusterConfig config = with_public_listeners();
    config.nodes[2].settings["listeners"] = "INNER://:9092";
    config.nodes[2].settings.erase("advertised.listeners");
    ClusterWorld world(config);
    start_with_orders(world, 3);
    wire::MetadataRequest all;
    all.topics.reset();
    const auto response = world.ask("broker-1", all, 12, kPublicPort).value();
    EXPECT_EQ(response.brokers.size(), 2u);
    EXPECT_EQ(first_error(response), wire::ErrorCode::kListenerNotFound);
}

TEST(ClusterListeners, with_a_wrong_advertised_address_brokers_start_but_do_not_replicate) {
    ClusterConfig config = ClusterConfig::combined(3);
    for (NodeConfig& node : config.nodes) {
        node.settings["advertised.listeners"] = "PLAINTEXT://nowhere:9092";
    }
    ClusterWorld world(config);
    start_with_orders(world, 1);
    EXPECT_EQ(world.produce("orders", {"v"}), wire::ErrorCode::kRequestTimedOut);
}

TEST(ClusterListeners, an_invalid_value_is_rejected_with_its_key) {
    const std::pair<const char*, const char*> invalid[] = {
        {"listeners", "localhost:9092"},
        {"listeners", "INNER://host"},
        {"listeners", "INNER://:1,INNER://:2"},
        {"listeners", "INNER://:9092,PUBLIC://:9093"},
        {"advertised.listeners", "PUBLIC://0.0.0.0:9094"},
        {"advertised.listeners", "OTHER://host:1"},
        {"listener.security.protocol.map", "PUBLIC:TLS,INNER:PLAINTEXT"},
        {"inter.broker.listener.name", "CONTROLLER"}};
    for (const auto& [key, value] : invalid) {
        ClusterConfig config = with_public_listeners();
        config.nodes[0].settings[key] = value;
        const auto error = check(config);
        ASSERT_TRUE(error) << value;
        EXPECT_EQ(error->key, key) << error->message;
    }
}

}  // namespace

}  // namespace assize::model
