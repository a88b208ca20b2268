#include "scenarios/plan/generate/plan_of.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/random_faults.h"
#include "scenarios/plan/records/send_stream.h"
#include "sim/reseeding.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/plan/format/files.h"

namespace assize::scenarios {

namespace {

using sim::Duration;

Scenario scenario_of(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return scenario.value_or(Scenario{});
}

Scenario small_with(const std::string& more) {
    return scenario_of(small_scenario() + more);
}

TEST(PlanOfAScenario, sends_about_as_often_as_it_says) {
    const Plan plan = plan_of(small_with(""), 1);
    ASSERT_EQ(plan.producers.size(), 2u);
    std::set<std::string> keys;
    for (const ProducerPlan& producer : plan.producers) {
        // 20 a second for 6 seconds.
        EXPECT_GT(producer.sends.size(), 70u);
        EXPECT_LT(producer.sends.size(), 180u);
        for (const SendPlan& send : producer.sends) keys.insert(send.key.value_or("none"));
        EXPECT_LT(producer.sends.back().at, Duration::seconds(6));
    }
    EXPECT_EQ(keys, (std::set<std::string>{"k1", "k2", "k3", "k4", "k5"}));
    EXPECT_NE(plan.producers[0].sends, plan.producers[1].sends);
}

TEST(PlanOfAScenario, sends_regularly_when_it_says_so) {
    const Plan plan = plan_of(small_with("[[producer]]\ntopic = \"orders\"\nevery = \"10ms\"\n"
                                         "records = 5\npartition = 2\n"),
                              1);
    const std::vector<SendPlan>& sends = plan.producers.at(2).sends;
    ASSERT_EQ(sends.size(), 5u);
    for (std::size_t i = 1; i < sends.size(); ++i) {
        EXPECT_EQ(sends[i].at - sends[i - 1].at, Duration::milliseconds(10));
    }
    EXPECT_EQ(sends[0].partition, 2);
}

TEST(PlanOfAScenario, has_the_defaults_of_the_release_that_it_names) {
    const Plan plan = plan_of(scenario_of("[cluster]\ndefaults = \"3.9\"\n[[topic]]\nname = \"t\"\n"
                                          "[[producer]]\ntopic = \"t\"\nrate = 1\n[[producer]]\n"
                                          "topic = \"t\"\nrate = 1\nconfig = { linger.ms = 7 }\n"),
                              1);
    EXPECT_EQ(plan.cluster.settings.at("log.message.timestamp.after.max.ms"),
              "9223372036854775807");
    EXPECT_FALSE(plan.cluster.settings.contains("metric.reporters")) << "it has no effect";
    EXPECT_EQ(plan.producers.at(0).config.at("linger.ms"), "0");
    EXPECT_EQ(plan.producers.at(1).config.at("linger.ms"), "7");
    EXPECT_EQ(plan_of(small_with(""), 1).cluster.settings.count("metadata.recovery.strategy"), 0u);
}

TEST(PlanOfAScenario, changes_nothing_elsewhere_when_a_fault_is_added) {
    const std::string more = "[[fault]]\nat = \"2s\"\npause = \"random broker\"\n";
    const Plan one = plan_of(small_with(more), 3);
    const Plan two = plan_of(small_with(more + more), 3);
    EXPECT_EQ(one.producers, two.producers);
    EXPECT_EQ(one.faults.at(1).action, two.faults.at(1).action);
}

TEST(PlanOfAScenario, names_whom_random_targets_mean) {
    std::set<Target> brokers;
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
        const Plan plan = plan_of(
            small_with(
                "[[fault]]\nat = \"2s\"\n"
                "cut = { from = \"random broker\", to = [\"random broker\", \"random follower "
                "of orders-1\", \"a follower of orders-2\", \"random leader\"] }\n"),
            seed);
        const auto& cut = std::get<fault::Cut>(plan.faults.at(1).action);
        EXPECT_NE(cut.from.at(0), cut.to.at(0)) << "nobody is cut off from itself";
        EXPECT_TRUE(cut.to.at(1).starts_with("follower(orders-1, "));
        EXPECT_TRUE(cut.to.at(2).starts_with("follower(orders-2, "));
        EXPECT_TRUE(cut.to.at(3).starts_with("leader(orders-"));
        brokers.insert(cut.from.at(0));
        EXPECT_TRUE(read_plan(to_toml(plan), "plan.toml"));
    }
    EXPECT_EQ(brokers, (std::set<Target>{"broker-1", "broker-2", "broker-3"}));
}

TEST(PlanOfAScenario, draws_random_faults_that_keep_within_their_bounds) {
    const Scenario scenario = small_with(
        "[[random_faults]]\nevery = \"100ms\"\nfor = [\"200ms\", \"400ms\"]\nat_once = 2\n"
        "targets = [\"random node\", \"leader(orders-0)\"]\n"
        "kinds = [\"crash\", \"power_loss\", \"wipe\", \"pause\", \"shut_down\", \"cut\", "
        "\"slow_link\", \"stall\", \"refuse\", \"reset\", \"corrupt\", \"message\", \"disk\", "
        "\"disk_full\", \"disk_fails\", \"disk_lies\", \"rot_log\", \"clock_jump\", "
        "\"clock_drift\", \"reassign\", \"elect_leader\", \"elect_any_leader\", "
        "\"delete_records\"]\n");
    std::set<std::string_view> kinds;
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        const Plan plan = plan_of(scenario, seed);
        ASSERT_TRUE(read_plan(to_toml(plan), "plan.toml"));
        ASSERT_GT(plan.faults.size(), 5u);
        EXPECT_FALSE(plan.faults[0].drawn) << "that is a [[fault]]";
        std::vector<std::pair<Duration, Duration>> spans;
        for (std::size_t i = 1; i < plan.faults.size(); ++i) {
            const FaultPlan& fault = plan.faults[i];
            kinds.insert(name_of(fault.action));
            EXPECT_TRUE(fault.drawn) << "the plan remembers that nobody asked for it";
            const Duration at = std::get<AtTime>(fault.begins).at;
            EXPECT_LT(at, Duration::seconds(5));
            if (!fault.lasts) continue;
            EXPECT_GE(*fault.lasts, Duration::milliseconds(200));
            EXPECT_LE(*fault.lasts, Duration::milliseconds(400));
            const auto overlapping = std::ranges::count_if(
                spans, [&](const auto& span) { return span.first <= at && at < span.second; });
            EXPECT_LT(overlapping, 2);
            spans.emplace_back(at, at + *fault.lasts);
        }
    }
    EXPECT_EQ(kinds.size(), 20u) << "some have the same action";
}

