#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "sim/disk/disk.h"
#include "sim/network/rules/cut.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;

/// Brokers with two log directories each, and a topic with replicas in both.
struct DiskWorld : ClusterWorld {
    explicit DiskWorld(std::uint64_t seed) : ClusterWorld(with_directories(), seed) {
        EXPECT_TRUE(start());
        EXPECT_EQ(create_topic("orders", 6, 3), ErrorCode::kNone);
        sim().run_for(3_s);
    }
    static ClusterConfig with_directories() {
        ClusterConfig config = ClusterConfig::separate(3, 1);
        for (NodeConfig& node : config.nodes) {
            if (node.roles == config::ProcessRoles::kBroker) {
                node.settings["log.dirs"] = "/data-1,/data-2";
                node.settings["metadata.log.dir"] = "/metadata";
            }
        }
        return config;
    }
    const metadata::TopicImage& topic() { return *cluster().image()->topics.find("orders"); }
    /// Returns the partitions that a broker leads.
    std::set<std::int32_t> led_by(BrokerId broker) {
        std::set<std::int32_t> led;
        for (std::int32_t i = 0; i < 6; ++i) {
            if (cluster().leader_of({"orders", i}) == broker) led.insert(i);
        }
        return led;
    }
    /// Makes all writes below that path fail.
    sim::DiskFaultGuard break_directory(std::string_view node, std::string_view path) {
        return cluster().host(node).disk().install(
            {.path = std::string(path) + "*", .operation = sim::DiskOperation::kWrite});
    }
    void produce_everywhere(std::int16_t acks = -1) {
        for (std::int32_t i = 0; i < 6; ++i) {
            const auto leader = cluster().leader_of({"orders", i});
            if (!leader) continue;
            wire::ProduceRequest request = production("orders", {"v"}, acks);
            request.topic_data[0].partition_data[0].index = i;
            (void)ask(cluster().name_of(*leader), request, 9);
        }
    }
};

TEST(ClusterDisk, the_controller_learns_in_which_directory_each_replica_is) {
    DiskWorld world(1);
    std::set<Uuid> directories;
    for (const auto& partition : world.topic().partitions) {
        for (const Uuid& directory : partition->directories) {
            EXPECT_FALSE(directory.is_zero());
            directories.insert(directory);
        }
    }
    EXPECT_EQ(directories.size(), 6u);
}

TEST(ClusterDisk, when_a_directory_fails_others_lead_what_is_in_it_and_the_rest_stays) {
    DiskWorld world(1);
    const std::set<std::int32_t> before = world.led_by(BrokerId(1));
    ASSERT_EQ(before.size(), 2u);
    const auto fault = world.break_directory("broker-1", "/data-1");
    world.produce_everywhere();
    world.sim().run_for(5_s);
    EXPECT_TRUE(world.cluster().process("broker-1").alive());
    EXPECT_LT(world.led_by(BrokerId(1)).size(), before.size());
    for (std::int32_t i = 0; i < 6; ++i) EXPECT_TRUE(world.cluster().leader_of({"orders", i})) << i;
    EXPECT_EQ(world.events().of("node_failed"), 0u);
    for (const auto& partition : world.topic().partitions) EXPECT_GE(partition->isr.size(), 2u);
}

TEST(ClusterDisk, a_broker_without_any_directory_left_ends) {
    DiskWorld world(1);
    const auto one = world.break_directory("broker-1", "/data-1");
    const auto two = world.break_directory("broker-1", "/data-2");
    world.produce_everywhere();
    EXPECT_TRUE(world.until(30_s, [&] { return !world.cluster().process("broker-1").alive(); }));
    EXPECT_TRUE(world.until(20_s, [&] { return world.led_by(BrokerId(1)).empty(); }));
    for (std::int32_t i = 0; i < 6; ++i) EXPECT_TRUE(world.cluster().leader_of({"orders", i})) << i;
}

