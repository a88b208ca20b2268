// The numbers of a consumer group in whole runs.

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"

namespace assize::checkers {
namespace {

Verdict verdict_of_scenario(const std::string& text) {
    const auto scenario = scenarios::read_scenario(text, "test.toml", {});
    if (!scenario) throw std::invalid_argument(to_string(scenario.error()));
    return std::move(scenarios::run(scenarios::plan_of(*scenario, 1)).verdict);
}

std::int64_t sum_of(const GroupSummary& group) {
    return group.processed_once + group.repeated + group.skipped + group.never_seen + group.behind +
           group.before_start;
}

TEST(GroupAccounts, a_running_group_skips_records_of_a_new_partition_with_reset_to_latest) {
    const Verdict verdict = verdict_of_scenario(R"(
        topic = [{ name = "t" }]
        fault = [{ at = "5s", add_partitions = { topic = "t", count = 2 } }]
        [[producer]]
        topic = "t"
        rate = 5
        keys = 20
        config = { "metadata.max.age.ms" = 1000 }
        [[consumer]]
        group = "g"
        topics = ["t"]
        config = { "auto.offset.reset" = "latest", "metadata.max.age.ms" = 20000 })");
    const GroupSummary& group = verdict.groups.at(0);
    EXPECT_GT(group.skipped, 0);
    EXPECT_EQ(sum_of(group), verdict.run_impact.acknowledged);
    ASSERT_EQ(verdict.caveats().size(), 1u);
    EXPECT_EQ(verdict.caveats().front()->id, "reset-to-latest");
    ASSERT_EQ(verdict.advice.size(), 1u);
    EXPECT_EQ(verdict.advice.front().key, "auto.offset.reset");
    EXPECT_EQ(verdict.result, Result::kViolated);
}

TEST(GroupAccounts, records_from_before_a_group_began_are_not_skipped) {
    const Verdict verdict = verdict_of_scenario(R"(
        topic = [{ name = "t", partitions = 3 }]
        producer = [{ topic = "t", rate = 20, keys = 20 }]
        [[consumer]]
        group = "g"
        topics = ["t"]
        joins = "3s"
        config = { "auto.offset.reset" = "latest" })");
    const GroupSummary& group = verdict.groups.at(0);
    EXPECT_EQ(group.skipped, 0);
    EXPECT_GT(group.before_start, 0);
    EXPECT_EQ(sum_of(group), verdict.run_impact.acknowledged);
}

TEST(GroupAccounts, a_slow_group_is_not_stuck) {
    const Verdict verdict = verdict_of_scenario(R"(
        topic = [{ name = "t" }]
        producer = [{ topic = "t", rate = 10 }]
        consumer = [{ group = "g", topics = ["t"], processing = "1s" }])");
    EXPECT_EQ(verdict.result, Result::kHeld);
    EXPECT_TRUE(verdict.run_impact.impacts.empty());
    const GroupSummary& group = verdict.groups.at(0);
    EXPECT_GT(group.behind, 0);
    EXPECT_EQ(sum_of(group), verdict.run_impact.acknowledged);
    EXPECT_NEAR(static_cast<double>(group.backlog.needs / sim::Duration::seconds(1)),
                static_cast<double>(group.behind), 2);
    EXPECT_NEAR(group.backlog.processed_per_second, 1, 0.1);
    EXPECT_NEAR(group.backlog.written_per_second, 10, 2);
    EXPECT_EQ(group.backlog.retention, "retention.ms=604800000");
    EXPECT_FALSE(group.backlog.is_overtaken);
    EXPECT_NEAR(static_cast<double>(group.backlog.retention_after / sim::Duration::seconds(3600)),
                168 / 0.9, 5);
}

TEST(GroupAccounts, a_backlog_has_its_rates_its_latency_and_the_retention_that_comes_first) {
    for (const std::string limit : {"retention.ms", "retention.bytes"}) {
        const bool is_long = limit == "retention.ms";  // Then only a sample of sends is measured.
        const Verdict verdict = verdict_of_scenario(
            "topic = [{ name = 't', config = { '" + limit + "' = 60000 } }]\n" +
            "producer = [{ topic = 't', every = '" + (is_long ? "125us" : "1ms") + R"(' }]
            consumer = [{ group = "g", topics = ["t"], processing = "10ms" }]
            phases = { warm_up = "0s", faults = "10s", within = "10s" }
            cluster.config = { "group.initial.rebalance.delay.ms" = 0 })");
        const RunImpact& impact = verdict.run_impact;
        const double rate = is_long ? 8'000 : 1'000;
        EXPECT_EQ(verdict.result, Result::kHeld);
        EXPECT_NEAR(impact.throughput.acknowledged_per_second, rate, rate / 100);
        EXPECT_NEAR(impact.throughput.processed_per_second, 100, 5);
        EXPECT_NEAR(static_cast<double>(impact.throughput.lag), 10 * (rate - 100), 150);
        // Record n is sent after n / rate seconds, and processed after n / 100.
        const auto processed = static_cast<double>(verdict.groups.at(0).processed_once);
        const LatencySummary& latency = impact.end_to_end.at(0);
        EXPECT_NEAR(static_cast<double>(latency.sends), processed, 2);
        EXPECT_NEAR(static_cast<double>(latency.median / sim::Duration::milliseconds(1)),
                    processed / 2 * (10 - 1000 / rate), 1'000);
        EXPECT_EQ(verdict.groups.at(0).backlog.retention, limit + "=60000");
        EXPECT_TRUE(verdict.groups.at(0).backlog.is_overtaken);
    }
}

TEST(GroupAccounts, a_group_that_only_repeats_records_is_stuck) {
    const Verdict verdict = verdict_of_scenario(R"(
        topic = [{ name = "t" }]
        producer = [{ topic = "t", rate = 100, records = 100 }]
        [[consumer]]
        group = "g"
        topics = ["t"]
        processing = "300ms"
        config = { "max.poll.interval.ms" = 10000, "max.poll.records" = 50 })");
    EXPECT_TRUE(verdict.find(Property::kConsumersCatchUp)->has_violation());
    EXPECT_EQ(verdict.groups.at(0).backlog.needs, sim::Duration::zero());
}

}  // namespace
}  // namespace assize::checkers