void expect_readable(const Plan& plan) {
    const auto back = read_plan(to_toml(plan), "plan.toml");
    EXPECT_TRUE(back) << to_string(back.error());
}

/// Returns the kinds of random faults, or the moments, that a cluster can have.
std::vector<std::string> possible_in(std::string_view cluster, std::vector<std::string> names) {
    const ClusterScenario mode{.zookeepers = cluster.find("zookeepers") == cluster.npos ? 0 : 1};
    std::erase_if(names, [&](const std::string& name) {
        return !format::validate_mode_of({name}, mode).empty();
    });
    return names;
}

TEST(PlanOfAScenario, can_be_read_with_any_random_fault_in_any_cluster) {
    for (const char* cluster :
         {"brokers = 1, roles = 'combined'", "brokers = 2, roles = 'combined'",
          "brokers = 1, controllers = 1", "brokers = 1, zookeepers = 1"}) {
        for (const char* target :
             {"random node", "random client", "random leader", "random follower",
              "random member of g", "controller", "coordinator(g)", "nodes"}) {
            SCOPED_TRACE(fmt::format("{}: {}", cluster, target));
            const Scenario scenario = scenario_of(fmt::format(
                "cluster = {{ {} }}\n"
                "topic = [{{ name = 't', partitions = 1000, replication_factor = 1 }}]\n"
                "producer = [{{ topic = 't', rate = 1 }}]\n"
                "consumer = [{{ topics = ['t'], group = 'g' }}]\n"
                "random_faults = [{{ every = '100ms', at_once = 100, targets = ['{}'], "
                "kinds = ['{}'], moments = ['{}'] }}]\n",
                cluster, target,
                fmt::join(possible_in(cluster, format::random_fault_kinds()), "', '"),
                fmt::join(possible_in(cluster, format::random_moment_names()), "', '")));
            expect_readable(plan_of(scenario, 1));
        }
    }
}

