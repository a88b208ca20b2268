#include "scenarios/search/batch/differences.h"

#include <gtest/gtest.h>

#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using Signatures = std::vector<std::string>;

Signatures signatures_of_differences(const Symptoms& real, const RunAgain& run_again) {
    const std::vector<Failure> failures = differences_from_model(real, run_again).value();
    Signatures signatures;
    for (const Failure& each : failures) signatures.push_back(each.signature);
    return signatures;
}

TEST(DifferencesFromModel, are_found_in_both_directions) {
    const Symptoms real{Symptom{"both"}, Symptom{"NOT_COORDINATOR", "call_failed"}};
    const Symptoms model{Symptom{"both"}, Symptom{"order.key"}};
    EXPECT_EQ(
        signatures_of_differences(real, [&](bool is_real, auto) { return is_real ? real : model; }),
        (Signatures{"only-real-NOT_COORDINATOR-in-call_failed", "only-model-order.key"}));
}

TEST(DifferencesFromModel, exclude_what_depends_on_the_seed) {
    const Symptoms real{Symptom{"x"}};
    const Symptoms model{Symptom{"y"}};
    const auto last_seed_agrees = [&](bool is_real, std::uint64_t offset) {
        EXPECT_FALSE(is_real) << "no second real run is needed";
        return offset == kSeedsOfComparison - 1 ? real : model;
    };
    EXPECT_EQ(signatures_of_differences(real, last_seed_agrees), Signatures{});
    EXPECT_EQ(signatures_of_differences(real, [&](bool, auto) { return model; }), Signatures{});
}

TEST(DifferencesFromModel, are_unknown_if_a_run_has_no_verdict) {
    EXPECT_FALSE(differences_from_model({Symptom{"x"}}, [](bool is_real, auto) {
        return is_real ? std::nullopt : std::optional(Symptoms{});
    }));
}

TEST(RunForSymptoms, records_the_errors_of_clients) {
    Plan plan = small_plan();
    const fault::Message held{.api = "Produce", .fate = fault::Message::Fate::kHold};
    plan.faults = {fault_at(sim::Duration::zero(), held)};
    Symptoms symptoms;
    run_for_symptoms(plan, {}, symptoms);
    EXPECT_TRUE(symptoms.contains(Symptom{"REQUEST_TIMED_OUT", "producer_batch_retried"}));
}

Plan plan_with_commits(const fault::Message& action) {
    const Scenario scenario = read_library_file("coordinator_moves_offset_goes_back");
    Plan plan = plan_of(scenario, scenario.seed);
    plan.faults = {plan.faults.front()};
    plan.faults.front().action = action;
    return plan;
}

TEST(RunForSymptoms, records_the_error_of_a_commit_that_succeeds_after_a_retry) {
    fault::Message rejected{.api = "OffsetCommit", .fate = fault::Message::Fate::kError};
    rejected.count = 1;
    rejected.error = "NOT_COORDINATOR";
    const Plan plan = plan_with_commits(rejected);
    Symptoms symptoms;
    run_for_symptoms(plan, {.sees_nodes = false}, symptoms);
    EXPECT_EQ(symptoms, (Symptoms{Symptom{"NOT_COORDINATOR", "OffsetCommit"}}));
}

TEST(RunForSymptoms, records_a_commit_without_a_response) {
    using enum fault::Message::Side;
    for (const auto side : {kRequest, kResponse}) {
        fault::Message dropped{.api = "OffsetCommit", .side = side};
        dropped.count = 1;
        const Plan plan = plan_with_commits(dropped);
        Symptoms symptoms;
        run_for_symptoms(plan, {.sees_nodes = false}, symptoms);
        EXPECT_TRUE(symptoms.contains(Symptom{"NO_RESPONSE", "OffsetCommit"}));
    }
}

}  // namespace
}  // namespace assize::scenarios
