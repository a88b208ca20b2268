#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <functional>
#include <string>

#include "model/planted_bug_list.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/search/batch/shrink/candidates.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "scenarios/testing/any_plan.h"

namespace assize::scenarios {
namespace {

/// Finds a plan for which a property fails, and shrinks and prints it as RapidCheck does. Returns
/// the printed plan. rc::check() is not used, because it neither takes a seed nor returns the plan.
Plan counterexample_of(const rc::Gen<Plan>& plans, const std::function<bool(const Plan&)>& holds) {
    rc::Random random(1);
    const auto draw = [&](int size) {
        // These are the random numbers that rc::check() gives to the first generator of a case.
        return plans(random.split().split(), size);
    };
    rc::Shrinkable<Plan> plan = draw(0);
    for (int size = 1; size <= rc::kNominalSize && holds(plan.value()); ++size) plan = draw(size);
    EXPECT_FALSE(holds(plan.value()));
    const std::string text =
        rc::toString(rc::shrinkable::findLocalMin(plan, std::not_fn(holds)).first);
    EXPECT_NE(text.find("assize run plan.toml"), std::string::npos);
    return read_plan(text, "").value();
}

bool has_no_faults(const Plan& plan) {
    return plan.faults.empty();
}

/// Also drops the faults that name one of these consumers, or their group if it becomes empty.
Plan without_consumers(const Plan& plan, std::size_t begin, std::size_t end) {
    return without(plan, *std::ranges::find(all_parts(), "consumers", &Parts::name), begin, end);
}

TEST(Generators, keep_only_the_consumers_that_the_rejected_fault_needs) {
    const Plan plan = counterexample_of(rc::gen::arbitrary<Plan>(), has_no_faults);
    EXPECT_EQ(plan.faults.size(), 1u);
    EXPECT_EQ(count_records(plan), 0u);
    for (std::size_t i = 0; i < plan.consumers.size(); ++i) {
        EXPECT_TRUE(has_no_faults(without_consumers(plan, i, i + 1))) << to_toml(plan);
    }
}

TEST(Generators, shrink_a_plan_to_the_fault_that_a_property_rejects) {
    const auto all_faults_need_consumers = [](const Plan& each) {
        return has_no_faults(without_consumers(each, 0, each.consumers.size()));
    };
    const Plan plan = counterexample_of(rc::gen::arbitrary<Plan>(), all_faults_need_consumers);
    EXPECT_EQ(plan.faults.size(), 1u);
    EXPECT_EQ(count_records(plan), 0u);
    EXPECT_TRUE(plan.consumers.empty());
}

TEST(Generators, keep_the_given_cluster_while_shrinking) {
    const Scenario ours{.name = "ours",
                        .cluster = {.brokers = 5, .config = {{"num.replica.fetchers", "2"}}}};
    const Plan plan = counterexample_of(gen::plan(ours.cluster), has_no_faults);
    EXPECT_EQ(plan.faults.size(), 1u);
    EXPECT_EQ(count_records(plan), 0u);
    EXPECT_TRUE(plan.cluster == plan_of(ours, 1).cluster);
}

TEST(Generators, shrink_a_rule_of_billions_of_records_to_a_short_list) {
    const std::string text = R"(
        phases = { faults = "2d" }
        topic = [{ name = "orders" }]
        producer = [{ topic = "orders", rate = 100000 }])";
    Plan plan = plan_of(read_scenario(text, "ours.toml").value(), 1);
    Candidates candidates(plan, {.may_run_plan = false});
    for (auto next = candidates.next(1); !next.empty(); next = candidates.next(1)) {
        if (expected_sends(next[0].producers) < 500) continue;
        plan = next[0];
        candidates.accept(plan, 0);
        if (count_records(plan) > 0) break;
    }
    EXPECT_FALSE(plan.producers.at(0).rule);
    EXPECT_GE(count_records(plan), 500u);
    EXPECT_LT(count_records(plan), 11'000u);
}

TEST(Generators, shrink_a_plan_that_finds_a_planted_bug) {
    Scenario ours = read_scenario(R"(
        cluster = { brokers = 3, controllers = 1 }
        phases = { faults = "3s" }
        topic = [{ name = "orders" }]
        producer = [{ topic = "orders", rate = 5 }]
        consumer = [{ topics = ["orders"] }]
    )",
                                  "ours.toml")
                        .value();
    ours.bug = model::PlantedBug::kSkipRecordOnFetch;
    const auto holds = [](const Plan& plan) { return run_in_worker(plan, {}).failures.empty(); };
    const Plan plan = counterexample_of(gen::faults(ours), holds);
    EXPECT_FALSE(holds(plan));
    EXPECT_LE(plan.faults.size(), 1u);
    EXPECT_LE(count_records(plan), 3u);
    EXPECT_TRUE(plan.cluster == plan_of(ours, 1).cluster);
    EXPECT_EQ(plan.consumers.size(), 1u);
}

RC_GTEST_PROP(Generators, give_valid_plans_for_any_cluster, ()) {
    const ClusterScenario small{.brokers = *rc::gen::element(1, 2)};
    for (const ClusterScenario& cluster : {*gen::cluster(), small}) {
        const auto read = read_plan(to_toml(*gen::plan(cluster)), "");
        if (!read) RC_FAIL(to_string(read.error()));
    }
}

}  // namespace
}  // namespace assize::scenarios
