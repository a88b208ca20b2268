#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/generate/random_faults.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {
namespace {

Scenario with_racks(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return scenario.value_or(Scenario{});
}

std::string errors_of_racks(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    return scenario ? "" : to_string(scenario.error());
}

TEST(Racks, go_in_turn_to_each_kind_of_node_and_a_consumer_is_in_its_client_rack) {
    const std::string clients = R"(
        topic = [{ name = "t" }]
        producer = [{ topic = "t", rate = 1, host.rack = "c" }, { topic = "t", rate = 1 }]
        consumer = [{ topics = ["t"], config.client.rack = "b" },
                    { topics = ["t"], config.client.rack = "b", host.rack = "a" }]
        cluster.racks = ["a", "b"]
        cluster.first_broker_id = 0
        )";
    using ByHost = std::map<std::string, std::string>;
    ByHost kraft{{"broker-0", "a"},   {"broker-1", "b"},   {"broker-2", "a"},
                 {"producer-1", "c"}, {"consumer-1", "b"}, {"consumer-2", "a"}};
    ByHost zookeeper = kraft;
    kraft.insert({{"controller-101", "a"}, {"controller-102", "b"}, {"controller-103", "a"}});
    zookeeper.insert({{"zookeeper-1", "a"}, {"zookeeper-2", "b"}, {"zookeeper-3", "c"}});
    EXPECT_EQ(format::racks_by_host(plan_of(with_racks(clients), 1)), kraft);
    const std::string ensemble = "cluster.zookeepers = 3\ncluster.nodes.zookeeper-3.rack = 'c'";
    EXPECT_EQ(format::racks_by_host(plan_of(with_racks(clients + ensemble), 1)), zookeeper);
}

TEST(Racks, that_do_not_exist_are_rejected_at_their_place) {
    const std::string two = "cluster.racks = ['a', 'b']\n";
    EXPECT_EQ(errors_of_racks(two + "fault = [{ at = '1s', crash = ['broker-1', 'rack(c)'] }]"),
              "s.toml:2:44: there is no rack 'c'; there are a, b\n");
    EXPECT_EQ(errors_of_racks(two + "cluster.rack_link = [{ racks = ['a', 'x'], latency = '1s' }]"),
              "s.toml:2:32: there is no rack 'x'; there are a, b\n");
    EXPECT_EQ(errors_of_racks(two + "cluster.rack_link = [{}]"),
              "s.toml:2:22: a rack_link needs 'latency' or 'bandwidth', or both\n");
    EXPECT_EQ(errors_of_racks("cluster.rack_link = [{ latency = '1s' }]"),
              "s.toml:1:22: a rack_link needs two racks: see the key 'racks' of [cluster]\n");
    EXPECT_EQ(errors_of_racks("fault = [{ at = '1s', crash = 'random rack' }]"),
              "s.toml:1:31: 'random rack' needs the key 'racks' of [cluster]\n");
    EXPECT_EQ(errors_of_racks("fault = [{ at = '1s', crash = [] }]"),
              "s.toml:1:31: expected an array of at least 1, found 0\n");
}

TEST(TargetLists, have_different_random_targets_and_are_written_as_arrays) {
    const Scenario scenario = with_racks(
        "cluster.racks = ['a', 'b']\nfault = [{ at = '1s', wipe = ['random rack', 'random rack'] "
        "}]");
    std::set<std::string> lines;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        lines.insert(action_line(plan_of(scenario, seed).faults.at(0)));
    }
    EXPECT_EQ(lines, (std::set<std::string>{R"x(wipe = ["rack(a)", "rack(b)"])x",
                                            R"x(wipe = ["rack(b)", "rack(a)"])x"}));
}

// All kinds of random faults with all kinds of targets, on the smallest clusters.
TEST(DrawnPlans, can_be_read_again_whatever_the_cluster_and_the_target) {
    const std::string common = R"x(
        topic = [{ name = "t", replication_factor = 1 }]
        producer = [{ topic = "t", rate = 1, records = 1, host.rack = "c" }]
        cluster.racks = ["a", "b"]
        cluster.rack_link = [{ racks = ["a", "c"], latency = "5ms", bandwidth = "1MB/s" }]
        random_faults = [{ every = "100ms", at_once = 100, kinds = ["crash"], targets = [
            "random node", "random client", "random leader", "random follower", "random rack",
            "nodes", "brokers", "clients", "controller", "isr(t-0)",
            ["random broker", "rack(a)"]] }]
        )x";
    for (const char* cluster : {"cluster.brokers = 1\ncluster.roles = 'combined'",
                                "cluster.brokers = 1\ncluster.controllers = 1",
                                "cluster.brokers = 1\ncluster.zookeepers = 1",
                                "cluster.brokers = 2\ncluster.roles = 'combined'",
                                "cluster.first_broker_id = 0\ncluster.zookeepers = 3"}) {
        Scenario scenario = with_racks(common + cluster);
        RandomFaults& faults = scenario.random_faults.at(0);
        for (std::uint64_t seed = 1; seed <= 6; ++seed) {
            faults.kinds = format::random_fault_kinds();
            faults.moments.clear();
            if (seed % 2 == 0) faults.moments = format::random_moment_names();
            for (auto* names : {&faults.kinds, &faults.moments}) {
                std::erase_if(*names, [&](const std::string& name) {
                    return !format::validate_mode_of({name}, scenario.cluster).empty();
                });
            }
            const Plan plan = plan_of(scenario, seed);
            ASSERT_GT(plan.faults.size(), 100u);
            auto back = read_plan(to_toml(plan), "plan.toml");
            ASSERT_TRUE(back) << cluster << ", seed " << seed << "\n" << to_string(back.error());
            for (FaultPlan& fault : back->faults) fault.line = 0;
            EXPECT_TRUE(*back == plan) << cluster << ", seed " << seed;
        }
    }
}

}  // namespace
}  // namespace assize::scenarios
