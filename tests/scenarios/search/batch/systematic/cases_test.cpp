#include "scenarios/search/batch/systematic/cases.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/search/batch/systematic/list_cases.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/containers.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

Plan with_short_phase(Plan plan) {
    plan.phases.faults = 2_s;
    return plan;
}

FaultCases cases_of_plan(const Plan& plan, int depth = 1) {
    return list_cases(with_short_phase(plan), {}, depth, {.workers = 2}).value().cases;
}

std::set<std::string> steps_of_cases(const FaultCases& cases, bool are_second) {
    std::set<std::string> steps;
    for (const FaultCase& each : cases.all()) {
        if (each.after.has_value() == are_second) steps.insert(to_words(each.step));
    }
    return steps;
}

TEST(StepList, keeps_the_middle_the_first_and_the_last_step_of_each_class) {
    StepList list;
    for (std::uint64_t nth = 1; nth <= 9; ++nth)
        list.add({.api = "Produce"},
                 {.client = "producer-" + std::to_string(nth), .server = "broker-1", .nth = nth});
    list.add({.api = "Produce"}, {.client = "accounting-1", .server = "broker-2", .nth = 10});
    const std::vector<StepSamples> samples = list.samples();
    ASSERT_EQ(samples.size(), 2U);
    EXPECT_EQ(sim::collect<int>(samples[0].steps, &ObservedStep::nth), std::vector({10}));
    EXPECT_EQ(sim::collect<int>(samples[1].steps, &ObservedStep::nth), std::vector({5, 1, 9}));
}

TEST(FaultCases, have_the_messages_that_change_state_or_deliver_records_and_the_syncs) {
    const auto steps = steps_of_cases(cases_of_plan(plan_with_group(Commits::kAfter)), false);
    for (const char* each :
         {"Produce request from producer to broker", "Produce response from broker to producer",
          "Fetch response from broker to broker", "Fetch response from broker to consumer",
          "OffsetCommit request from consumer to broker", "sync of *.log on controller"})
        EXPECT_TRUE(steps.contains(each)) << each;
    for (const std::string& each : steps)
        EXPECT_FALSE(each.starts_with("Fetch request") || each.starts_with("Metadata")) << each;
}

TEST(FaultCases, leave_out_fetches_without_records) {
    Plan plan = small_plan();
    for (ProducerPlan& each : plan.producers) each.sends = {each.sends.front()};
    EXPECT_FALSE(steps_of_cases(cases_of_plan(plan), false)
                     .contains("Fetch response from broker to consumer"));
}

TEST(FaultCases, have_the_writes_to_zookeeper) {
    Plan plan = plan_with_zookeeper();
    plan.faults = {fault_at(100_ms, fault::ShutDown{"leader(orders-0)"})};
    const auto steps = steps_of_cases(cases_of_plan(plan), false);
    EXPECT_TRUE(steps.contains("ZooKeeper write request from broker to zookeeper"));
    EXPECT_TRUE(steps.contains("ZooKeeper write response from zookeeper to broker"));
}

TEST(FaultCases, try_each_class_once_before_any_twice_and_give_a_message_all_its_faults) {
    const FaultCases cases = cases_of_plan(small_plan());
    const std::size_t classes = steps_of_cases(cases, false).size();
    std::set<StepClass> seen;
    std::map<std::string, int> of_produce;
    for (std::size_t i = 0; i < cases.all().size(); ++i) {
        const FaultCase& each = cases.all()[i];
        EXPECT_EQ(seen.insert(each.step).second, i < classes);
        if (each.step.api == "Produce" && each.step.type == StepType::kRequest)
            ++of_produce[each.fault.name];
    }
    EXPECT_EQ(of_produce, (std::map<std::string, int>{{"crash of client", 3},
                                                      {"crash of server", 3},
                                                      {"pause of client", 3},
                                                      {"pause of server", 3},
                                                      {"power loss of server", 3},
                                                      {"lost message", 3},
                                                      {"late message", 3}}));
}

TEST(FaultCases, pause_a_client_beyond_its_timeouts) {
    Plan plan = plan_with_transactions();
    plan.producers[1].config["transaction.timeout.ms"] = "100000";
    EXPECT_GT(step_fault_rules(plan).pauses.at("producer"), 110_s);
    plan = plan_with_group(Commits::kAfter);
    plan.consumers[0].config["request.timeout.ms"] = "200000";
    EXPECT_GT(step_fault_rules(plan).silence, 200_s);
}

TEST(FaultCases, keep_the_own_faults_for_their_original_time) {
    Plan plan = small_plan();
    plan.faults = {fault_at(500_ms, fault::Crash{"broker-1"})};
    plan.expect["durability.acked-survives"] = checkers::Status::kViolated;
    const Plan first = cases_of_plan(plan).plan(0);
    ASSERT_EQ(first.faults.size(), 2U);
    EXPECT_EQ(first.faults[0].lasts, 1500_ms);
    EXPECT_TRUE(first.expect.empty());
    const auto read = read_plan(to_toml(first), "plan.toml");
    ASSERT_TRUE(read) << to_string(read.error());
    EXPECT_EQ(attempt(*read).trace_hash, attempt(first).trace_hash);
}

TEST(FaultCases, have_the_same_traces_if_they_are_forked_at_their_faults) {
    const FaultCases cases = cases_of_plan(small_plan());
    // The order has early faults after late ones, and faults of requests and of responses.
    constexpr std::size_t kStride = 13;
    const std::size_t count = cases.all().size() / kStride;
    const auto plan = [&](std::uint64_t i) { return cases.plan(i / 2 * 2 * kStride + i % 2); };
    run_plans(
        count, plan, {.start = RunStart::kLastFault}, [&](std::size_t i, const Outcome& forked) {
            EXPECT_EQ(forked.trace_hash, attempt(plan(i)).trace_hash) << i;
            EXPECT_EQ(forked.fired, std::vector{std::string(name_of(plan(i).faults[0].action))})
                << i;
            return count;
        });
}

TEST(FaultCases, attack_only_the_steps_that_follow_from_a_first_fault) {
    StepFaultRules rules{10_s, 30_s, {{"producer", 30_s}}};
    const StepSamples produce{{.api = "Produce"}, {{"producer-1", "broker-1", 1_s, 1_s}}};
    const StepSamples alter{{.api = "AlterPartition"}, {{"broker-2", "controller-101", 9_s, 9_s}}};
    FaultCases cases(small_plan(), rules, {produce});
    const std::size_t single = cases.all().size();
    cases.add_second_faults({{1, {produce, alter}}}, {produce});
    ASSERT_GT(cases.all().size(), single);
    for (std::size_t i = single; i < cases.all().size(); ++i) {
        EXPECT_EQ(cases.all()[i].step.api, "AlterPartition");
        EXPECT_EQ(cases.plan(i).faults,
                  std::vector({cases.plan(1).faults[0], cases.all()[i].fault.plan}));
    }
}

TEST(AfterRecovery, ends_the_faults_phase_only_after_all_faults_and_planned_clients) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.phases.faults = 100_s;
    plan.phases.after_recovery = 1_s;
    const auto length = [&] { return attempt(plan).stats.virtual_time; };
    EXPECT_LT(length(), 20_s);
    plan.faults = {fault_at(15_s, fault::Crash{"broker-1"}, 5_s)};
    EXPECT_GT(length(), 20_s);
    EXPECT_LT(length(), 40_s);
    plan.consumers[0].membership->leaves = 40_s;
    EXPECT_GT(length(), 40_s);
    EXPECT_LT(length(), 60_s);
}

}  // namespace
}  // namespace assize::scenarios