TEST(ClusterDisk, records_in_a_directory_that_cannot_be_read_at_a_start_come_back_with_it) {
    DiskWorld world(1);
    world.produce_everywhere();
    const auto logs = [&](std::string_view directory) {
        std::set<std::int32_t> found;
        for (std::int32_t i = 0; i < 6; ++i) {
            const std::string path = std::string(directory) + "/orders-" + std::to_string(i);
            if (world.cluster().host("broker-1").disk().exists(path)) found.insert(i);
        }
        return found;
    };
    const std::set<std::int32_t> in_one = logs("/data-1");
    const std::set<std::int32_t> in_two = logs("/data-2");
    ASSERT_EQ(in_one.size() + in_two.size(), 6u);
    world.cluster().crash("broker-1");
    {
        const auto fault = world.cluster()
                               .host("broker-1")
                               .disk()
                               .install({.path = "/data-1/meta.properties",
                                         .operation = sim::DiskOperation::kOpen});
        world.cluster().restart("broker-1");
        world.sim().run_for(20_s);
        EXPECT_TRUE(world.cluster().process("broker-1").alive());
        EXPECT_EQ(logs("/data-2"), in_two) << "a replica was created anew";
        for (const std::int32_t i : world.led_by(BrokerId(1))) EXPECT_TRUE(in_two.contains(i));
        world.cluster().crash("broker-1");
    }
    world.cluster().restart("broker-1");
    const auto all_in_sync = [&] {
        return std::ranges::all_of(world.topic().partitions,
                                   [](const auto& each) { return each->isr.size() == 3; });
    };
    EXPECT_TRUE(world.until(60_s, all_in_sync));
    EXPECT_EQ(world.events().of("log_truncated"), 0u);
}

// Its directory may have a part of it: a second log would keep the broker from starting.
TEST(ClusterDisk, a_log_that_could_not_be_created_is_not_created_in_another_directory) {
    DiskWorld world(1);
    sim::Disk& disk = world.cluster().host("broker-1").disk();
    const auto fault =
        disk.install({.path = "/data-1/late-*.log", .operation = sim::DiskOperation::kOpen});
    EXPECT_EQ(world.create_topic("late", 6, 3), ErrorCode::kNone);
    world.sim().run_for(5_s);
    world.cluster().crash("broker-2");  // Others lead: the metadata of partitions changes.
    world.sim().run_for(20_s);
    std::size_t in_failed = 0;
    for (std::int32_t i = 0; i < 6; ++i) {
        const std::string name = "/late-" + std::to_string(i);
        if (!disk.exists("/data-1" + name)) continue;
        in_failed += 1;
        EXPECT_FALSE(disk.exists("/data-2" + name)) << name;
    }
    EXPECT_GT(in_failed, 0u);
}

// log.dir.failure.timeout.ms.
TEST(ClusterDisk, a_broker_that_can_tell_no_controller_of_a_failed_directory_ends) {
    DiskWorld world(1);
    const auto fault = world.break_directory("broker-1", "/data-1");
    const auto cut = world.sim().network().install(std::make_unique<sim::Cut>(
        sim::HostSet{world.cluster().host("broker-1").id()},
        sim::HostSet{world.cluster().host("controller-101").id()}, sim::Ways::kBoth));
    world.produce_everywhere(1);
    world.sim().run_for(25_s);
    EXPECT_TRUE(world.cluster().process("broker-1").alive());
    EXPECT_TRUE(world.until(15_s, [&] { return !world.cluster().process("broker-1").alive(); }));
    EXPECT_EQ(world.events().of("node_failed"), 1u);
}

TEST(ClusterDisk, a_node_whose_metadata_log_fails_ends_and_says_so) {
    DiskWorld world(1);
    const auto fault = world.break_directory("broker-2", "/metadata");
    EXPECT_TRUE(world.until(30_s, [&] { return !world.cluster().process("broker-2").alive(); }));
    EXPECT_EQ(world.events().of("node_failed"), 1u);
}

}  // namespace
}  // namespace assize::model