TEST(PlanOfAScenario, has_a_few_lines_for_a_month_of_traffic_and_comes_back_from_them) {
    const Plan plan = plan_of(scenario_of("topic = [{ name = 't', partitions = 20000 }]\n"
                                          "producer = [{ topic = 't', rate = 1000000, keys = 9 }]\n"
                                          "phases = { warm_up = '0s', faults = '30d' }\n"),
                              7);
    EXPECT_EQ(expected_sends(plan.producers), 30 * 86'400 * 1'000'000ll);
    EXPECT_LT(to_toml(plan).size(), 5'000u);
    EXPECT_TRUE(read_plan(to_toml(plan), "plan.toml").value() == plan);
}

TEST(PlanOfAScenario, begins_a_rule_with_the_sends_of_a_shorter_list_even_in_a_reseeded_run) {
    for (const std::string pace : {"rate = 100", "every = '10ms'"}) {
        const std::string text = "topic = [{ name = 't' }]\nproducer = [{ topic = 't', keys = 9, " +
                                 pace + ", starts = '1s' }]\n";
        const ProducerPlan listed = plan_of(scenario_of(text), 7).producers.at(0);
        const ProducerPlan ruled =
            plan_of(scenario_of(text + "phases.faults = '1h'"), 7).producers.at(0);
        ASSERT_GT(listed.sends.size(), 1'000u);
        ASSERT_TRUE(ruled.rule && ruled.sends.empty());
        const sim::Reseeding reseeding(3);
        SendStream sends(ruled);
        for (const SendPlan& send : listed.sends) {
            ASSERT_TRUE(*sends.peek() == send) << pace << ", send " << sends.index();
            sends.pop();
        }
    }
}

TEST(PlanOfAScenario, is_rejected_with_a_rule_that_has_no_pace) {
    std::string text = to_toml(plan_of(
        scenario_of("topic = [{ name = 't' }]\nproducer = [{ topic = 't', rate = 9999 }]"), 1));
    text.replace(text.find("rate = 9999"), 4, "keys");
    const auto back = read_plan(text, "plan.toml");
    ASSERT_FALSE(back);
    EXPECT_EQ(back.error().at(0).message, "a rule needs either 'rate' or 'every'");
}

TEST(PlanOfAScenario, is_not_drawn_with_faults_of_a_hunt_that_need_a_missing_topic) {
    const auto scenario = read_scenario("hunt = { faults = ['reassign'] }", "s.toml");
    ASSERT_FALSE(scenario);
    EXPECT_EQ(to_string(scenario.error()), "s.toml:1:19: some of these kinds need a [[topic]]\n");
}

TEST(PlanOfAScenario, heals_a_core_that_can_keep_the_guarantees) {
    std::set<std::vector<Target>> cores;
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
        std::string text = small_scenario();
        text.replace(text.find("partitions = 3"), 14,
                     "partitions = 3\nconfig = { \"min.insync.replicas\" = 2 }");
        text.replace(text.find("warm_up"), 7, "heal = \"random core\"\nwarm_up");
        const HealingPlan healing = plan_of(scenario_of(text), seed).phases.healing;
        EXPECT_EQ(healing.what, HealingPlan::What::kCore);
        const auto count = [&](std::string_view kind) {
            return std::ranges::count_if(
                healing.core, [&](const Target& each) { return each.starts_with(kind); });
        };
        EXPECT_EQ(count("broker-"), 2);
        EXPECT_EQ(count("controller-"), 2);
        cores.insert(healing.core);
    }
    EXPECT_EQ(cores.size(), 9u) << "each pair of brokers with each pair of controllers";
}

TEST(PlanOfAScenario, gives_nodes_what_the_cluster_has_and_what_is_their_own) {
    const Plan plan = plan_of(scenario_of("[cluster]\nbrokers = 2\nracks = [\"a\", \"b\"]\n"
                                          "[cluster.disk]\ncapacity = \"1GiB\"\n"
                                          "[cluster.nodes.broker-2]\nrack = \"c\"\n"
                                          "disk = { page_torn = 50 }\n"),
                              1);
    const auto& nodes = plan.cluster.nodes;
    ASSERT_EQ(nodes.size(), 5u);
    EXPECT_EQ(nodes[0].rack, "a");
    EXPECT_EQ(nodes[1].rack, "c");
    EXPECT_EQ(nodes[1].disk.capacity_bytes, 1 << 30);
    EXPECT_EQ(nodes[1].disk.unsynced_page_is_torn, sim::Chance::percent(50));
    EXPECT_EQ(nodes[0].disk.unsynced_page_is_torn, sim::Chance::percent(20));
}

}  // namespace

}  // namespace assize::scenarios
