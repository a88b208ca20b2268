// Each row of the table of advice is tested by two runs of a plan: one that does the harm, and one
// with the values that the rows of these keys propose, without it.

#include <gtest/gtest.h>

#include <algorithm>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/explain/advice/advice_row.h"
#include "scenarios/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/advice/harmful_plans.h"
#include "tests/scenarios/advice/with_advice.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios {
namespace {

using checkers::Advice;
using checkers::Impact;
using checkers::ImpactTotal;
using checkers::Verdict;

struct AdviceCase {
    std::string_view name;
    Impact impact;
    std::vector<std::string_view> keys;
    Plan (*plan)() = nullptr;  // Null: the file of the library that has this name.
};
void PrintTo(const AdviceCase& one, std::ostream* out) {
    *out << one.name;
}

Plan plan_for(const AdviceCase& one) {
    return one.plan ? one.plan() : plan_of(read_library_file(std::string(one.name)), 1);
}

std::vector<AdviceCase> all_cases() {
    return {
        {"acks_one", Impact::kLost, {"acks"}, harmful::acks_one},
        {"unclean_election_loses", Impact::kLost, {"unclean.leader.election.enable"}},
        {"one_replica", Impact::kLost, {"replication.factor"}, harmful::one_replica},
        {"min_isr_one", Impact::kLost, {"min.insync.replicas"}, harmful::min_isr_one},
        {"last_replica_standing", Impact::kLost, {"eligible.leader.replicas.version"}},
        {"read_uncommitted_sees_aborted", Impact::kTorn, {"isolation.level"}},
        {"late_end_txn_v1", Impact::kTorn, {"transaction.version"}},
        {"reset_to_latest", Impact::kSkipped, {"auto.offset.reset"}, harmful::reset_to_latest},
        {"at_most_once", Impact::kSkipped, {"commitSync()"}},
        {"auto_commit_skips", Impact::kSkipped, {"enable.auto.commit"}},
        {"retention_overtakes_consumer", Impact::kSkipped, {"retention.ms"}},
        {"little_retention_bytes",
         Impact::kSkipped,
         {"retention.bytes"},
         harmful::little_retention_bytes},
        {"retries_duplicate", Impact::kRepeated, {"enable.idempotence"}},
        {"retries_with_acks_one",
         Impact::kRepeated,
         {"enable.idempotence", "acks"},
         harmful::retries_with_acks_one},
        {"pipeline_without_offsets_in_transaction",
         Impact::kRepeated,
         {"sendOffsetsToTransaction()"}},
        {"pipeline_without_group_metadata", Impact::kRepeated, {"ConsumerGroupMetadata"}},
        {"in_flight_reorders", Impact::kReordered, {"max.in.flight.requests.per.connection"}},
        {"one_replica_stays_down",
         Impact::kStuck,
         {"replication.factor"},
         harmful::one_replica_stays_down},
        {"hanging_transaction_v0", Impact::kStuck, {"transaction.partition.verification.enable"}},
        {"large_records",
         Impact::kRefused,
         {"max.request.size", "max.message.bytes"},
         harmful::large_records},
        {"short_timeouts",
         Impact::kRefused,
         {"delivery.timeout.ms", "request.timeout.ms"},
         harmful::short_timeouts},
        {"rare_heartbeats",
         Impact::kUnstable,
         {"broker.heartbeat.interval.ms"},
         harmful::rare_heartbeats},
    };
}

const ImpactTotal* find(const Verdict& verdict, Impact impact) {
    const auto found = std::ranges::find(verdict.run_impact.impacts, impact, &ImpactTotal::impact);
    return found == verdict.run_impact.impacts.end() ? nullptr : &*found;
}

/// Says what a run did to its users, for messages.
std::string harms_in(const Verdict& verdict) {
    std::string text;
    for (const ImpactTotal& each : verdict.run_impact.impacts) {
        text += std::string(to_string(each.impact)) + " " + std::to_string(each.records) + " of " +
                std::to_string(each.of) + " " + each.what + " (" + each.property + each.sentence +
                ")\n";
    }
    for (const Advice& each : verdict.advice) {
        text += each.where + ": " + each.key + " " + each.present + " -> " + each.proposed + "\n";
    }
    return text;
}

class AdviceTest : public testing::TestWithParam<AdviceCase> {};

TEST_P(AdviceTest, the_harm_is_gone_with_the_proposed_values) {
    Plan plan = plan_for(GetParam());
    const Verdict affected = run(plan).verdict;
    ASSERT_TRUE(find(affected, GetParam().impact)) << harms_in(affected);
    for (const std::string_view key : GetParam().keys) {
        int count = 0;
        for (const Advice& advice : affected.advice) {
            if (advice.key != key) continue;
            plan = with_advice(std::move(plan), advice);
            count += 1;
        }
        EXPECT_GT(count, 0) << key << " is not proposed:\n" << harms_in(affected);
    }
    const RunResult advised = run(plan);
    for (const RunError& error : advised.errors) ADD_FAILURE() << error.what;
    EXPECT_FALSE(find(advised.verdict, GetParam().impact)) << harms_in(advised.verdict);
}

INSTANTIATE_TEST_SUITE_P(All, AdviceTest, testing::ValuesIn(all_cases()),
                         [](const auto& one) { return std::string(one.param.name); });

TEST(AdviceTable, each_row_has_a_case) {
    std::set<std::pair<Impact, std::string_view>> tested;
    for (const AdviceCase& each : all_cases()) {
        for (const std::string_view key : each.keys) tested.emplace(each.impact, key);
    }
    for (const checkers::AdviceRow& row : checkers::advice_table()) {
        EXPECT_TRUE(tested.contains({row.impact, row.key}))
            << to_string(row.impact) << " " << row.key;
    }
}

}  // namespace
}  // namespace assize::scenarios
