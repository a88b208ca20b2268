#include "scenarios/plan/generate/swarm/long_run.h"

#include <gtest/gtest.h>

#include <set>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/shrink/simplify.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

Plan long_plan(std::uint64_t seed, FeatureChances chances = {}) {
    chances.emplace("long_run", sim::Chance::percent(100));
    return draw_plan(seed, {.features = chances});
}

sim::Duration begin_time(const FaultPlan& fault) {
    return std::get<AtTime>(fault.begins).at;
}

TEST(LongRun, has_no_fault_during_a_check_and_fits_into_a_file) {
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const Plan plan = long_plan(seed);
        ASSERT_GE(plan.phases.checks.size(), 5U);
        for (const sim::Duration check : plan.phases.checks) {
            for (const FaultPlan& each : plan.faults) {
                EXPECT_TRUE(begin_time(each) + each.lasts.value_or(0_s) < check ||
                            begin_time(each) > check + kTimeOfQuietCheck);
            }
        }
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
        EXPECT_EQ(back->phases, plan.phases);
    }
}

TEST(LongRun, has_each_subject_unless_the_user_chooses_one) {
    std::set<std::string> titles;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        titles.insert(long_plan(seed).title);
        EXPECT_EQ(long_plan(seed, {{"compaction", sim::Chance::percent(100)}}).title,
                  "A random plan with compaction, bursts of faults");
    }
    EXPECT_EQ(titles.size(), 5U) << "transactions come with and without a pipeline";
}

TEST(LongRun, cuts_the_power_of_nodes_that_are_stopping_stopped_or_starting) {
    std::set<std::string> states;
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const std::vector<FaultPlan> faults = long_plan(seed).faults;
        for (std::size_t i = 1; i < faults.size(); ++i) {
            const auto* stop = std::get_if<fault::ShutDown>(&faults[i - 1].action);
            if (!stop || faults[i].action != FaultAction(fault::PowerLoss{stop->target})) continue;
            const sim::Duration since = begin_time(faults[i]) - begin_time(faults[i - 1]);
            states.insert(since < 500_ms                 ? "stopping"
                          : since < *faults[i - 1].lasts ? "stopped"
                                                         : "starting");
        }
    }
    EXPECT_EQ(states.size(), 3U);
}

TEST(LongRun, passes_all_its_checks_on_the_model) {
    for (std::uint64_t seed = 1; seed <= 4; ++seed) {
        const Plan plan = long_plan(seed);
        const Outcome outcome = attempt(plan);
        EXPECT_EQ(outcome.ending, Outcome::Ending::kHeld) << seed << ": " << outcome.why;
        EXPECT_GT(outcome.stats.virtual_time, plan.phases.faults) << seed;
    }
}

TEST(LongRun, is_shrunk_by_its_end_and_by_whole_bursts) {
    const Plan plan = long_plan(1);
    const std::vector<sim::Duration>& checks = plan.phases.checks;
    const auto after = [](const Plan& of, sim::Duration time) {
        std::vector<std::pair<FaultAction, sim::Duration>> faults;
        for (const FaultPlan& each : of.faults) {
            if (begin_time(each) > time) faults.emplace_back(each.action, begin_time(each) - time);
        }
        return faults;
    };
    const Plan first = end_at_check(plan).at(0);
    EXPECT_EQ(first.phases.checks, std::vector{checks.front()});
    EXPECT_TRUE(after(first, checks.front()).empty());

    const Plan last = remove_bursts(plan).at(0);
    ASSERT_EQ(last.phases.checks.size(), 1U);
    const sim::Duration removed = plan.phases.faults - last.phases.faults;
    EXPECT_EQ(after(last, checks.end()[-2] - removed), after(plan, checks.end()[-2]));
    EXPECT_EQ(last.faults.size(), after(plan, checks.end()[-2]).size());
    for (const auto& candidates : {end_at_check(plan), remove_bursts(plan)}) {
        for (const Plan& each : candidates) EXPECT_TRUE(read_plan(to_toml(each), "plan.toml"));
    }
}

}  // namespace
}  // namespace assize::scenarios
