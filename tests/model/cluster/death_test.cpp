#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;
using Texts = std::vector<std::string>;

/// Three brokers and a topic with one partition, of which all have a replica.
struct DeathWorld : ClusterWorld {
    explicit DeathWorld(std::uint64_t seed = 1)
        : ClusterWorld(ClusterConfig::separate(3, 3), seed) {
        EXPECT_TRUE(start());
        EXPECT_EQ(create_topic("orders", 1, 3, {{"min.insync.replicas", "2"}}), ErrorCode::kNone);
        sim().run_for(1_s);
        EXPECT_EQ(produce("orders", {"a"}), ErrorCode::kNone);
    }
    bool active(BrokerId broker) {
        return cluster().image() && cluster().image()->is_active(broker);
    }
    std::size_t isr_size() {
        const auto* image = cluster().image();
        const auto* state = image ? image->topics.find(TopicPartition{"orders", 0}) : nullptr;
        return state ? state->isr.size() : 0;
    }
};

/// Runs the same story in simulations that differ in all random parts.
template <class Story>
void in_50_worlds(Story story) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        DeathWorld world(seed);
        story(world);
        if (testing::Test::HasFailure()) return;
    }
}

TEST(ClusterDeath, a_crashed_broker_is_fenced_and_its_partitions_led_by_another) {
    in_50_worlds([](DeathWorld& world) {
        const BrokerId leader = *world.cluster().leader_of({"orders", 0});
        world.cluster().crash(world.cluster().name_of(leader));
        EXPECT_TRUE(world.until(20_s, [&] { return !world.active(leader); }));
        EXPECT_TRUE(world.until(5_s, [&] {
            const auto now = world.cluster().leader_of({"orders", 0});
            return now && *now != leader;
        }));
        world.sim().run_for(1_s);
        EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNone);
        world.sim().run_for(1_s);
        EXPECT_EQ(world.consume(world.leader_name("orders"), "orders"), (Texts{"a", "b"}));
    });
}

TEST(ClusterDeath, a_crashed_broker_comes_back_and_joins_the_isr_again) {
    in_50_worlds([](DeathWorld& world) {
        world.cluster().crash("broker-1");
        EXPECT_TRUE(world.until(20_s, [&] { return world.isr_size() == 2; }));
        EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNone);
        world.cluster().restart("broker-1");
        EXPECT_TRUE(world.until(60_s, [&] { return world.cluster().is_up(); }));
        EXPECT_TRUE(world.until(60_s, [&] { return world.isr_size() == 3; }));
        world.sim().run_for(2_s);
        EXPECT_EQ(world.consume(world.leader_name("orders"), "orders"), (Texts{"a", "b"}));
    });
}

TEST(ClusterDeath, a_broker_that_loses_power_comes_back) {
    in_50_worlds([](DeathWorld& world) {
        world.cluster().lose_power("broker-2");
        world.sim().run_for(20_s);
        EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNone);
        world.cluster().restart("broker-2");
        EXPECT_TRUE(world.until(60_s, [&] { return world.cluster().is_up(); }));
        EXPECT_TRUE(world.until(60_s, [&] { return world.isr_size() == 3; }));
    });
}

TEST(ClusterDeath, a_controlled_shutdown_hands_on_leaderships_before_the_end) {
    in_50_worlds([](DeathWorld& world) {
        const BrokerId leader = *world.cluster().leader_of({"orders", 0});
        const std::string name = world.cluster().name_of(leader);
        world.cluster().shut_down(name);
        EXPECT_TRUE(world.until(20_s, [&] { return !world.cluster().process(name).alive(); }));
        const auto now = world.cluster().leader_of({"orders", 0});
        ASSERT_TRUE(now);
        EXPECT_NE(*now, leader);
        EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNone);
        // The session lasts for 9 s after its last heartbeat: the broker cannot register again
        // before.
        world.cluster().restart(name);
        EXPECT_FALSE(world.until(8_s, [&] { return world.cluster().is_up(); }));
        EXPECT_TRUE(world.until(10_s, [&] { return world.cluster().is_up(); }));
    });
}

