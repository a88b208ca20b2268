#include "scenarios/run/workloads/pipeline/pipeline_workload.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/scenarios/run/only_guarantees.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// The outputs that a consumer of committed records got from the pipeline, by their input.
std::map<std::string, std::string> outputs_by_input(const Recorded& run) {
    std::map<std::string, std::string> output_of_send;
    for (const std::size_t i : run.all("record_transformed")) {
        const std::string send =
            std::string(run.log.process_of(i)) + "/" + std::to_string(*run.log.number(i, "send"));
        output_of_send[send] = *run.log.text(i, "output");
    }
    std::map<std::string, std::string> outputs;
    for (const std::size_t i : run.all_by("record_delivered", "reader-2")) {
        const auto output = output_of_send.find(std::string(*run.log.text(i, "value")));
        if (output == output_of_send.end()) continue;
        const std::string input = output->second.substr(0, output->second.find('/'));
        EXPECT_TRUE(outputs.emplace(input, output->second).second) << input << " counts twice";
    }
    return outputs;
}

/// Expects that each acknowledged order took effect once, as the next of its key.
void expect_exactly_once(const Recorded& run) {
    EXPECT_TRUE(run.result.errors.empty()) << run.result.errors.front().what;
    const auto outputs = outputs_by_input(run);
    std::set<std::string> orders;
    for (const std::size_t i : run.all_by("record_delivered", "reader-1")) {
        const std::string partition(*run.log.text(i, "partition"));
        if (!partition.starts_with("orders-")) continue;
        orders.insert(partition + "@" + std::to_string(*run.log.number(i, "offset")));
    }
    EXPECT_EQ(outputs.size(), orders.size());
    for (const std::string& order : orders) EXPECT_TRUE(outputs.contains(order)) << order;
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(PipelineWorkload, transforms_each_record_once) {
    const Recorded run = record(plan_with_pipeline());
    expect_exactly_once(run);
    EXPECT_GE(run.count("transaction_ended"), 10u);
}

TEST(PipelineWorkload, repeats_what_it_has_aborted) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().abort_ratio = sim::Chance::percent(40);
    const Recorded run = record(plan);
    expect_exactly_once(run);
    EXPECT_GT(run.count("record_transformed"), outputs_by_input(run).size());
}

TEST(PipelineWorkload, begins_behind_deleted_inputs_without_breaking_a_guarantee) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().joins = {2_s, 2_s};
    plan.faults = {fault_at(1_s, fault::DeleteRecords{"orders-0"})};
    EXPECT_EQ(run(plan).verdict.result, checkers::Result::kHeld);
}

TEST(PipelineWorkload, cannot_restore_states_from_deleted_results) {
    Plan plan = plan_with_pipeline();
    plan.faults = {fault_at(2_s, fault::Crash{"accounting-1"}, 500_ms),
                   fault_at(2_s, fault::Crash{"accounting-2"}, 500_ms),
                   fault_at(2200_ms, fault::DeleteRecords{"totals-0"}),
                   fault_at(2200_ms, fault::DeleteRecords{"totals-1"})};
    const checkers::Verdict verdict = run(plan, only_guarantees()).verdict;
    EXPECT_EQ(verdict.result, checkers::Result::kHeld) << "it is not promised";
    ASSERT_FALSE(verdict.run_impact.impacts.empty());
    EXPECT_EQ(verdict.run_impact.impacts.front().impact, checkers::Impact::kWrong);
}

TEST(PipelineWorkload, is_rejected_with_a_timeout_above_the_maximum) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().producer_config["transaction.timeout.ms"] = "900001";
    plan.phases.healing.within = 10_s;
    const checkers::Verdict verdict = run(plan, only_guarantees()).verdict;
    EXPECT_NE(verdict.result, checkers::Result::kViolated);
    ASSERT_FALSE(verdict.run_impact.impacts.empty());
    const checkers::ImpactTotal& impact = verdict.run_impact.impacts.back();
    EXPECT_EQ(impact.impact, checkers::Impact::kRefused);
    EXPECT_THAT(impact.sentence,
                ::testing::StartsWith("accounting-1 got the error INVALID_TRANSACTION_TIMEOUT"));
}

TEST(PipelineWorkload, restores_the_states_of_keys_that_it_takes_over) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().joins = {0_s, 2_s};
    plan.faults = {fault_at(3_s, fault::Crash{"member(accounting, 0)"})};
    expect_exactly_once(record(plan));
}

/// The moment at which accounting-1 has an open transaction with that epoch, or a committed one.
AtEvent when_transaction_is(std::string state, std::string epoch) {
    return {.when = {.event = "transaction_state_changed",
                     .fields = {{"transactional_id", "accounting-1"},
                                {"to", std::move(state)},
                                {"producer_epoch", std::move(epoch)}}}};
}

// accounting-1 stands still when its transaction has offsets, and no output is written yet. It
// commits when it goes on, and crashes. By then accounting-2 has had its partitions for seconds,
// but must not have restored the states of their keys.
TEST(PipelineWorkload, restores_states_after_the_last_transaction_of_the_former_owner) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) {
        Plan plan = plan_with_pipeline(seed);
        for (ProducerPlan& each : plan.producers) each.config["linger.ms"] = "400";
        plan.pipelines.front().commit_leader_epoch = false;  // Else it flushes before the offsets.
        plan.pipelines.front().records_per_transaction = 4;
        plan.phases.faults = 12_s;
        plan.faults = {{.action = fault::Pause{"accounting-1"},
                        .begins = when_transaction_is("Ongoing", "5"),
                        .lasts = 6_s},
                       {.action = fault::Crash{"accounting-1"},
                        .begins = when_transaction_is("PrepareCommit", "6"),
                        .lasts = 4_s}};
        expect_exactly_once(record(plan));
    }
}

TEST(PipelineWorkload, repeats_records_if_its_consumer_commits_the_offsets) {
    Plan plan = plan_with_pipeline();
    plan.pipelines.front().offsets = PipelineOffsets::kByConsumer;
    plan.faults = {
        {.action = fault::Crash{"accounting-1"},
         .begins = AtEvent{.when = {.event = "transaction_ended", .by = "accounting-1", .nth = 4}},
         .lasts = 1_s}};
    const Recorded run = record(plan);

    EXPECT_TRUE(run.result.errors.empty());
    std::multiset<std::string> inputs;
    for (const std::size_t i : run.all("record_transformed")) {
        const std::string output(*run.log.text(i, "output"));
        inputs.insert(output.substr(0, output.find('/')));
    }
    EXPECT_GT(inputs.size(), std::set<std::string>(inputs.begin(), inputs.end()).size());
}

}  // namespace
}  // namespace assize::scenarios
