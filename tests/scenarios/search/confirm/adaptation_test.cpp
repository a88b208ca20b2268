#include "scenarios/search/confirm/adaptation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/kafka/rejections.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "scenarios/search/confirm/plan_changes.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios::confirm {
namespace {

using namespace sim::literals;
using testing::HasSubstr;

Plan plan_named(const std::string& name) {
    const Scenario scenario = read_library_file(name);
    return plan_of(scenario, scenario.seed);
}

TEST(Adaptation, finds_the_loss_and_a_control_in_which_the_leader_gets_its_metadata) {
    const Adaptation adapted =
        adapt(plan_named("stale_min_isr"), "x.toml", supervisor::Clock::kVirtual).value();
    EXPECT_THAT(to_words(adapted.anomaly), testing::StartsWith("lost-write ("));
    EXPECT_EQ(adapted.shown, kRehearsals);
    EXPECT_TRUE(adapted.plan.expect.empty() && adapted.plan.expected_caveats.empty());
    ASSERT_TRUE(adapted.control);
    EXPECT_THAT(adapted.control->without, HasSubstr("Fetch"));
    EXPECT_EQ(run(adapted.control->plan).verdict.result, checkers::Result::kHeld);
}

TEST(Adaptation, keeps_the_times_of_a_plan_with_restarts) {
    const Plan plan = plan_named("stale_min_isr");
    const Adaptation adapted = adapt(plan, "x.toml", supervisor::Clock::kVirtual).value();
    EXPECT_THAT(adapted.changes, testing::IsEmpty());
    EXPECT_TRUE(adapted.plan.faults == plan.faults && adapted.plan.phases == plan.phases);
}

TEST(Adaptation, simulates_a_plan_that_names_a_real_kafka) {
    Plan plan = plan_named("stale_min_isr");
    plan.on = "kafka:4.4.0";
    const Plan read = read_plan(to_toml(plan), "x.toml").value();
    EXPECT_EQ(read.on, plan.on);
    const Adaptation adapted = adapt(read, "x.toml", supervisor::Clock::kVirtual).value();
    EXPECT_FALSE(adapted.plan.on || adapted.control.value().plan.on);
}

TEST(Adaptation, rejects_a_power_loss_only_in_real_time) {
    const Plan plan = plan_named("power_loss_all");
    EXPECT_EQ(adapt(plan, "x.toml", supervisor::Clock::kReal).error().kind,
              Obstacle::Kind::kRefused);
    EXPECT_TRUE(adapt(plan, "x.toml", supervisor::Clock::kVirtual));
}

TEST(Adaptation, replaces_a_trigger_instead_of_refusing_it) {
    const Plan plan = plan_named("static_member_skips_second_round");
    EXPECT_FALSE(real::rejections_of(plan, "x.toml", supervisor::Clock::kVirtual).empty());
    const Adaptation adapted = adapt(plan, "x.toml", supervisor::Clock::kVirtual).value();
    EXPECT_TRUE(real::rejections_of(adapted.plan, "x.toml", supervisor::Clock::kVirtual).empty());
}

TEST(Adaptation, has_nothing_to_see_in_a_run_that_holds) {
    EXPECT_EQ(
        adapt(plan_named("idempotent_retries"), "x.toml", supervisor::Clock::kVirtual).error().kind,
        Obstacle::Kind::kNothingToSee);
}

TEST(VisibleTriggers, begin_the_fault_at_the_same_moment_of_the_model) {
    const Plan plan = plan_named("static_member_skips_second_round");
    const ChangedPlan by_message = with_visible_triggers(plan, Substitute::kMessage);
    EXPECT_EQ(std::get<AtEvent>(by_message.plan.faults[0].begins).when.fields.at("api"),
              "SyncGroup");
    EXPECT_EQ(run(by_message.plan).verdict.result, checkers::Result::kHeld);  // As it expects.
    const ChangedPlan by_time = with_visible_triggers(plan, Substitute::kTime);
    EXPECT_GT(std::get<AtTime>(by_time.plan.faults[0].begins).at, 1_s);
    EXPECT_EQ(run(by_time.plan).verdict.result, checkers::Result::kHeld);
}

TEST(VisibleTriggers, give_an_ordinary_plan_file) {
    const Plan plan = with_visible_triggers(plan_named("static_member_skips_second_round")).plan;
    EXPECT_EQ(to_toml(read_plan(to_toml(plan), "x.toml").value()), to_toml(plan));
}

}  // namespace
}  // namespace assize::scenarios::confirm
