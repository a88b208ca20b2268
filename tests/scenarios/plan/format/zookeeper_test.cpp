// Scenario and plan files of a cluster with ZooKeeper.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/model/text_equality.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

constexpr auto kToZooKeeper = "cluster.zookeepers=3";

Plan plan_with_options(const std::string& text, const std::vector<std::string>& settings = {}) {
    const auto scenario = read_scenario(text, "s.toml", settings);
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return plan_of(scenario.value_or(Scenario{}), 1);
}

std::string errors_with_options(const std::string& text,
                                const std::vector<std::string>& settings = {}) {
    const auto scenario = read_scenario(text, "s.toml", settings);
    return scenario ? "" : to_string(scenario.error());
}

TEST(FileWithZooKeeper, loses_its_controllers_to_an_option) {
    for (const std::string line : {"controllers = 5", "roles = 'combined'"}) {
        const Plan plan = plan_with_options("[cluster]\ndefaults = '3.9'\n" + line, {kToZooKeeper});
        EXPECT_EQ(plan.cluster.zookeepers, 3);
        EXPECT_EQ(plan.cluster.nodes, model::ClusterConfig::with_zookeeper(3, 3).nodes);
        EXPECT_TRUE(plan.cluster.features.empty());
    }
}

TEST(FileWithZooKeeper, has_short_timeouts_of_its_own_mode_unless_it_sets_them) {
    const std::string text = "[cluster]\ntimeouts = 'short'\nzookeepers = 1\n";
    const model::ClusterConfig cluster = plan_with_options(text).cluster;
    EXPECT_EQ(cluster.settings.at("zookeeper.session.timeout.ms"), "2000");
    EXPECT_FALSE(cluster.settings.contains("broker.session.timeout.ms"));
    EXPECT_EQ(cluster.ensemble.tick_time, 500_ms);
    EXPECT_EQ(plan_with_options(text + "zookeeper.tick_time = '1s'").cluster.ensemble.tick_time,
              1_s);
}

TEST(FileWithZooKeeper, keeps_the_ensemble_in_its_plan) {
    const Plan plan = plan_with_options(R"([cluster]
zookeepers = 5
start_up = "1s"
zookeeper = { sync_limit = 2, snap_count = 50 }
nodes.zookeeper-4 = { clock.ahead = "1h", disk.sync = "20ms" }
nodes.broker-1.start_up = "3s"
)");
    ASSERT_EQ(plan.cluster.ensemble.nodes.size(), 5u);
    EXPECT_EQ(plan.cluster.ensemble.nodes[3].clock.wall_at_start, sim::kWallEpoch + 3600_s);
    EXPECT_EQ(plan.cluster.ensemble.nodes[3].start_up, 1_s);
    for (const Defaults defaults : {Defaults::kWritten, Defaults::kOmitted}) {
        const auto back = read_plan(to_toml(plan, defaults), "plan.toml");
        ASSERT_TRUE(back) << to_string(back.error());
        EXPECT_TRUE(*back == plan) << to_toml(*back);
    }
}

TEST(PlanOfKraft, does_not_mention_zookeeper) {
    EXPECT_EQ(to_toml(plan_with_options("[cluster]\nbrokers = 3")).find("zookeeper"),
              std::string::npos);
}

TEST(FileWithZooKeeper, is_rejected_with_an_impossible_ensemble) {
    EXPECT_EQ(errors_with_options("[cluster]\nzookeepers = 2"),
              "s.toml:2:14: expected 1, 3 or 5 ZooKeeper servers, or 0 for KRaft, found 2\n");
    EXPECT_EQ(errors_with_options("[cluster]\nzookeepers = 1\ncontrollers = 3"),
              "s.toml:3:15: the key 'controllers' needs KRaft, but this cluster is Kafka 3.9 with "
              "ZooKeeper\n");
    EXPECT_EQ(errors_with_options("[cluster]\nzookeepers = 1\nnodes.zookeeper-1.cpu = {}"),
              "s.toml:3:25: a ZooKeeper server has no 'cpu'\n");
    EXPECT_NE(errors_with_options("[cluster]\nzookeepers = 1\nnodes.zookeeper-2.start_up = '1s'"),
              "");
}

/// A file whose last line needs one mode.
struct PartOfOneMode {
    std::string text;
    std::string reason;
};

const std::string kFaultAtOnce = "[[topic]]\nname = 'orders'\n[[fault]]\nat = '1s'\n";
const std::string kMember = "[[topic]]\nname = 'a'\n[[consumer]]\ngroup = 'g'\ntopics = ['a']\n";

void expect_only_with(const std::string& mode, const std::string& other,
                      const PartOfOneMode& part) {
    EXPECT_EQ(errors_with_options(part.text, {mode}), "");
    const std::string errors = errors_with_options(part.text, {other});
    const auto line = std::ranges::count(part.text, '\n') + 1;
    EXPECT_TRUE(errors.starts_with("s.toml:" + std::to_string(line) + ":")) << part.text << errors;
    EXPECT_NE(errors.find(part.reason), std::string::npos) << errors;
}

TEST(FileWithZooKeeper, is_rejected_at_the_line_that_needs_kraft) {
    for (const PartOfOneMode& part : std::vector<PartOfOneMode>{
             {"[cluster.features]\neligible.leader.replicas.version = 1", "is not possible"},
             {"[cluster.features]\ntransaction.version = 2", "is not possible"},
             {kMember + "config = { 'group.protocol' = 'consumer' }", "is not possible"},
             {"variant = 'metadata_not_flushed'", "the bug metadata_not_flushed needs KRaft"},
             {kFaultAtOnce + "crash = 'controllers'", "the target 'controllers' needs KRaft"},
             {kFaultAtOnce + "crash = 'controller-101'", "needs KRaft"},
             {kFaultAtOnce + "message = { api = 'BrokerHeartbeat', fate = 'drop' }", "needs KRaft"},
             {"[[fault]]\ncrash = 'broker-1'\nwhen = { event = 'kraft_election_won' }",
              "the event kraft_election_won needs KRaft"}}) {
        expect_only_with("cluster.zookeepers=0", kToZooKeeper, part);
    }
}

TEST(FileWithKraft, is_rejected_at_the_line_that_needs_zookeeper) {
    constexpr auto kNeeds = "needs a cluster with ZooKeeper";
    for (const PartOfOneMode& part : std::vector<PartOfOneMode>{
             {kMember + "config = { 'offsets.storage' = 'zookeeper' }", "is not possible"},
             {"variant = 'no_broker_epochs'", kNeeds},
             {kFaultAtOnce + "expire_session = 'controller'", kNeeds},
             {kFaultAtOnce + "crash = 'zookeeper leader'", kNeeds},
             {kFaultAtOnce + "pause = 'zookeeper-2'", kNeeds},
             {kFaultAtOnce + "message = { api = 'Zab.COMMIT', fate = 'hold' }", kNeeds},
             {kFaultAtOnce + "add_partitions = { topic = 'orders', count = 2, zookeeper = true }",
              kNeeds},
             {"[[random_faults]]\nkinds = ['expire_session']", kNeeds},
             {"[[random_faults]]\nkinds = ['crash']\nmoments = ['session']", kNeeds}}) {
        expect_only_with(kToZooKeeper, "cluster.zookeepers=0", part);
    }
}

}  // namespace
}  // namespace assize::scenarios
