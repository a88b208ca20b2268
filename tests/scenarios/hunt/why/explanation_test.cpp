#include "scenarios/tools/inspect/explanation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "reports/trace/event_log.h"
#include "scenarios/run/needed_faults.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

reports::EventLog log_of(const Plan& plan) {
    reports::EventLog log;
    RunOptions options;
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<reports::EventRecorder>(trace, log); });
    run(plan, options);
    return log;
}

/// Returns the time of the first event that differs in its time or its kind.
std::optional<sim::Instant> first_difference(const reports::EventLog& one,
                                             const reports::EventLog& other) {
    for (std::size_t i = 0; i < std::min(one.size(), other.size()); ++i) {
        if (one[i].at != other[i].at || one.kind_of(i) != other.kind_of(i)) {
            return std::min(one[i].at, other[i].at);
        }
    }
    return std::nullopt;
}

TEST(AFutureOfARun, is_the_same_run_until_it_begins) {
    const sim::Instant from = sim::Instant::origin() + 4_s;
    const reports::EventLog usual = log_of(small_plan());
    const reports::EventLog future = log_of(with_future(small_plan(), from, 1));
    const auto difference = first_difference(usual, future);
    ASSERT_TRUE(difference);
    EXPECT_GE(*difference, from);
    EXPECT_LT(*difference, from + 100_ms);
    EXPECT_TRUE(first_difference(future, log_of(with_future(small_plan(), from, 2))));
}

TEST(APlanWithoutAFault, is_the_same_run_until_that_fault_would_begin) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Crash{"broker-1"}),
                   fault_at(2_s, fault::Crash{"broker-2"})};
    const reports::EventLog all = log_of(plan);
    const reports::EventLog without_first = log_of(without_fault(plan, 0));
    const auto began = [](const reports::EventLog& log) {
        std::vector<std::int64_t> numbers;
        for (std::size_t i = 0; i < log.size(); ++i) {
            if (log.kind_of(i) == "fault_began") numbers.push_back(*log.number(i, "fault"));
        }
        return numbers;
    };
    EXPECT_EQ(began(all), (std::vector<std::int64_t>{0, 1}));
    EXPECT_EQ(began(without_first), std::vector<std::int64_t>{1});
}

Explanation::Step step(int failed_before, int failed_after) {
    const auto likelihood = [](int failed) {
        return Likelihood{.from = sim::Instant::origin(), .futures = 4, .failed = failed};
    };
    return {.before = likelihood(failed_before), .after = likelihood(failed_after)};
}

TEST(ThePointOfNoReturn, is_the_step_after_which_all_futures_fail) {
    EXPECT_EQ((Explanation{.steps = {step(0, 1), step(1, 4), step(4, 4)}}).point_of_no_return(),
              1u);
    EXPECT_EQ((Explanation{.steps = {step(0, 4), step(3, 4)}}).point_of_no_return(), 1u);
    EXPECT_FALSE((Explanation{.steps = {step(4, 4), step(4, 4)}}).point_of_no_return());
    EXPECT_FALSE((Explanation{.steps = {step(0, 4), step(3, 3)}}).point_of_no_return());
    EXPECT_FALSE(Explanation().point_of_no_return());
}

/// The leader of all partitions acknowledges records that no other replica has, and crashes.
Plan plan_that_loses() {
    Plan plan = small_plan();
    plan.topics.front().replication_factor = 0;
    plan.topics.front().assignment = {{1, 2, 3}, {1, 2, 3}};
    for (ProducerPlan& producer : plan.producers) producer.config["acks"] = "1";
    plan.faults = {fault_at(0_s, fault::Pause{"consumer-1"}, 100_ms),
                   fault_at(1_s, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
                   fault_at(2_s, fault::Crash{"broker-1"})};
    return plan;
}

TEST(AnExplanation, names_the_needed_faults_and_the_share_of_futures_that_fail) {
    const ExplainOptions options{.judged = Judged::kAll, .futures = 2};
    const std::vector<sim::Instant> late{sim::Instant::origin() + 3600_s};
    const auto why = explain(plan_that_loses(), "durability.acked-survives", late, options);
    ASSERT_TRUE(why);
    EXPECT_EQ(why->failure.property, "durability.acked-survives");
    std::vector<std::size_t> needed;
    for (const NeededFault& each : why->needed) needed.push_back(each.fault);
    EXPECT_EQ(needed, (std::vector<std::size_t>{1, 2}));
    ASSERT_EQ(why->steps.size(), 1u);
    EXPECT_EQ(why->steps.front().after.futures, 2);
    EXPECT_TRUE(why->steps.front().after.is_certain()) << "nothing random follows the end";
}

TEST(AnExplanation, is_none_for_a_property_that_does_not_break) {
    EXPECT_FALSE(explain(small_plan(), "durability.acked-survives", {}, {.judged = Judged::kAll}));
}

}  // namespace
}  // namespace assize::scenarios
