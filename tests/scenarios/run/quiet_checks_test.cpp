#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/planted_bug_list.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;
using checkers::Result;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

/// The producers of the small plans stop at 4 s.
Plan with_checks(Plan plan, std::vector<sim::Duration> checks = {6_s}) {
    plan.phases.faults = 40_s;
    plan.phases.checks = std::move(checks);
    return plan;
}

checkers::Status status_from_outside(const Plan& plan, std::string_view guarantee) {
    return run(plan, {.sees_nodes = false}).verdict.find(guarantee)->status;
}

TEST(QuietChecks, account_for_all_records_of_a_healthy_run) {
    for (const Plan& plan :
         {small_plan(), plan_with_group(Commits::kAfter), plan_with_transactions()}) {
        const Recorded checked = record(with_checks(plan, {2_s, 10_s}));
        EXPECT_EQ(checked.result.verdict.result, Result::kHeld);
        EXPECT_THAT(checked.texts("quiet_check_ended", "problem"), ElementsAre("", ""));
        EXPECT_EQ(checked.log.number(checked.all("quiet_check_ended").back(), "records"),
                  checked.result.stats.records_acked);
    }
}

TEST(QuietChecks, see_an_early_deletion_that_is_due_by_the_end) {
    Plan plan = with_checks(small_plan(), {8_s});
    plan.cluster.settings["log.initial.task.delay.ms"] = "1000";
    plan.cluster.settings["log.retention.check.interval.ms"] = "1000";
    plan.topics[0].config["retention.ms"] = "25000";
    plan.consumers.clear();
    const Plan healthy = with_checks(plan, {8_s, 35_s});
    EXPECT_THAT(record(healthy).texts("quiet_check_ended", "problem"), ElementsAre("", ""));

    plan.cluster.bug = model::PlantedBug::kRetentionBeforeDue;
    EXPECT_EQ(status_from_outside(plan, "durability.acked-survives"), checkers::Status::kViolated);
    plan.phases.checks.clear();
    EXPECT_EQ(status_from_outside(plan, "durability.acked-survives"), checkers::Status::kHeld);
}

TEST(QuietChecks, see_a_wrong_committed_offset_that_no_member_fetches) {
    for (const Plan& base : {plan_with_group(Commits::kAfter), plan_with_pipeline()}) {
        Plan plan = with_checks(base);
        EXPECT_EQ(run(plan, {.sees_nodes = false}).verdict.result, Result::kHeld);
        plan.cluster.bug = model::PlantedBug::kFetchedOffsetTooHigh;
        EXPECT_EQ(status_from_outside(plan, "group.offsets-survive"), checkers::Status::kViolated);
        plan.phases.checks.clear();
        EXPECT_EQ(status_from_outside(plan, "group.offsets-survive"), checkers::Status::kHeld);
    }
}

TEST(QuietChecks, accept_compaction_that_keeps_the_latest_value_of_each_key) {
    Plan plan = with_checks(small_plan(), {20_s});
    plan.cluster.settings["log.cleaner.backoff.ms"] = "300";
    plan.topics[0].config.insert({{"cleanup.policy", "compact"},
                                  {"segment.ms", "300"},
                                  {"delete.retention.ms", "2000"},
                                  {"min.cleanable.dirty.ratio", "0.01"}});
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& each : producer.sends) {
            if (each.key == "key-0" && each.at > 2_s) each.value_bytes = kTombstone;
        }
    }
    const Recorded checked = record(plan);
    EXPECT_GT(checked.count("log_cleaned"), 0U);
    EXPECT_THAT(checked.texts("quiet_check_ended", "problem"), ElementsAre(""));
}

/// Returns the problem of the only check, after expecting that it has ended the faults.
std::string problem_that_ends(Plan plan) {
    plan.faults.push_back(fault_at(35_s, fault::Pause{"broker-3"}, 1_s));
    const Recorded checked = record(plan);
    EXPECT_EQ(checked.count("fault_began"), plan.faults.size() - 1);
    EXPECT_EQ(checked.result.verdict.result, Result::kUndecided);
    EXPECT_TRUE(checked.result.errors.empty()) << "the last fault is not the scenario's mistake";
    EXPECT_THAT(checked.result.verdict.unknowns, Contains(HasSubstr("a check ended the faults")));
    return checked.texts("quiet_check_ended", "problem").at(0);
}

TEST(QuietChecks, end_the_faults_if_the_cluster_does_not_recover) {
    Plan plan = with_checks(small_plan());
    plan.faults = {fault_at(5_s, fault::Crash{"broker-1"})};
    EXPECT_THAT(problem_that_ends(plan), HasSubstr("the cluster has not recovered"));
}

TEST(QuietChecks, end_the_faults_if_a_transaction_stays_open) {
    Plan plan = with_checks(plan_with_transactions());
    plan.faults = {fault_at(1130_ms, fault::Pause{"producer-1"})};
    EXPECT_THAT(problem_that_ends(plan), HasSubstr("a transaction stays open in orders-"));
}

TEST(QuietChecks, end_the_faults_if_a_consumer_stays_behind) {
    Plan plan = with_checks(small_plan());
    plan.faults = {fault_at(1_s, fault::Pause{"consumer-1"})};
    EXPECT_THAT(problem_that_ends(plan), HasSubstr("the consumers have not caught up"));
}

TEST(QuietChecks, are_not_overruled_by_a_violation_that_the_scenario_accepts) {
    Plan plan = with_checks(plan_with_transactions());
    for (ConsumerPlan& each : plan.consumers) each.config["isolation.level"] = "read_uncommitted";
    plan.faults = {fault_at(5_s, fault::Crash{"broker-1"})};
    EXPECT_THAT(problem_that_ends(plan), HasSubstr("the cluster has not recovered"));
}

TEST(QuietChecks, come_before_the_early_end_after_a_recovery) {
    Plan plan = with_checks(small_plan(), {10_s, 30_s});
    plan.phases.after_recovery = 1_s;
    EXPECT_THAT(record(plan).texts("quiet_check_ended", "problem"), ElementsAre("", ""));
}

TEST(QuietChecks, do_not_wait_until_a_group_finds_a_new_partition) {
    Plan plan = with_checks(plan_with_group(Commits::kAfter));
    for (ConsumerPlan& each : plan.consumers) each.config["metadata.max.age.ms"] = "60000";
    plan.faults = {fault_at(1_s, fault::AddPartitions{"orders", 5})};
    EXPECT_THAT(record(plan).texts("quiet_check_ended", "problem"), ElementsAre(""));
}

TEST(QuietChecks, make_a_run_undecided_in_which_almost_nothing_is_written) {
    Plan plan = with_checks(small_plan());
    plan.topics[0].config["max.message.bytes"] = "1000";
    for (ProducerPlan& producer : plan.producers) {
        for (SendPlan& each : producer.sends) each.value_bytes = each.at < 200_ms ? 100 : 2000;
    }
    EXPECT_THAT(problem_that_ends(plan), HasSubstr("the producers have written only"));
}

}  // namespace
}  // namespace assize::scenarios
