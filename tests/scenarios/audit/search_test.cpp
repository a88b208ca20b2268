#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "scenarios/audit/cluster/changes.h"
#include "scenarios/audit/cluster/fault_rows.h"
#include "scenarios/audit/read/read_files.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/search/examples.h"
#include "scenarios/audit/search/fix_search.h"
#include "scenarios/audit/search/impact_columns.h"
#include "scenarios/audit/search/run_audit.h"
#include "scenarios/plan/format/plan_file.h"
#include "sim/native/os/private_folder.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/audit/cluster/deployments.h"

namespace assize::scenarios::audit {
namespace {

Outcome clean_outcome() {
    return {.ending = Outcome::Ending::kHeld, .run_impact = {.sent = 10, .acknowledged = 10}};
}

Outcome outcome_with_loss() {
    Outcome outcome = clean_outcome();
    outcome.run_impact.impacts = {
        {checkers::Impact::kLost, 2, 10, "acknowledged records", "", "they are in no log"}};
    outcome.run_impact.topics = {{.topic = "orders", .lost = 2}};
    return outcome;
}

TEST(ColumnsOfRun, a_loss_has_its_topic_and_its_cause) {
    const ImpactColumns run = impact_of(outcome_with_loss(), {});
    EXPECT_EQ(run.columns[Impact::kLost].cause,
              "2 of 10 acknowledged records were lost: they are in no log");
    EXPECT_EQ(run.columns[Impact::kLost].topics, std::set<std::string>{"orders"});
    EXPECT_FALSE(run.has(Impact::kRepeated));
}

TEST(ColumnsOfRun, an_outage_is_harm_only_if_it_is_longer_than_a_failover) {
    const auto with_outage = [](sim::Duration length) {
        Outcome outcome = clean_outcome();
        const sim::Instant from = sim::Instant::origin();
        outcome.run_impact.longest_read_outage = {
            {from, from + length}, "g", "t", "t-0", "a crash"};
        return impact_of(outcome, {});
    };
    EXPECT_FALSE(with_outage(kLongestFailover).has(Impact::kReadOutage));
    EXPECT_EQ(with_outage(kLongestFailover).columns[Impact::kReadOutage].longest, kLongestFailover);
    EXPECT_TRUE(with_outage(kLongestFailover + sim::Duration::seconds(1)).has(Impact::kReadOutage));
}

TEST(ColumnsOfRun, a_stuck_consumer_is_a_read_outage_unless_a_long_outage_explains_it) {
    Outcome outcome = clean_outcome();
    outcome.ending = Outcome::Ending::kViolated;
    outcome.failures = {
        {"liveness.consumers-catch-up", "", "g repeats a record", "", "", "poison"}};
    const auto column = [&] { return impact_of(outcome, {}).columns[Impact::kReadOutage]; };
    EXPECT_EQ(column().cause, "g repeats a record");
    EXPECT_EQ(column().property, "liveness.consumers-catch-up");
    const sim::Instant from = sim::Instant::origin();
    outcome.run_impact.longest_read_outage = {
        {from, from + kOneSecond * 5}, "g", "t", "t-0", "a crash"};
    EXPECT_EQ(column().cause, "g repeats a record");
    outcome.run_impact.longest_read_outage->span.to = from + kOneSecond * 70;
    EXPECT_EQ(column().cause, "g could not read t-0 for 70 s: a crash");
}

TEST(RunsOfRows, a_fix_of_unclean_elections_is_tested_on_the_replicas_of_the_same_topic) {
    const std::string key = "unclean.leader.election.enable";
    Deployment deployment = sound_brokers(4);
    deployment.topics = {{"clean", 1, 3}, {"unclean", 1, 4, {}, {{key, "true"}}}};
    RowRuns runs(deployment, valid_cluster_of(deployment), 1, 1);
    const Change fix{model::config::Scope::kTopic, key, "true", "false", {"unclean"}};
    const std::size_t fixed = runs.cluster_with({&fix, 1}).value();
    std::size_t row = 0;
    while (rows_of(runs.cluster()).at(row).fault != "stale-replica") ++row;
    for (std::size_t run = 0; run < 4; ++run)
        EXPECT_EQ(runs.plan({fixed, row, run}).faults,
                  runs.plan({RowRuns::kUnchanged, row, run}).faults);
}

TEST(ColumnsOfRun, an_internal_error_takes_precedence_over_a_loss_in_the_exit_code) {
    AuditResult result{.deployment = {}, .is_completed = true};
    result.rows.emplace_back().cells[Impact::kLost].runs = 1;
    result.broken_run = impact_of({.ending = Outcome::Ending::kOverLimit}, {}).broken;
    EXPECT_EQ(wording::conclusion_of(result).code, ExitCode::kViolated);
    result.broken_run = impact_of({.ending = Outcome::Ending::kInternalError}, {}).broken;
    EXPECT_EQ(wording::conclusion_of(result).code, ExitCode::kInternal);
}

TEST(ColumnsOfRun, a_run_that_proves_nothing_is_not_clean) {
    EXPECT_TRUE(impact_of(clean_outcome(), {}).has_verdict);
    std::vector<Outcome> outcomes(3, clean_outcome());
    outcomes[0].ending = Outcome::Ending::kOverLimit;
    outcomes[1].why = "fault 1 hit nothing";
    outcomes[2].run_impact.acknowledged = 0;
    for (const Outcome& each : outcomes) EXPECT_FALSE(impact_of(each, {}).has_verdict);
}

TEST(ColumnsOfRun, a_cluster_that_does_not_recover_is_harm_and_undecided_durability_is_not_clean) {
    Outcome outcome = clean_outcome();
    outcome.doubts = {{.property = "durability.acked-survives", .signature = "", .summary = "why"}};
    EXPECT_FALSE(impact_of(outcome, {}).has_verdict);
    outcome.ending = Outcome::Ending::kViolated;
    outcome.failures = {{"liveness.cluster-recovers", "", "no controller", "", "", "one voter"}};
    const ImpactColumns run = impact_of(outcome, {});
    EXPECT_TRUE(run.has_verdict);
    EXPECT_EQ(run.columns[Impact::kStuck].cause, "no controller");
    EXPECT_EQ(run.why_unchecked, "why");
}

TEST(ColumnsOfRun, a_bug_of_kafka_counts_only_in_the_releases_that_have_it) {
    Outcome outcome = outcome_with_loss();
    outcome.caveats = {"marker-compacted-before-copy"};  // 3.9 to 4.4
    const ImpactColumns affected = impact_of(outcome, {4, 0});
    ASSERT_EQ(affected.bugs.size(), 1U);
    EXPECT_EQ(affected.bugs[0].caveat, outcome.caveats[0]);
    EXPECT_TRUE(affected.has(Impact::kLost));
    const ImpactColumns earlier = impact_of(outcome, {3, 8});
    EXPECT_TRUE(earlier.bugs.empty());
    EXPECT_FALSE(earlier.has_verdict);
}

TEST(ColumnsOfRun, a_bug_that_was_seen_in_another_release_counts_and_that_is_said) {
    Outcome outcome = outcome_with_loss();
    outcome.caveats = {"wiped-replica-not-elected"};
    EXPECT_THAT(impact_of(outcome, {4, 4}).bugs.at(0).summary,
                ::testing::EndsWith("(affected releases: 4.4.0)"));
    const ImpactColumns earlier = impact_of(outcome, {3, 6});
    EXPECT_TRUE(earlier.has(Impact::kLost));
    EXPECT_THAT(earlier.bugs.at(0).summary, ::testing::HasSubstr("not known whether 3.6 has it"));
}

TEST(ColumnsOfRun, a_broken_guarantee_without_a_known_cause_is_listed) {
    Outcome outcome = outcome_with_loss();
    outcome.failures = {{.property = "a", .signature = "a-1", .why_not_guaranteed = "acks=1"}};
    EXPECT_TRUE(impact_of(outcome, {}).bugs.empty());
    outcome.failures.push_back({.property = "b", .signature = "b-1", .summary = "it broke"});
    const ImpactColumns run = impact_of(outcome, {});
    ASSERT_EQ(run.bugs.size(), 1U);
    EXPECT_EQ(run.bugs[0].summary, "it broke");
}

TEST(PriceOfFix, names_failed_sends_and_new_harm) {
    const ImpactColumns before{.sent = 1000, .latency = sim::Duration::microseconds(1'500)};
    ImpactColumns after{
        .sent = 1000, .unacknowledged = 1, .latency = sim::Duration::microseconds(4'000)};
    after.columns[Impact::kRepeated].cause = "a retry";
    EXPECT_EQ(price_of(std::vector{&before}, std::vector<const ImpactColumns*>{&after}),
              "Records are now duplicated in 1 of the runs. The median send latency rises from 1.5 "
              "to 4.0 ms. Failed sends rise from 0% to 1%.");
}

TEST(PriceOfFix, begins_with_an_outage_that_is_new_harm) {
    const ImpactColumns before;
    ImpactColumns after;
    after.columns[Impact::kReadOutage] = {.cause = "no leader",
                                          .longest = sim::Duration::seconds(116)};
    EXPECT_EQ(price_of(std::vector{&before}, std::vector<const ImpactColumns*>{&after}),
              "The longest read outage grows from 0 to 116 s, which is a new effect.");
    EXPECT_EQ(price_of(std::vector<const ImpactColumns*>{&after}, std::vector{&before}),
              "Latency, failed sends and outages were no worse in these runs.");
}

TEST(SearchOnLastReplica, two_changes_are_preferred_to_a_sync_of_each_write) {
    const Deployment deployment =
        read_texts({{"server.properties",
                     "node.id=1\ndefault.replication.factor=3\n"
                     "process.roles=broker,controller\n"
                     "controller.quorum.voters=1@a:1,2@b:1,3@c:1\n"},
                    {"producer.properties", "bootstrap.servers=a:9092\nacks=1\n"}})
            .value();
    const SmallCluster cluster = small_cluster_of(deployment).value();
    for (const char* fault : {"last-replica-power-loss", "last-replica-disk-loss"}) {
        AuditResult result = result_before_runs(deployment, cluster);
        const auto row = std::ranges::find(result.rows, fault, &Row::fault);
        const auto index = static_cast<std::size_t>(row - result.rows.begin());
        RowRuns runs(deployment, cluster, 1, 1);
        const RowRuns::Stop never = [] { return false; };
        runs.run({{RowRuns::kUnchanged, index, 0}, {RowRuns::kUnchanged, index, 1}}, never);
        Cell& lost = row->cells[Impact::kLost];
        for (const ImpactColumns* run : runs.unchanged(index)) lost.runs += run->has(Impact::kLost);
        FixSearch(runs).search(result, never);
        ASSERT_TRUE(lost.fix) << fault;
        std::set<std::string> keys;
        for (const Change& change : lost.fix->changes) keys.insert(change.key);
        EXPECT_EQ(keys, (std::set<std::string>{"acks", "min.insync.replicas"})) << fault;
    }
}

TEST(SearchOnOneNode, the_fixes_together_give_a_cluster_that_recovers_and_can_be_checked) {
    const Deployment deployment =
        read_texts({{"server.properties",
                     "node.id=1\nprocess.roles=broker\ncontroller.quorum.voters=9@a:1\n"
                     "offsets.topic.replication.factor=1\n"}})
            .value();
    const SmallCluster cluster = small_cluster_of(deployment).value();
    AuditResult result = result_before_runs(deployment, cluster);
    const auto row = std::ranges::find(result.rows, "disk-loss", &Row::fault);
    const auto index = static_cast<std::size_t>(row - result.rows.begin());
    RowRuns runs(deployment, cluster, 10, 1);
    const RowRuns::Stop never = [] { return false; };
    for (std::size_t run = 0; run < 4; ++run) runs.run({{RowRuns::kUnchanged, index, run}}, never);
    for (const ImpactColumns* run : runs.unchanged(index)) {
        for (const Impact impact : {Impact::kLost, Impact::kStuck}) {
            row->cells[impact].runs += run->has(impact);
        }
    }
    ASSERT_GT(row->cells[Impact::kStuck].runs, 0);
    FixSearch(runs).search(result, never);
    ASSERT_TRUE(result.all_fixes);
    const SmallCluster fixed =
        small_cluster_of(with_changes(deployment, result.all_fixes->changes)).value();
    for (std::uint64_t seed = 10; seed < 14; ++seed) {
        const ImpactColumns run =
            impact_of(attempt(plan_of(fixed, "disk-loss", seed), RowRuns::kLimits), {});
        EXPECT_FALSE(run.has(Impact::kLost) || run.has(Impact::kStuck) || run.is_unchecked());
    }
}

/// Three brokers whose topics have one replica, and three runs of the row of lost disks.
class SearchOnLostDisk : public ::testing::Test {
protected:
    static constexpr std::size_t kRuns = 3;

    SearchOnLostDisk() {
        while (result.rows.at(row).fault != "disk-loss") ++row;
    }

    /// Runs the row, and counts only its losses.
    void run_row(RowRuns& runs) {
        for (std::size_t run = 0; run < kRuns; ++run) {
            runs.run({{RowRuns::kUnchanged, row, run}}, never);
        }
        lost() = {.runs = std::ranges::count_if(runs.unchanged(row), [](const ImpactColumns* run) {
                      return run->has(Impact::kLost);
                  })};
        ASSERT_GT(lost().runs, 0);
    }
    Cell& lost() { return result.rows[row].cells[Impact::kLost]; }

    const Deployment deployment =
        read_texts({{"server.properties",
                     "process.roles=broker,controller\nnode.id=1\n"
                     "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\n"}})
            .value();
    const SmallCluster cluster = small_cluster_of(deployment).value();
    const RowRuns::Stop never = [] { return false; };
    AuditResult result = result_before_runs(deployment, cluster);
    std::size_t row = 0;
};

TEST_F(SearchOnLostDisk, the_fix_clears_the_same_runs_with_any_number_of_workers) {
    std::vector<std::vector<Change>> found;
    for (const int workers : {1, 3}) {
        RowRuns runs(deployment, cluster, 1, workers);
        run_row(runs);
        ASSERT_TRUE(FixSearch(runs).search(result, never));
        ASSERT_EQ(lost().fix_status, Cell::FixStatus::kFound);
        EXPECT_EQ(lost().fix->runs, std::int64_t{kRuns});
        EXPECT_FALSE(lost().fix->edits.empty());
        ASSERT_TRUE(result.all_fixes);
        found.push_back(result.all_fixes->changes);
    }
    EXPECT_EQ(found[0], found[1]);
    const SmallCluster fixed = small_cluster_of(with_changes(deployment, found[0])).value();
    for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
        const Outcome outcome = attempt(plan_of(fixed, "disk-loss", seed));
        EXPECT_GT(outcome.run_impact.acknowledged, 0);
        EXPECT_EQ(outcome.run_impact.lost, 0);
    }
}

TEST_F(SearchOnLostDisk, a_stopped_search_is_out_of_time_and_can_continue) {
    RowRuns runs(deployment, cluster, 1, 1);
    run_row(runs);
    FixSearch search(runs);
    EXPECT_FALSE(search.search(result, [] { return true; }));
    EXPECT_EQ(lost().fix_status, Cell::FixStatus::kOutOfTime);
    EXPECT_FALSE(result.all_fixes);
    EXPECT_TRUE(search.search(result, never));
    EXPECT_EQ(lost().fix_status, Cell::FixStatus::kFound);
}

TEST_F(SearchOnLostDisk, the_example_is_smaller_and_has_the_same_harm_on_the_same_cluster) {
    RowRuns runs(deployment, cluster, 1, 1);
    run_row(runs);
    const os::PrivateFolder folder = os::make_private_folder().value();
    Examples examples(runs, result, *folder, "", 1);
    ASSERT_EQ(examples.left(), 1U);
    ASSERT_TRUE(examples.write_next(12, never, never));

    std::ifstream file(lost().plan);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    const Plan plan = read_plan(text, lost().plan).value();
    const Plan whole = plan_of(cluster, "disk-loss", plan.seed);
    EXPECT_EQ(plan.cluster, whole.cluster);
    const Outcome outcome = attempt(plan, RowRuns::kLimits);
    EXPECT_LT(outcome.stats.events, attempt(whole).stats.events);
    EXPECT_EQ(impact_of(outcome, {}).columns[Impact::kLost].cause, lost().cause);
}

TEST_F(SearchOnLostDisk, an_interrupted_audit_returns_rows_without_runs) {
    const auto interrupted =
        run_audit(deployment, cluster, {.runs = 20, .interrupted = [] { return true; }});
    ASSERT_TRUE(interrupted);
    EXPECT_EQ(interrupted->rows.size(), result.rows.size());
    EXPECT_EQ(interrupted->rows[row].runs, 0);
    EXPECT_FALSE(interrupted->is_completed);
}

}  // namespace
}  // namespace assize::scenarios::audit
