// The start, the sessions and the shutdown of brokers with ZooKeeper.

#include <gtest/gtest.h>

#include "sim/disk/disk.h"
#include "tests/model/cluster/zookeeper/zk_world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;

TEST(ZkMembership, a_cluster_starts_with_one_server_or_with_five) {
    for (const std::int32_t servers : {1, 5}) {
        ClusterWorld world(ClusterConfig::with_zookeeper(2, servers));
        ASSERT_TRUE(world.start());
        EXPECT_EQ(std::ssize(world.cluster().names()), 2 + servers);
        EXPECT_TRUE(world.cluster().is_zookeeper(*world.cluster().zookeeper_leader()));
        EXPECT_EQ(world.events().of("broker_registered"), 2u);
    }
}

TEST(ZkMembership, invalid_topologies_are_rejected_with_their_key) {
    const auto key_of = [](const ClusterConfig& config) {
        return check(config).value_or(ClusterError{}).key;
    };
    ClusterConfig config = ClusterConfig::separate(3, 1);
    config.zookeepers = 3;
    EXPECT_EQ(key_of(config), "controllers");
    EXPECT_EQ(key_of(ClusterConfig::with_zookeeper(3, -1)), "zookeepers");
    config = ClusterConfig::with_zookeeper(3, 3);
    EXPECT_EQ(key_of(config), "");
    config.ensemble.sync_limit = 0;
    EXPECT_EQ(key_of(config), "syncLimit");
}

TEST(ZkMembership, a_broker_without_zookeeper_exits_after_the_connection_timeout) {
    ClusterWorld world(ZkWorld::short_timeouts({{"zookeeper.connection.timeout.ms", "7000"}}));
    world.cluster().restart("broker-1");
    world.sim().run_for(6900_ms);
    EXPECT_TRUE(world.cluster().process("broker-1").alive());
    world.sim().run_for(3_s);
    EXPECT_FALSE(world.cluster().process("broker-1").alive());
    EXPECT_EQ(world.events().of("node_failed"), 1u);
}

TEST(ZkMembership, a_restarted_broker_exits_while_its_old_session_lives) {
    ZkWorld world;
    const std::string name = world.follower();
    const BrokerEpoch before = world.epoch_of(name);
    world.cluster().crash(name);
    world.sim().run_for(100_ms);
    world.cluster().restart(name);
    EXPECT_TRUE(world.until_ended(name, 2_s));
    EXPECT_EQ(world.events().of("broker_registration_failed"), 1u);

    world.sim().run_for(5_s);
    ASSERT_TRUE(world.start());
    EXPECT_GT(world.epoch_of(name), before);
    EXPECT_TRUE(world.until_isr_has(3));
}

TEST(ZkMembership, a_broker_whose_session_expires_registers_again_without_a_restart) {
    ZkWorld world;
    for (const std::string& name : {world.follower(), world.controller()}) {
        const BrokerEpoch before = world.epoch_of(name);
        ASSERT_TRUE(world.cluster().expire_session(name));
        ASSERT_TRUE(world.until(10_s, [&] { return world.epoch_of(name) > before; }));
        world.sim().run_for(5_s);
        EXPECT_TRUE(world.cluster().is_up());
        EXPECT_TRUE(world.until_isr_has(3));
        EXPECT_EQ(world.produce("orders", {name}), ErrorCode::kNone);
    }
    EXPECT_EQ(world.events().of("node_failed"), 0u);
}

