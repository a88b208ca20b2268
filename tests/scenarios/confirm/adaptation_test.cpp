#include "scenarios/tools/confirm/adaptation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/format/plan_file.h"
#include "scenarios/generate/plan_of.h"
#include "scenarios/real/refusals.h"
#include "scenarios/tools/confirm/plan_changes.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios::confirm {
namespace {

using namespace sim::literals;
using testing::Contains;
using testing::HasSubstr;

Plan plan_named(const std::string& name) {
    const Scenario scenario = read_library_file(name);
    return plan_of(scenario, scenario.seed);
}

TEST(Adaptation, finds_the_loss_and_a_control_in_which_the_leader_gets_its_metadata) {
    const Adaptation adapted = adapt(plan_named("stale_min_isr"), "x.toml").value();
    EXPECT_THAT(to_words(adapted.anomaly), testing::StartsWith("lost-write ("));
    EXPECT_EQ(adapted.shown, kRehearsals);
    EXPECT_TRUE(adapted.plan.expect.empty() && adapted.plan.expected_caveats.empty());
    ASSERT_TRUE(adapted.control);
    EXPECT_THAT(adapted.control->without, HasSubstr("Fetch"));
    EXPECT_EQ(run(adapted.control->plan).verdict.result, checkers::Result::kHeld);
}

TEST(Adaptation, stretches_a_plan_that_slow_restarts_defeat) {
    const Plan plan = plan_named("tombstone_compacted_before_copy");
    const Adaptation adapted = adapt(plan, "x.toml").value();
    int unchanged = 0;
    for (int number = 0; number < kRehearsals; ++number)
        unchanged += shows(adapted.anomaly, rehearse(plan, number).verdict);
    EXPECT_GT(adapted.shown, unchanged);
    EXPECT_THAT(adapted.changes, Contains(HasSubstr("restart")));
}

TEST(Adaptation, refuses_a_power_loss_but_no_trigger) {
    EXPECT_EQ(adapt(plan_named("power_loss_all"), "x.toml").error().kind, Obstacle::Kind::kRefused);
    const Plan plan = plan_named("static_member_skips_second_round");
    EXPECT_FALSE(real::refusals_of(plan, "x.toml").empty());
    EXPECT_TRUE(real::refusals_of(adapt(plan, "x.toml").value().plan, "x.toml").empty());
}

TEST(Adaptation, has_nothing_to_see_in_a_run_that_holds) {
    EXPECT_EQ(adapt(plan_named("idempotent_retries"), "x.toml").error().kind,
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

TEST(StretchedTimes, postpone_all_that_follows_a_restart) {
    Plan plan = plan_named("stale_min_isr");
    plan.faults = {{.action = fault::Crash{"broker-1"}, .begins = AtTime{0_s}, .lasts = 2_s},
                   {.action = fault::Pause{"broker-2"}, .begins = AtTime{5_s}, .lasts = 3_s}};
    const Plan later = stretchings_of({plan}).at(4).plan;
    EXPECT_EQ(later.faults[0], plan.faults[0]);
    EXPECT_EQ(std::get<AtTime>(later.faults[1].begins).at, 5_s + kJvmStartMost);
    EXPECT_EQ(later.faults[1].lasts, 3_s);
    EXPECT_EQ(later.producers[0].sends[0].at, 1_s);
    EXPECT_EQ(later.producers[0].sends[1].at, 6_s + kJvmStartMost);
    EXPECT_EQ(later.phases.faults, 30_s + kJvmStartMost);
}

TEST(StretchedTimes, are_ordinary_plan_files) {
    for (const char* name : {"coordinator_loses_decision", "late_write_joins_next_transaction",
                             "markers_skipped_at_failover", "late_join_heartbeat"}) {
        for (const ChangedPlan& each : stretchings_of(with_visible_triggers(plan_named(name)))) {
            const auto read = read_plan(to_toml(each.plan), name);
            ASSERT_TRUE(read) << to_string(read.error());
            EXPECT_EQ(to_toml(*read), to_toml(each.plan));
        }
    }
}

}  // namespace
}  // namespace assize::scenarios::confirm
