#include <gtest/gtest.h>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/plan/format/files.h"

namespace assize::scenarios {

namespace {

Scenario scenario_with(const std::vector<std::string>& settings) {
    const auto scenario = read_scenario(small_scenario(), "folder/small.toml", settings);
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return scenario.value_or(Scenario{});
}

TEST(Settings, outweigh_the_file) {
    EXPECT_EQ(scenario_with({"phases.faults=7s"}).phases.faults, sim::Duration::seconds(7));
    EXPECT_EQ(scenario_with({"phases.faults=\"7s\""}).phases.faults, sim::Duration::seconds(7));
    EXPECT_EQ(scenario_with({"cluster.brokers=5"}).cluster.brokers, 5);
    EXPECT_EQ(scenario_with({"cluster.brokers=5", "cluster.brokers=4"}).cluster.brokers, 4);
}

TEST(Settings, reach_kafkas_keys_with_and_without_quotes) {
    for (const char* key :
         {"topic.0.config.min.insync.replicas=2", "topic.0.config.\"min.insync.replicas\"=2"}) {
        const model::config::Settings expected{{"min.insync.replicas", "2"}};
        EXPECT_EQ(scenario_with({key}).topics.at(0).config, expected) << key;
    }
    const model::config::Settings expected{{"acks", "all"}};
    EXPECT_EQ(scenario_with({"producer.0.config.acks=all"}).producers.at(0).config, expected);
}

TEST(Settings, override_single_keys_of_the_short_timeouts) {
    const model::config::Settings expected{{"broker.heartbeat.interval.ms", "500"},
                                           {"broker.session.timeout.ms", "3000"},
                                           {"replica.fetch.wait.max.ms", "200"},
                                           {"replica.lag.time.max.ms", "2500"},
                                           {"replica.socket.timeout.ms", "2000"}};
    const Scenario scenario =
        scenario_with({"cluster.config.broker.session.timeout.ms=3000", "cluster.timeouts=short"});
    EXPECT_EQ(scenario.cluster.config, expected);
    EXPECT_TRUE(scenario_with({"cluster.timeouts=default"}).cluster.config.empty());
}

TEST(Settings, choose_features_with_and_without_quotes) {
    const model::metadata::FeatureLevels expected{{"eligible.leader.replicas.version", 0}};
    for (const char* key : {"cluster.features.eligible.leader.replicas.version=0",
                            "cluster.features.\"eligible.leader.replicas.version\"=0"}) {
        EXPECT_EQ(scenario_with({key}).cluster.features, expected) << key;
        EXPECT_EQ(plan_of(scenario_with({key}), 1).cluster.features, expected) << key;
    }
}

TEST(Settings, expect_outcomes_of_properties_with_and_without_quotes) {
    const std::map<std::string, checkers::Status> expected{
        {"durability.acked-survives", checkers::Status::kViolated}};
    for (const char* setting : {"expect.durability.acked-survives=violated",
                                "expect.\"durability.acked-survives\"=violated"}) {
        EXPECT_EQ(scenario_with({setting}).expect, expected) << setting;
    }
}

TEST(Settings, may_have_keys_of_earlier_releases) {
    const Scenario scenario =
        scenario_with({"cluster.config.eligible.leader.replicas.enable=true"});
    EXPECT_EQ(scenario.cluster.config.count("eligible.leader.replicas.enable"), 1u);
}

TEST(Settings, append_to_arrays) {
    const Scenario scenario =
        scenario_with({"fault.1.at=2s", "fault.1.pause=broker-1", "fault.1.for=1s"});
    ASSERT_EQ(scenario.faults.size(), 2u);
    EXPECT_EQ(name_of(scenario.faults[1].action), "pause");
}

TEST(Scenarios, are_named_after_their_file) {
    EXPECT_EQ(scenario_with({}).name, "small");
}

TEST(Scenarios, remember_the_lines_of_their_faults) {
    EXPECT_EQ(scenario_with({}).faults.at(0).line, 18);
}

TEST(Scenarios, have_kafkas_defaults_except_that_consumers_miss_nothing) {
    const Plan plan = plan_of(scenario_with({}), 1);
    EXPECT_EQ(plan.producers.at(0).config, model::config::Settings());
    EXPECT_EQ(plan.consumers.at(0).config.at("auto.offset.reset"), "earliest");
}

}  // namespace

}  // namespace assize::scenarios
