#include "scenarios/plan/format/plan_file.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/plan/format/arbitrary_plan.h"
#include "tests/scenarios/plan/format/files.h"
#include "tests/source_path.h"

namespace assize::scenarios {

namespace {

std::string plan_text(std::uint64_t seed) {
    const auto scenario = read_scenario(small_scenario(), "small.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return to_toml(plan_of(*scenario, seed));
}

TEST(PlanFile, is_the_same_for_the_same_scenario_and_seed) {
    EXPECT_EQ(plan_text(1), plan_text(1));
}

TEST(PlanFile, differs_from_seed_to_seed) {
    EXPECT_NE(plan_text(1), plan_text(2));
}

TEST(PlanFile, says_which_line_a_fault_stands_in) {
    const auto plan = read_plan(plan_text(1), "plan.toml");
    ASSERT_TRUE(plan);
    const std::string text = plan_text(1);
    const auto before = text.substr(0, text.find("[[fault]]"));
    EXPECT_EQ(plan->faults.at(0).line, 1 + std::ranges::count(before, '\n'));
}

TEST(PlanFile, can_be_read_or_rejected_without_a_broker) {
    const Plan plan{.scenario = "x", .cluster = model::ClusterConfig::separate(0, 1)};
    const auto back = read_plan(to_toml(plan), "plan.toml");
    EXPECT_TRUE(back || !back.error().empty());
}

TEST(PlanFile, is_no_scenario_and_no_other_text) {
    EXPECT_TRUE(is_plan(plan_text(1)));
    EXPECT_FALSE(is_plan(small_scenario()));
    EXPECT_FALSE(is_plan("plan = "));
}

RC_GTEST_PROP(PlanFile, gives_back_the_plan_that_was_written, ()) {
    const Plan plan = *arbitrary_plan();
    const std::string text = to_toml(plan);
    auto back = read_plan(text, "plan.toml");
    if (!back) RC_FAIL(to_string(back.error()) + text);
    for (FaultPlan& fault : back->faults) fault.line = 0;
    if (*back != plan) RC_FAIL(text + "\n--- came back as\n" + to_toml(*back));
    RC_ASSERT(to_toml(*back) == text);
}

RC_GTEST_PROP(PlanFile, gives_back_the_plan_without_its_defaults, ()) {
    const Plan plan = *arbitrary_plan();
    const std::string text = to_toml(plan, Defaults::kOmitted);
    auto back = read_plan(text, "plan.toml");
    if (!back) RC_FAIL(to_string(back.error()) + text);
    for (FaultPlan& fault : back->faults) fault.line = 0;
    RC_ASSERT(*back == plan);
    RC_ASSERT(text.size() < to_toml(plan).size());
}

constexpr std::string_view kPlanWithoutDefaults = R"(
plan = 1
scenario = "defaults"
seed = 1
cluster.zookeepers = 1
cluster.nodes.broker-1.roles = "broker"
cluster.nodes.broker-2.roles = "broker"
cluster.nodes.broker-3.roles = "broker"
topic = [{ name = "orders" }, { name = "totals" }]
producer = [{ name = "producer-1", rule = { topic = "orders", rate = 1, until = "1s", seed = 1 } }]
consumer = [{ name = "consumer-1", group = "billing", topics = ["orders"] }]
pipeline = [{ name = "sum", from = ["orders"], to = "totals" }]
)";

TEST(PlanFile, keeps_the_defaults_that_saved_plans_omit) {
    const auto omitted = read_plan(kPlanWithoutDefaults, "plan.toml");
    const auto written =
        read_plan(text_of(source_path("tests/scenarios/plan/format/defaults.toml")), "plan.toml");
    ASSERT_TRUE(omitted && written);
    EXPECT_EQ(to_toml(*omitted), to_toml(*written));
}

TEST(PlanFile, omits_the_defaults_of_the_cluster_and_of_all_clients) {
    const Plan plan = read_plan(kPlanWithoutDefaults, "plan.toml").value();
    for (const char* key : {"latency", "capacity", "cores", "warm_up", "partitions", "host",
                            "commit =", "commit_leader_epoch", "processing", "concurrent"}) {
        EXPECT_NE(to_toml(plan).find(key), std::string::npos) << key;
        EXPECT_EQ(to_toml(plan, Defaults::kOmitted).find(key), std::string::npos) << key;
    }
}

TEST(PlanFile, has_a_line_for_each_action) {
    EXPECT_EQ(
        action_line({.action = fault::Crash{"broker-1"}, .begins = AtTime{sim::Duration::zero()}}),
        "crash = \"broker-1\"");
}

}  // namespace

}  // namespace assize::scenarios
