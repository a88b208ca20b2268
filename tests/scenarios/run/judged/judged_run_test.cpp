#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "checkers/properties/property.h"
#include "scenarios/run/run.h"
#include "tests/checkers/state/scoped_packing.h"
#include "tests/scenarios/run/plans.h"

namespace assize::checkers {
namespace {

using namespace scenarios;
using namespace sim::literals;

Verdict judged(const Plan& plan) {
    RunResult result = run(plan);
    for (const RunError& error : result.errors) ADD_FAILURE() << error.what;
    EXPECT_FALSE(result.crash) << *result.crash;
    return std::move(result.verdict);
}

Status status(const Verdict& verdict, Property property) {
    return verdict.find(property)->status;
}

void all_to_one(Plan& plan, const char* acks) {
    for (ProducerPlan& producer : plan.producers) {
        producer.config["acks"] = acks;
        for (SendPlan& send : producer.sends) send.partition = 0;
    }
    plan.topics[0].assignment = {{1, 2, 3}, {2, 3, 1}};
}

TEST(JudgedRun, a_quiet_run_holds) {
    const Verdict verdict = judged(small_plan());
    EXPECT_EQ(verdict.result, Result::kHeld);
    EXPECT_EQ(status(verdict, Property::kAckedSurvives), Status::kHeld);
    EXPECT_EQ(status(verdict, Property::kSendsEnd), Status::kHeld);
    EXPECT_EQ(status(verdict, Property::kConsumersCatchUp), Status::kHeld);
    EXPECT_EQ(status(verdict, Property::kClusterRecovers), Status::kVacuous);
}

TEST(JudgedRun, brokers_may_delete_by_a_retention_of_their_own) {
    Plan plan = small_plan();
    plan.cluster.settings["log.retention.check.interval.ms"] = "200";
    plan.topics[0].config["segment.ms"] = "300";
    for (model::NodeConfig& node : plan.cluster.nodes) node.settings["log.retention.ms"] = "1000";
    const Verdict verdict = judged(plan);
    EXPECT_GT(verdict.find(Property::kAckedSurvives)->exposure.at("deleted"), 0);
    EXPECT_EQ(verdict.result, Result::kHeld);
}

TEST(JudgedRun, clients_have_the_time_of_the_brokers_even_after_a_long_start) {
    Plan plan = small_plan();
    for (model::NodeConfig& node : plan.cluster.nodes) node.start_up = 20_s;
    plan.topics[0].config["message.timestamp.before.max.ms"] = "5000";
    EXPECT_EQ(status(judged(plan), Property::kAckedSurvives), Status::kHeld);
}

TEST(JudgedRun, a_run_whose_leader_crashes_holds) {
    Plan plan = small_plan();
    all_to_one(plan, "all");
    plan.faults = {fault_at(1_s, fault::Crash{"leader(orders-0)"}, 2_s)};
    const Verdict verdict = judged(plan);
    EXPECT_EQ(verdict.result, Result::kHeld);
    EXPECT_EQ(status(verdict, Property::kAckedSurvives), Status::kHeld);
    EXPECT_EQ(status(verdict, Property::kClusterRecovers), Status::kHeld);
    EXPECT_EQ(status(verdict, Property::kLeaderCompleteness), Status::kHeld);
}

TEST(JudgedRun, with_acks_one_a_leader_cut_off_takes_records_along) {
    Plan plan = small_plan();
    all_to_one(plan, "1");
    plan.faults = {fault_at(1_s, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
                   fault_at(2_s, fault::Crash{"broker-1"}, 3_s)};
    const Verdict verdict = judged(plan);
    EXPECT_EQ(verdict.result, Result::kViolated);
    const PropertyVerdict& durability = *verdict.find(Property::kAckedSurvives);
    EXPECT_EQ(durability.status, Status::kViolated);
    EXPECT_EQ(durability.guaranteed, Guaranteed::kNo);
    EXPECT_GE(durability.witness.size(), 4u);
    EXPECT_LE(durability.witness.size(), 7u);
}

TEST(JudgedRun, with_acks_all_a_partitioned_leader_loses_no_records) {
    Plan plan = small_plan();
    all_to_one(plan, "all");
    plan.faults = {fault_at(1_s, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
                   fault_at(2_s, fault::Crash{"broker-1"}, 3_s)};
    const Verdict verdict = judged(plan);
    EXPECT_EQ(verdict.result, Result::kHeld);
    EXPECT_EQ(status(verdict, Property::kAckedSurvives), Status::kHeld);
}

/// KIP-966, without ELR: the last in sync loses its power, and who has all follows it.
TEST(JudgedRun, the_last_replica_standing_loses_what_was_not_guaranteed) {
    Plan plan = small_plan();
    plan.cluster.features["eligible.leader.replicas.version"] = 0;
    all_to_one(plan, "all");
    plan.phases.faults = 12_s;
    plan.faults = {fault_at(2_s, fault::Crash{"broker-2"}, 8_s),
                   fault_at(2100_ms, fault::Crash{"broker-3"}, 8_s),
                   fault_at(6_s, fault::PowerLoss{"broker-1"}, 1_s)};
    for (auto& node : plan.cluster.nodes)
        node.disk.nothing_unsynced_survives = sim::Chance::percent(100);
    const Verdict verdict = judged(plan);
    const PropertyVerdict& durability = *verdict.find(Property::kAckedSurvives);
    EXPECT_EQ(durability.status, Status::kViolated);
    EXPECT_EQ(durability.guaranteed, Guaranteed::kNo);
}

TEST(JudgedRun, packed_and_plain_entries_give_one_verdict_on_groups_and_pipelines) {
    for (Plan plan : {plan_with_group(Commits::kAuto), plan_with_pipeline()}) {
        all_to_one(plan, "1");
        plan.faults = {fault_at(1_s, fault::Cut{{"broker-1"}, {"broker-2", "broker-3"}}, 1500_ms),
                       fault_at(2_s, fault::Crash{"broker-1"}, 3_s)};
        const auto verdict_with = [&](state::Packing sizes) {
            const ScopedPacking packing(sizes);
            return properties_in_full(judged(plan));
        };
        const std::string plain = verdict_with(ScopedPacking::kNever);
        EXPECT_NE(plain.find("was acknowledged and then lost"), std::string::npos);
        EXPECT_EQ(verdict_with(ScopedPacking::kAtOnce), plain);
    }
}

}  // namespace
}  // namespace assize::checkers