TEST(ClusterDeath, a_controller_that_dies_is_replaced) {
    in_50_worlds([](DeathWorld& world) {
        const BrokerId first = *world.cluster().active_controller();
        world.cluster().crash(world.cluster().name_of(first));
        EXPECT_TRUE(world.until(20_s, [&] {
            const auto now = world.cluster().active_controller();
            return now && *now != first;
        }));
        EXPECT_EQ(world.create_topic("payments", 1, 3), ErrorCode::kNone);
        world.cluster().restart(world.cluster().name_of(first));
        world.sim().run_for(10_s);
        EXPECT_TRUE(world.cluster().is_up());
    });
}

TEST(ClusterDeath, a_controller_shuts_down_in_order) {
    in_50_worlds([](DeathWorld& world) {
        const std::string name = world.cluster().name_of(*world.cluster().active_controller());
        world.cluster().shut_down(name);
        EXPECT_TRUE(world.until(20_s, [&] { return !world.cluster().process(name).alive(); }));
        EXPECT_TRUE(
            world.until(5_s, [&] { return world.cluster().active_controller().has_value(); }));
    });
}

// A broker whose connection to the old leader of the quorum fails asks the other voters.
TEST(ClusterDeath, brokers_follow_a_new_controller_at_once) {
    in_50_worlds([](DeathWorld& world) {
        const BrokerId first = *world.cluster().active_controller();
        world.cluster().shut_down(world.cluster().name_of(first));
        const auto another = [&] {
            const auto now = world.cluster().active_controller();
            return now && *now != first;
        };
        ASSERT_TRUE(world.until(5_s, another));
        const BrokerId second = *world.cluster().active_controller();
        EXPECT_TRUE(world.until(200_ms, [&] {
            return std::ranges::all_of(
                std::array{"broker-1", "broker-2", "broker-3"}, [&](const char* broker) {
                    return world.cluster().view(broker)->quorum_leader().leader == second;
                });
        }));
    });
}

TEST(ClusterDeath, a_broker_registers_at_once_though_the_controller_that_it_knew_is_dead) {
    in_50_worlds([](DeathWorld& world) {
        world.cluster().crash("broker-1");
        ASSERT_TRUE(world.until(20_s, [&] { return !world.active(BrokerId(1)); }));
        const BrokerId first = *world.cluster().active_controller();
        world.cluster().crash(world.cluster().name_of(first));
        ASSERT_TRUE(world.until(10_s, [&] {
            const auto now = world.cluster().active_controller();
            return now && *now != first;
        }));
        world.cluster().restart("broker-1");
        EXPECT_TRUE(world.until(1_s, [&] { return world.active(BrokerId(1)); }));
    });
}

TEST(ClusterDeath, a_node_that_restarts_at_the_instant_of_its_crash_has_a_view) {
    for (const ClusterConfig& config :
         {ClusterConfig::separate(3, 3), ClusterConfig::with_zookeeper(3, 1)}) {
        ClusterWorld world(config);
        ASSERT_TRUE(world.start());
        world.cluster().crash("broker-1");
        world.cluster().restart("broker-1");
        world.sim().run_for(1_us);
        EXPECT_NE(world.cluster().view("broker-1"), nullptr);
    }
}

TEST(ClusterDeath, a_paused_leader_resumes_and_becomes_a_follower) {
    in_50_worlds([](DeathWorld& world) {
        const BrokerId leader = *world.cluster().leader_of({"orders", 0});
        const std::string name = world.cluster().name_of(leader);
        world.cluster().pause(name);
        EXPECT_TRUE(world.until(30_s, [&] {
            const auto now = world.cluster().leader_of({"orders", 0});
            return now && *now != leader;
        }));
        world.sim().run_for(1_s);
        EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNone);
        world.cluster().resume(name);
        EXPECT_TRUE(world.until(60_s, [&] { return world.isr_size() == 3; }));
        EXPECT_TRUE(world.cluster().is_up());
    });
}

TEST(ClusterDeath, the_whole_cluster_comes_back_with_what_it_had) {
    in_50_worlds([](DeathWorld& world) {
        world.sim().run_for(2_s);
        for (const std::string& name : world.cluster().names()) world.cluster().crash(name);
        world.sim().run_for(1_s);
        world.cluster().start();
        ASSERT_TRUE(world.until(60_s, [&] { return world.cluster().is_up(); }));
        ASSERT_TRUE(world.until(20_s, [&] { return world.leader_name("orders") != "none"; }));
        world.sim().run_for(5_s);
        EXPECT_EQ(world.consume(world.leader_name("orders"), "orders"), (Texts{"a"}));
    });
}

}  // namespace
}  // namespace assize::model
