#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "scenarios/run/target/recovery_check.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

struct Healed {
    bool whole;
    std::string lacks;
};

Healed healed(const Recorded& run) {
    const auto ended = run.all("healing_ended");
    if (ended.size() != 1) return {false, "the healing did not end"};
    return {*run.log.flag(ended.front(), "whole"),
            std::string(*run.log.text(ended.front(), "lacks"))};
}

TEST(Healing, of_everything_ends_lasting_faults_and_restarts_crashed_nodes) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Crash{"brokers"}),
                   fault_at(1_s, fault::Cut{{"controllers"}, {"brokers"}}),
                   fault_at(2_s, fault::Pause{"controller-101"})};
    const Recorded run = record(plan);

    EXPECT_TRUE(healed(run).whole) << healed(run).lacks;
    EXPECT_EQ(run.count("fault_ended"), 3u);
    EXPECT_EQ(run.count("final_read_ended"), 2u);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(Healing, restarts_a_broker_that_serves_without_one_of_its_disks) {
    Plan plan = small_plan();
    plan.cluster.settings["log.dirs"] = "/a,/b";
    plan.faults = {
        fault_at(1_s,
                 fault::Disk{"broker-1",
                             {.path = "/a/orders*", .operation = sim::DiskOperation::kWrite}},
                 500_ms),
        fault_at(1_s,
                 fault::Disk{"broker-2",
                             {.path = "/b/orders*", .operation = sim::DiskOperation::kWrite}},
                 500_ms)};
    const Recorded run = record(plan);

    EXPECT_TRUE(healed(run).whole) << healed(run).lacks;
    EXPECT_EQ(run.lives_of("broker-1") + run.lives_of("broker-2"), 4u);
    EXPECT_EQ(run.texts("process_died", "death").front(), "returned");
}

TEST(Healing, creates_a_topic_that_a_random_fault_was_too_late_to_create_again) {
    for (const bool is_drawn : {true, false}) {
        Plan plan = small_plan();
        plan.cluster.settings["auto.create.topics.enable"] = "false";
        plan.faults = {fault_at(1_s, fault::DeleteTopic{"orders"}),
                       fault_at(plan.phases.faults + 1_s, fault::CreateTopic{plan.topics.front()})};
        plan.faults.back().drawn = is_drawn;

        EXPECT_EQ(record(plan).count("final_read_ended"), is_drawn ? 2u : 0u);
    }
}

TEST(Healing, of_a_core_stops_all_other_nodes) {
    Plan plan = small_plan();
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"broker-1", "broker-2", "controller-101", "controller-102"},
                           .within = 60_s};
    const Recorded run = record(plan);

    EXPECT_TRUE(healed(run).whole) << healed(run).lacks;
    EXPECT_EQ(run.all_by("process_died", "broker-3").size(), 1u);
    EXPECT_EQ(run.count("final_read_ended"), 2u);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(Healing, does_not_start_the_nodes_that_stay_down) {
    Plan plan = small_plan();
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"broker-1", "broker-2", "controllers"},
                           .within = 60_s};
    plan.faults = {fault_at(1_s, fault::Crash{"broker-3"})};
    EXPECT_EQ(record(plan).lives_of("broker-3"), 1u);
}

TEST(Healing, names_the_moves_that_cannot_end) {
    Plan plan = small_plan();
    plan.topics.front().assignment = {{1, 2}, {1, 2}};
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"broker-1", "broker-2", "controllers"},
                           .within = 60_s};
    plan.faults = {fault_at(500_ms, fault::Crash{"broker-3"}),
                   fault_at(1_s, fault::Reassign{"orders-0", {1, 2, 3}})};
    const Healed end = healed(record(plan));

    EXPECT_TRUE(end.whole);
    EXPECT_EQ(end.lacks, "orders-0 is still being moved to {1 2 3}: broker-3 is down");
}

TEST(Healing, starts_a_node_that_cannot_run_after_longer_and_longer_pauses) {
    Plan plan = small_plan();
    plan.cluster.nodes.front().disk.capacity_bytes = 64 * 1024;
    const Recorded run = record(plan);

    EXPECT_FALSE(healed(run).whole);
    EXPECT_GT(run.lives_of("broker-1"), 5u);
    EXPECT_LT(run.lives_of("broker-1"), 12u);
}

TEST(Healing, is_exempt_if_the_only_complete_replica_stays_down) {
    Plan plan = small_plan();
    plan.topics.front().assignment = {{3}, {1}};
    plan.topics.front().config = {};
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"broker-1", "broker-2", "controllers"},
                           .within = 10_s};
    const Healed end = healed(record(plan));

    EXPECT_FALSE(end.whole);
    EXPECT_EQ(end.lacks, "orders-0 has no leader");
}

TEST(Healing, can_start_all_nodes_if_the_only_complete_replica_is_down) {
    for (const std::int32_t replica : {2, 3}) {
        Plan plan = small_plan();
        plan.topics.front().assignment = {{replica}, {1}};
        plan.topics.front().config = {};
        plan.phases.healing = {.what = HealingPlan::What::kCore,
                               .core = {"broker-1", "broker-2", "controllers"},
                               .within = 60_s,
                               .heal_all_if_needed = true};
        const Recorded run = record(plan);

        EXPECT_TRUE(healed(run).whole) << healed(run).lacks;
        EXPECT_EQ(run.lives_of("broker-3"), replica == 3 ? 2u : 1u);
        EXPECT_EQ(run.count("final_read_ended"), 2u);
    }
}

TEST(Healing, is_exempt_without_a_majority_of_controllers) {
    Plan plan = small_plan();
    plan.phases.healing = {
        .what = HealingPlan::What::kCore, .core = {"brokers", "controller-101"}, .within = 10_s};
    const Healed end = healed(record(plan));

    EXPECT_FALSE(end.whole);
    EXPECT_EQ(end.lacks, "most of the controllers are down");
}

TEST(Healing, has_no_exemption_for_what_takes_too_long) {
    Plan plan = small_plan();
    plan.phases.healing.within = 100_ms;
    plan.faults = {fault_at(1_s, fault::Crash{"broker-1"})};
    const Healed end = healed(record(plan));

    EXPECT_FALSE(end.whole);
    EXPECT_EQ(end.lacks, "the ISR of orders-0 (and 1 more) is missing broker-1");
}

TEST(Healing, names_only_the_first_and_the_last_problem) {
    Plan plan = small_plan();
    plan.phases.healing.within = 1_ms;
    for (const char* broker : {"broker-1", "broker-2", "broker-3"})
        plan.faults.push_back(fault_at(1_s, fault::Crash{broker}));

    EXPECT_THAT(healed(record(plan)).lacks,
                ::testing::MatchesRegex("broker-1 [^,]*, and [^,]* more problems?\\)"));
}

}  // namespace
}  // namespace assize::scenarios
