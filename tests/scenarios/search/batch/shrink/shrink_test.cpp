#include "scenarios/search/batch/shrink/shrink.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <variant>

#include "model/planted_bug_list.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/shrink/ordinary.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// A cluster that acknowledges records too early. The crash of the leader, after its followers were
/// cut off, loses some; the other faults are harmless.
Plan losing_plan() {
    Plan plan = small_plan();
    plan.cluster.bug = model::PlantedBug::kAcknowledgeBeforeIsr;
    plan.faults = {
        fault_at(200_ms, fault::Pause{"consumer-1"}, 300_ms),
        fault_at(700_ms, fault::Cut{.from = {"leader(orders-0)"}, .to = {"followers(orders-0)"}}),
        fault_at(900_ms, fault::Pause{"controller-103"}, 200_ms),
        fault_at(1100_ms, fault::Crash{"leader(orders-0)"}, 2_s),
    };
    return plan;
}

Shrunk shrink_losing_plan(int workers, std::function<void(const Shrunk&)> on_progress = {}) {
    const Plan plan = losing_plan();
    const Outcome outcome = attempt(plan);
    EXPECT_FALSE(outcome.failures.empty());
    if (outcome.failures.empty()) return {};
    return shrink(plan, outcome.failures.front(),
                  {.workers = workers, .on_progress = std::move(on_progress), .wall_seconds = 600});
}

TEST(Shrink, leaves_what_the_failure_needs) {
    std::size_t steps = 0;
    const Shrunk shrunk = shrink_losing_plan(2, [&](const Shrunk&) { ++steps; });
    EXPECT_GT(steps, 5u);
    EXPECT_LE(shrunk.plan.faults.size(), 2u);
    EXPECT_EQ(shrunk.needed.size(), shrunk.plan.faults.size());
    EXPECT_LE(shrunk.plan.cluster.nodes.size(), 4u);
    EXPECT_LT(shrunk.events, shrunk.events_at_first / 2);

    const Outcome again = attempt(shrunk.plan);
    ASSERT_FALSE(again.failures.empty());
    EXPECT_EQ(again.failures.front(), shrunk.failure);

    // The number of workers changes nothing.
    const Shrunk alone = shrink_losing_plan(1);
    EXPECT_EQ(alone.plan, shrunk.plan);
    EXPECT_EQ(alone.tries, shrunk.tries);
}

TEST(Shrink, a_fault_that_stays_but_hits_nothing_is_no_error_of_the_shrunk_plan) {
    Plan plan = small_plan();
    plan.faults = {fault_at(200_ms, fault::Pause{"consumer-1"}, 300_ms),
                   fault_at(1_s, fault::Message{.api = "CreateTopics"}, 1_s)};
    const RunResult before = run(plan);
    ASSERT_EQ(before.errors.size(), 1u);
    // With an equal trace as the condition, no fault can be removed.
    const auto keeps = [&](const Outcome& outcome) {
        return outcome.trace_hash == before.trace_hash;
    };
    const Shrunk shrunk = shrink(plan, {}, {.wall_seconds = 600, .keeps = keeps, .max_tries = 4});
    ASSERT_EQ(shrunk.plan.faults.size(), 2u);
    EXPECT_FALSE(shrunk.plan.faults.front().optional);
    const RunResult after = run(shrunk.plan);
    EXPECT_TRUE(after.errors.empty());
    EXPECT_EQ(after.trace_hash, before.trace_hash);
}

/// Returns a plan with one broker, a power loss, a crash of a producer and a late response.
Plan unusual_plan() {
    Plan plan = small_plan();
    plan = without(plan, *std::ranges::find(all_parts(), "brokers", &Parts::name), 1, 3);
    plan.faults = {
        fault_at(1_s, fault::PowerLoss{"broker-1"}), fault_at(1_s, fault::Crash{"producer-1"}),
        fault_at(1_s, fault::Message{
                          .api = "Produce", .fate = fault::Message::Fate::kDelay, .by = 40_s})};
    return plan;
}

/// Accepts each candidate that keeps the topics, the producers and the faults, until none is left.
Plan shrunk_without_runs(Plan plan, Fixed fixed) {
    for (int steps = 0; steps < 1000; ++steps) {
        const Plan before = plan;
        Candidates candidates(plan, {.fixed = fixed});
        for (auto next = candidates.next(1); !next.empty(); next = candidates.next(1)) {
            if (next[0].faults.size() < plan.faults.size() || next[0].topics.empty() ||
                next[0].phases != plan.phases)
                continue;
            plan = next[0];
            candidates.accept(plan, 0);
        }
        if (plan == before) return plan;
    }
    ADD_FAILURE() << "the steps undo each other";
    return plan;
}

TEST(Shrink, ends_with_three_replicas_and_ordinary_faults) {
    ASSERT_EQ(unusual_plan().topics.at(0).replication_factor, 1);
    const Plan plan = shrunk_without_runs(unusual_plan(), Fixed::kNothing);
    EXPECT_EQ(plan.topics.at(0).replication_factor, kUsualReplicas);
    EXPECT_TRUE(std::holds_alternative<fault::ShutDown>(plan.faults.at(0).action));
    // A producer has no clean shutdown.
    EXPECT_TRUE(std::holds_alternative<fault::Crash>(plan.faults.at(1).action));
    EXPECT_TRUE(std::get<fault::Message>(plan.faults.at(2).action).fate ==
                fault::Message::Fate::kDrop);
}

TEST(Shrink, keeps_the_kinds_of_faults_if_the_cluster_is_fixed) {
    const Plan plan = shrunk_without_runs(unusual_plan(), Fixed::kCluster);
    EXPECT_TRUE(std::holds_alternative<fault::PowerLoss>(plan.faults.at(0).action));
}

TEST(Shrink, tries_only_plans_that_are_the_same_in_a_file) {
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        const Plan plan = draw_plan(seed, {.faults = kShortestFaultsOfSwarm});
        for (const Parts& parts : all_parts()) {
            const Plan smaller = without(plan, parts, 0, parts.count(plan));
            auto back = read_plan(to_toml(smaller), "plan.toml");
            if (!back) continue;
            for (FaultPlan& fault : back->faults) fault.line = 0;
            EXPECT_TRUE(*back == smaller) << "seed " << seed << " without " << parts.name;
        }
    }
}

TEST(Shrink, a_plan_with_the_defaults_of_kafka_keeps_them_in_a_file) {
    Plan plan = small_plan();
    plan.consumers.front().config.erase("auto.offset.reset");
    const auto back = read_plan(to_toml(plan), "plan.toml");
    ASSERT_TRUE(back);
    EXPECT_EQ(back->consumers.front().config.at("auto.offset.reset"), "latest");
}

TEST(Shrink, returns_the_original_plan_if_it_is_interrupted_at_once) {
    const Plan plan = losing_plan();
    const Shrunk shrunk =
        shrink(plan, {.property = "order.partition", .signature = "x", .summary = ""},
               {.interrupted = [] { return true; }});
    EXPECT_EQ(shrunk.plan, plan);
}

}  // namespace
}  // namespace assize::scenarios
