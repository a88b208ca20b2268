
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/testing/any_plan.h"
#include "tests/scenarios/plan/format/arbitrary_plan.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

RC_GTEST_PROP(Dangling, changes_nothing_in_a_valid_plan, ()) {
    const Plan plan = *arbitrary_plan();
    Plan same = plan;
    drop_dangling(same);
    RC_ASSERT(same == plan);
}

RC_GTEST_PROP(Parts, disappear_all_at_once, ()) {
    const Plan plan = *arbitrary_plan();
    for (const Parts& parts : all_parts()) {
        RC_ASSERT(parts.count(without(plan, parts, 0, parts.count(plan))) == 0u);
    }
}

TEST(Dangling, removes_the_faults_of_a_node_that_is_gone) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Crash{"broker-3"}), fault_at(2_s, fault::Crash{"broker-1"}),
                   fault_at(3_s, fault::Cut{.from = {"broker-1"}, .to = {"broker-2", "broker-3"}})};
    std::erase_if(plan.cluster.nodes, [](const auto& node) { return node.name() == "broker-3"; });
    drop_dangling(plan);
    ASSERT_EQ(plan.faults.size(), 2u);
    EXPECT_EQ(std::get<fault::Cut>(plan.faults[1].action).to, std::vector<Target>{"broker-2"});
    EXPECT_EQ(plan.topics.front().replication_factor, 2);
}

TEST(Parts, of_an_ensemble_are_pairs_of_servers_with_their_faults) {
    Plan plan = plan_with_zookeeper();
    plan.cluster.zookeepers = 5;
    plan.faults = {fault_at(1_s, fault::Crash{"zookeeper-4"}),
                   fault_at(2_s, fault::Crash{"zookeeper-3"})};
    const Parts& servers = *std::ranges::find(all_parts(), "zookeepers", &Parts::name);
    const Plan three = without(plan, servers, 0, 1);
    EXPECT_EQ(three.cluster.zookeepers, 3);
    EXPECT_EQ(three.faults, std::vector{plan.faults[1]});
    const Plan one = without(three, servers, 0, 1);
    EXPECT_EQ(one.cluster.zookeepers, 1);
    EXPECT_TRUE(one.faults.empty());
    EXPECT_EQ(servers.count(one), 0u);
}

TEST(Dangling, removes_what_used_a_topic_that_is_gone) {
    Plan plan = plan_with_pipeline();
    plan.faults = {fault_at(1_s, fault::Crash{"leader(totals-1)"}),
                   fault_at(2_s, fault::Crash{"coordinator(accounting)"})};
    std::erase_if(plan.topics, [](const TopicPlan& topic) { return topic.name == "totals"; });
    drop_dangling(plan);
    EXPECT_TRUE(plan.pipelines.empty());
    EXPECT_TRUE(plan.faults.empty());
    EXPECT_FALSE(plan.producers.front().sends.empty());
}

// A plan with a fault shrinks to little more than that fault.
TEST(ShrinkablePlan, shrinks_for_rapid_check) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Crash{"broker-3"}),
                   fault_at(2_s, fault::Pause{"broker-1"})};
    const auto has_pause = [](const Plan& each) {
        return std::ranges::any_of(each.faults, [](const FaultPlan& fault) {
            return std::holds_alternative<fault::Pause>(fault.action);
        });
    };
    auto smallest = gen::shrinkable(rc::gen::just(plan))(rc::Random(), 0);
    while (auto smaller =
               rc::seq::filter(smallest.shrinks(), [&](const rc::Shrinkable<Plan>& each) {
                   return has_pause(each.value());
               }).next()) {
        smallest = *smaller;
    }
    const Plan small = smallest.value();
    EXPECT_EQ(small.faults.size(), 1u);
    EXPECT_TRUE(small.producers.empty());
    EXPECT_EQ(small.cluster.nodes.size(), 2u);
}

}  // namespace
}  // namespace assize::scenarios
