#include "scenarios/search/hunt/app/shrink_by_sessions.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

bool has_fault_for(const Plan& plan, std::string_view name, int seconds) {
    return std::ranges::any_of(plan.faults, [&](const FaultPlan& each) {
        return name_of(each.action) == name && each.lasts >= sim::Duration::seconds(seconds);
    });
}

/// Shrinks three faults of 48 s, which follow a number of other crashes. `fails` gets the number of
/// the session, which is counted separately for each plan.
TriedPlan shrunk_with(const std::function<bool(const Plan&, int)>& fails, int sessions = 1'000,
                      std::size_t crashes = 0) {
    Plan plan = small_plan();
    plan.faults.assign(crashes, fault_at(sim::Duration::zero(), fault::Crash{"app"}));
    for (const FaultAction& each : std::vector<FaultAction>{
             fault::Crash{"app"}, fault::Pause{"app"}, fault::ShutDown{"app"}}) {
        plan.faults.push_back(fault_at(sim::Duration::zero(), each, sim::Duration::seconds(48)));
    }
    const auto run = [&](std::vector<TriedPlan>& plans, int tries) {
        for (TriedPlan& each : plans) {
            for (int i = 0; i < tries && sessions > 0; ++i, --sessions) {
                ++each.sessions;
                each.failed += fails(each.plan, i);
            }
        }
    };
    return shrink_by_sessions(
        {plan}, {.run = run, .has_time = [&](const TriedPlan&, int) { return sessions > 0; }});
}

TEST(ShrinkBySessions, keeps_the_faults_and_the_length_that_a_failure_needs) {
    const TriedPlan best = shrunk_with([](const Plan& plan, int) {
        return has_fault_for(plan, "pause", 10) && has_fault_for(plan, "crash", 0);
    });
    ASSERT_EQ(best.plan.faults.size(), 2U);
    EXPECT_TRUE(has_fault_for(best.plan, "pause", 12) && !has_fault_for(best.plan, "pause", 13));
    EXPECT_EQ(best.failed, 10);
    EXPECT_EQ(best.held_with_fewer, 4);
}

TEST(ShrinkBySessions, finds_a_single_fault_whose_first_sessions_held_by_chance) {
    int sessions = 0;
    const TriedPlan best = shrunk_with([&](const Plan& plan, int) {
        return has_fault_for(plan, "pause", 0) && (plan.faults.size() > 1 || ++sessions > 2);
    });
    EXPECT_EQ(best.plan.faults.size(), 1U);
    EXPECT_EQ(best.held_with_fewer, 0);
}

TEST(ShrinkBySessions, reduces_a_long_chain_to_two_consecutive_faults_in_few_sessions) {
    const auto fails = [](const Plan& plan, int) {
        return has_fault_for(plan, "pause", 48) && has_fault_for(plan, "shut_down", 0);
    };
    const TriedPlan best = shrunk_with(fails, 36, 7);
    EXPECT_EQ(best.plan.faults.size(), 2U);
    EXPECT_EQ(best.failed, 10);
}

TEST(ShrinkBySessions, counts_how_often_a_failure_by_chance_happens) {
    const TriedPlan best = shrunk_with(
        [](const Plan& plan, int nth) { return has_fault_for(plan, "pause", 0) && nth % 2 == 1; });
    EXPECT_EQ(best.plan.faults.size(), 1U);
    EXPECT_EQ(best.sessions, 10);
    EXPECT_EQ(best.failed, 5);
}

TEST(ShrinkBySessions, removes_all_faults_of_an_application_that_always_fails) {
    EXPECT_TRUE(shrunk_with([](const Plan&, int) { return true; }).plan.faults.empty());
}

TEST(ShrinkBySessions, returns_the_latest_step_when_the_time_is_over) {
    const TriedPlan best =
        shrunk_with([](const Plan& plan, int) { return has_fault_for(plan, "pause", 0); }, 6);
    EXPECT_EQ(best.plan.faults.size(), 1U);
    EXPECT_EQ(best.sessions, 2);
}

}  // namespace
}  // namespace assize::scenarios
