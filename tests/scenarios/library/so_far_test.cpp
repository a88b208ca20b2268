// The verdict of a run that goes on, for some scenarios of the library. $ASSIZE_SO_FAR has other
// names, separated by spaces.

#include <gtest/gtest.h>

#include <cstdlib>
#include <iterator>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "reports/json/verdict_json.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios {
namespace {

struct AskedRun {
    RunResult result;
    std::set<std::string> accused;  // The properties that were violated at any moment.
    std::set<std::string> doubted;
    std::int64_t lost = 0;  // In the last answer before the final read.
};

/// Asks four times in a virtual second, with a search of all records each second.
AskedRun run_and_ask(const Plan& plan) {
    AskedRun asked;
    RunSoFar* so_far = nullptr;
    checkers::Verdict searched;
    std::int64_t steps = 0;
    RunOptions options{.on_begin = [&](RunSoFar& run) { so_far = &run; }};
    options.interrupted = [&] {
        if (steps++ % 25 != 0) return false;
        const bool searches = steps % 100 == 1;
        const checkers::Verdict verdict = so_far->decide(searches ? nullptr : &searched).verdict;
        if (searches) searched = verdict;
        for (const checkers::PropertyVerdict& each : verdict.properties) {
            if (each.has_violation()) asked.accused.insert(each.name);
            if (each.status == checkers::Status::kUndecided) asked.doubted.insert(each.name);
        }
        const sim::Duration now = so_far->figures().stats.virtual_time;
        if (now < plan.phases.warm_up + plan.phases.faults) asked.lost = verdict.run_impact.lost;
        return false;
    };
    asked.result = run(plan, options);
    return asked;
}

Plan plan_in_library(const std::string& name) {
    const Scenario scenario = read_library_file(name);
    return plan_of(scenario, scenario.seed);
}

std::vector<std::string> scenarios_to_ask() {
    const char* chosen = std::getenv("ASSIZE_SO_FAR");
    std::istringstream names(chosen ? chosen
                                    : "acks_one_loses acks_zero_loses at_most_once elr_saves "
                                      "compaction_keeps_markers exactly_once_under_fire "
                                      "last_replica_standing noisy_neighbour power_loss_all "
                                      "stale_acls_behind_a_cut topic_recreated zk_leader_crash "
                                      "truncation_into_compacted_gap");
    return {std::istream_iterator<std::string>(names), {}};
}

class SoFar : public testing::TestWithParam<std::string> {};

TEST_P(SoFar, asking_changes_nothing_and_each_accusation_stands) {
    const Plan plan = plan_in_library(GetParam());
    const AskedRun asked = run_and_ask(plan);
    const auto text_of = [](const RunResult& result) {
        reports::RunSummary summary{};
        summary.trace_hash = result.trace_hash;
        summary.verdict = result.verdict;
        return reports::to_verdict_json(summary);
    };
    EXPECT_EQ(text_of(asked.result), text_of(run(plan)));
    for (const std::string& name : asked.accused)
        EXPECT_TRUE(asked.result.verdict.find(name)->has_violation()) << name;
    EXPECT_LE(asked.lost, asked.result.verdict.run_impact.lost);
}

INSTANTIATE_TEST_SUITE_P(Scenarios, SoFar, testing::ValuesIn(scenarios_to_ask()),
                         [](const auto& test) { return test.param; });

TEST(VerdictSoFar, all_lost_records_are_known_before_the_final_read) {
    const AskedRun asked = run_and_ask(plan_in_library("acks_one_loses"));
    EXPECT_GT(asked.lost, 0);
    EXPECT_EQ(asked.lost, asked.result.verdict.run_impact.lost);
}

TEST(VerdictSoFar, after_an_unclean_election_records_are_in_doubt_until_they_are_truncated) {
    const AskedRun asked = run_and_ask(plan_in_library("unclean_election_loses"));
    EXPECT_TRUE(asked.doubted.contains("durability.acked-survives"));
    EXPECT_TRUE(asked.accused.contains("durability.acked-survives"));
}

TEST(VerdictSoFar, duplicates_and_reorderings_that_consumers_have_seen_are_violations) {
    const auto accused = [](const char* name) {
        return run_and_ask(plan_in_library(name)).accused;
    };
    EXPECT_TRUE(accused("retries_duplicate").contains("delivery.at-most-once"));
    EXPECT_TRUE(accused("auto_commit_repeats").contains("delivery.at-most-once"));
    EXPECT_TRUE(accused("in_flight_reorders").contains("order.producer"));
}

}  // namespace
}  // namespace assize::scenarios