TEST(ZkMembership, a_leader_without_a_session_keeps_its_role_but_commits_nothing) {
    ZkWorld world;
    const std::string old = world.leader();
    {
        const auto cut = world.cut_from_zookeeper(old);
        world.sim().run_for(10_s);
        ASSERT_NE(world.leader(), old);
        const auto error_with = [&](std::int16_t acks) {
            const auto response = world.ask(old, ZkWorld::production("orders", {"lost"}, acks), 9);
            return response->responses.at(0).partition_responses.at(0).error_code;
        };
        EXPECT_EQ(error_with(1), ErrorCode::kNone);
        EXPECT_EQ(error_with(-1), ErrorCode::kRequestTimedOut);
        EXPECT_EQ(world.produce("orders", {"kept"}), ErrorCode::kNone);
    }
    ASSERT_TRUE(world.until(60_s, [&] { return world.cluster().is_up(); }));
    EXPECT_TRUE(world.until_isr_has(3));
    EXPECT_EQ(world.consume(world.leader(), "orders"), std::vector<std::string>{"kept"});
}

TEST(ZkMembership, a_controlled_shutdown_moves_the_leader_and_closes_the_session) {
    ZkWorld world;
    for (const bool of_controller : {false, true}) {
        const std::string name = of_controller ? world.controller() : world.leader();
        world.cluster().shut_down(name);
        ASSERT_TRUE(world.until_ended(name, 1_s));
        world.sim().run_for(500_ms);
        EXPECT_EQ(world.produce("orders", {name}), ErrorCode::kNone);
        ASSERT_TRUE(world.start(2_s));
        EXPECT_TRUE(world.until_isr_has(3));
    }
    EXPECT_EQ(world.events().of("broker_registration_failed"), 0u);
}

TEST(ZkMembership, the_last_member_of_an_isr_shuts_down_after_all_attempts) {
    ZkWorld world(ZkWorld::short_timeouts({{"controlled.shutdown.max.retries", "4"},
                                           {"controlled.shutdown.retry.backoff.ms", "2000"}}));
    const std::string last = world.leader();
    for (const char* name : {"broker-1", "broker-2", "broker-3"}) {
        if (name != last) world.cluster().crash(name);
    }
    ASSERT_TRUE(world.until_isr_has(1));
    world.cluster().shut_down(last);
    EXPECT_FALSE(world.until_ended(last, 5900_ms));
    EXPECT_TRUE(world.until_ended(last, 1_s));
}

TEST(ZkMembership, a_failed_log_directory_moves_its_leaders_while_the_broker_runs) {
    ZkWorld world(ZkWorld::short_timeouts({{"log.dirs", "/data-1,/data-2"}}));
    const std::string old = world.leader();
    const auto fault = world.cluster().host(old).disk().install(
        {.path = "/data-1*", .operation = sim::DiskOperation::kWrite});
    EXPECT_EQ(world.produce("orders", {"a"}), ErrorCode::kKafkaStorageError);
    world.sim().run_for(1_s);
    EXPECT_NE(world.leader(), old);
    EXPECT_EQ(world.state().isr.size(), 2u);
    EXPECT_TRUE(world.cluster().is_up());
    const auto* cached = world.cluster().view(world.follower())->image().topics.find(kOrders);
    EXPECT_EQ(cached->directory_of(world.id_of(old)), metadata::kDirectoryLost);

    // The replica is not created again in the other directory.
    world.cluster().shut_down(old);
    ASSERT_TRUE(world.until_ended(old));
    ASSERT_TRUE(world.start());
    world.sim().run_for(5_s);
    EXPECT_EQ(world.state().isr.size(), 2u);
}

TEST(ZkMembership, a_broker_exits_if_zookeeper_has_another_cluster_id) {
    ClusterWorld world(ClusterConfig::with_zookeeper(1, 1), 1, ClusterWorld::Checks::kNone);
    ASSERT_TRUE(world.start());
    world.cluster().crash("broker-1");
    world.cluster().lose_power("zookeeper-1");
    world.cluster().host("zookeeper-1").disk().wipe();
    world.sim().run_for(1_s);
    world.cluster().restart("zookeeper-1");
    EXPECT_FALSE(world.start(10_s));
    EXPECT_FALSE(world.cluster().process("broker-1").alive());
    EXPECT_EQ(world.events().of("node_failed"), 1u);
    EXPECT_EQ(world.events().of("log_directory_failed"), 0u);
}

}  // namespace
}  // namespace assize::model
