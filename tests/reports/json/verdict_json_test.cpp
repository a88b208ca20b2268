#include "reports/json/verdict_json.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/model/text_equality.h"
#include "tests/reports/sample_group.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/sample_transaction.h"

namespace assize::reports {
namespace {

using nlohmann::json;

// What is wrong with the verdict of a run after `change` was made to it.
template <class Change>
std::string complaint_after(const Change& change) {
    json verdict = json::parse(to_verdict_json(losing_run()));
    change(verdict);
    const auto run = read_verdict_json(verdict.dump(), "verdict.json");
    return run ? "nothing" : run.error();
}

TEST(VerdictJson, holds_the_members_of_the_contract_and_no_others_in_their_place) {
    const json verdict = json::parse(to_verdict_json(losing_run()));
    EXPECT_EQ(verdict["schema"], 1);
    EXPECT_EQ(verdict["scenario"], "rolling_crash");
    EXPECT_EQ(verdict["seed"], 41);
    EXPECT_EQ(verdict["git"], "1f3c9aa");
    EXPECT_EQ(verdict["result"], "violated");
    EXPECT_EQ(verdict["trace_hash"], "9c1f04e2a77b0d15");
    EXPECT_EQ(verdict["reproduce"], "assize run scenarios/rolling_crash.toml --seed 41");
    EXPECT_EQ(verdict["stats"], json::parse(R"({"events": 39, "virtual_ns": 3101204000,
        "wall_ns": 120000000, "records_acked": 42, "records_delivered": 41, "faults": 2,
        "faults_idle": 0})"));
    const json& property = verdict["properties"][1];
    EXPECT_EQ(property["name"], "durability.acked-survives");
    EXPECT_EQ(property["promised"], true);
    EXPECT_EQ(property["status"], "violated");
    EXPECT_EQ(property["witness"], json({28, 30, 33, 38, 39}));
    EXPECT_EQ(property["subjects"], json::parse(R"([{"kind": "records", "name": "orders-0",
        "begin": 41, "end": 42}])"));
    EXPECT_EQ(property["exposure"], json::parse(R"({"acknowledged": 42, "leader_crashes": 1})"));
}

TEST(VerdictJson, what_is_read_is_what_was_written) {
    RunSummary run = losing_run();
    run.seed = UINT64_MAX;
    run.stats.faults_idle = 1;
    run.bug = "elect_outside_isr";
    run.notes = {"fault 2 (disk), drawn at random, struck nothing"};
    run.verdict.expectations = {{"durability.acked-survives", checkers::Status::kViolated, true}};
    const std::string text = to_verdict_json(run);
    const auto again = read_verdict_json(text, "verdict.json");
    ASSERT_TRUE(again) << again.error();
    EXPECT_EQ(to_verdict_json(*again), text);
    EXPECT_EQ(again->seed, UINT64_MAX);
    EXPECT_EQ(again->stats.faults_idle, 1);
    EXPECT_EQ(again->notes, run.notes);
    EXPECT_EQ(again->bug, "elect_outside_isr");
    EXPECT_EQ(again->trace_hash, run.trace_hash);
    EXPECT_EQ(again->determinism, Determinism::kChecked);
    EXPECT_EQ(again->verdict.properties[1].witness[2].role, "UNCLEAN: broker-2 was not in ISR {1}");
    ASSERT_EQ(again->verdict.expectations.size(), 1u);
    EXPECT_TRUE(again->verdict.expectations[0].met);
}

TEST(VerdictJson, holds_the_account_of_the_run_and_the_advice) {
    using namespace sim::literals;
    RunSummary run = losing_run();
    checkers::RunImpact& run_impact = run.verdict.run_impact;
    run_impact.deleted_unread = {{"retention.ms", 4}};
    run_impact.failed = {{"REQUEST_TIMED_OUT", 3, 1}};
    run_impact.rejections = {
        {"User:a", "Read", "Topic:t", "denied", "no ACL", "add one", 2, sim::EventId(7)}};
    run_impact.outages = {{.partition = "orders-0",
                           .longest_without_leader = 9600_ms,
                           .leaderless_since = sim::Instant::origin() + 7123456_us,
                           .elections = 2}};
    const checkers::TimeSpan span{sim::Instant::at(1_s), sim::Instant::at(46_s)};
    run_impact.cluster_outages = {
        {checkers::OutageKind::kDeadMember, "g", span, "what", "why", "key", 2}};
    run_impact.longest_write_outage = {span, "producer-1", "t", "t-0", "why"};
    run_impact.longest_read_outage = {span,  "group g", "t",
                                      "t-0", "why",     checkers::OutageKind::kDeadMember};
    run_impact.topics = {{"t", 1, 2, 3, 4, 5}};
    run_impact.client_errors = {{"c-1", "commit", "UNKNOWN_MEMBER_ID"}, {"p-1", "send", "X"}};
    run_impact.client_errors[0].kind = checkers::ClientErrorKind::kLatePoll;
    run_impact.impacts[0].group = "g";
    run_impact.latency = {{checkers::FaultPeriod::kDuring, 40, 2100_us, 9_s, 10_s}};
    run.verdict.advice = {{"durability.acked-survives", "producer-1", "acks", "1", "all", "time"}};
    const std::string text = to_verdict_json(run);
    const auto again = read_verdict_json(text, "verdict.json");
    ASSERT_TRUE(again) << again.error();
    EXPECT_EQ(to_verdict_json(*again), text);
    EXPECT_EQ(again->verdict.run_impact.outages[0].leaderless_since,
              run_impact.outages[0].leaderless_since);
    EXPECT_EQ(again->verdict.run_impact.outages[0].below_min_isr_since, std::nullopt);
    const json verdict = json::parse(text);
    EXPECT_EQ(verdict["account"]["cluster_outages"][0]["longest_ms"][1], 46000);
    EXPECT_EQ(verdict["account"]["longest_read_outage"]["kind"], "dead_member");
    EXPECT_FALSE(verdict["account"]["longest_write_outage"].contains("kind"));
    EXPECT_EQ(verdict["account"]["topics"][0]["processed_twice"], 3);
    EXPECT_EQ(verdict["account"]["harms"][0]["harm"], "lost");
    EXPECT_EQ(verdict["account"]["harms"][0]["group"], "g");
    EXPECT_EQ(verdict["account"]["client_errors"][0]["kind"], "late_poll");
    EXPECT_FALSE(verdict["account"]["client_errors"][1].contains("kind"));
    EXPECT_EQ(verdict["account"]["latency"][0]["worst_ms"], 10000);
    EXPECT_EQ(verdict["advice"][0]["proposed"], "all");
}

TEST(VerdictJson, holds_the_accounts_of_groups) {
    const std::string text = to_verdict_json(repeating_run());
    const auto run = read_verdict_json(text, "verdict.json");
    ASSERT_TRUE(run) << run.error();
    EXPECT_EQ(to_verdict_json(*run), text);
    const json summary = json::parse(text)["groups"][0];
    EXPECT_EQ(summary["processed_once"], 812);
    EXPECT_EQ(summary["causes"][0]["kind"], "crash_before_commit");
    EXPECT_EQ(summary["causes"][0]["records"], 3);
}

TEST(VerdictJson, holds_the_accounts_of_pipelines_and_errors) {
    const std::string text = to_verdict_json(torn_run());
    const auto run = read_verdict_json(text, "verdict.json");
    ASSERT_TRUE(run) << run.error();
    EXPECT_EQ(to_verdict_json(*run), text);
    const json verdict = json::parse(text);
    EXPECT_EQ(verdict["pipelines"][0]["output"], "totals");
    EXPECT_EQ(verdict["pipelines"][0]["causes"][0]["records"], 3);
    EXPECT_EQ(verdict["errors"][0]["applied"], 1);
}

TEST(VerdictJson, the_contracts_members_alone_can_be_read) {
    json verdict = json::parse(to_verdict_json(losing_run()));
    for (const char* ours :
         {"path", "title", "version", "cluster", "faults", "determinism_checked", "expectations",
          "folder", "files", "groups", "pipelines", "errors", "account", "advice"}) {
        verdict.erase(ours);
    }
    for (json& property : verdict["properties"]) {
        for (const char* ours : {"reason", "summary", "roles", "cases"}) property.erase(ours);
    }
    const auto run = read_verdict_json(verdict.dump(), "verdict.json");
    ASSERT_TRUE(run) << run.error();
    EXPECT_EQ(run->verdict.properties[1].witness.size(), 5u);
}

TEST(VerdictJson, text_that_is_no_utf8_is_replaced_rather_than_rejected) {
    RunSummary run = losing_run();
    run.title = "caf\xe9";
    EXPECT_EQ(json::parse(to_verdict_json(run))["title"], "caf\uFFFD");
}

TEST(VerdictJson, a_member_that_makes_no_sense_is_named_with_what_it_may_be) {
    EXPECT_EQ(complaint_after([](json&) {}), "nothing");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["result"] = "good"; }),
              "verdict.json: result is not one of held, violated, undecided");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict.erase("seed"); }),
              "verdict.json: seed is not a number that is not negative");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["trace_hash"] = "9c1f"; }),
              "verdict.json: trace_hash is not 16 hex digits");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["properties"][1]["witness"][2] = "x"; }),
              "verdict.json: properties[1].witness[2] is not the id of an event");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["properties"][0] = 3; }),
              "verdict.json: properties[0] is not an object");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["stats"] = json::array(); }),
              "verdict.json: stats is not an object");
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["properties"][1]["exposure"] = 7; }),
              "verdict.json: properties[1].exposure is not an object");
}

TEST(VerdictJson, another_schema_is_rejected_with_a_remedy) {
    EXPECT_EQ(complaint_after([](json& verdict) { verdict["schema"] = 2; }),
              "verdict.json: schema is 2, and this program reads schema 1: another version of "
              "Assize wrote it; run the scenario again");
}

TEST(VerdictJson, what_is_no_json_is_rejected_with_the_place) {
    const auto cut_off = read_verdict_json("{\n  \"schema\": 1,\n", "out/x/verdict.json");
    ASSERT_FALSE(cut_off);
    EXPECT_TRUE(cut_off.error().starts_with("out/x/verdict.json: parse error at line 3"))
        << cut_off.error();
    for (const char* text : {"", "[]", "null", "7", "\xff\xfe", "{}"}) {
        EXPECT_FALSE(read_verdict_json(text, "verdict.json")) << text;
    }
}

}  // namespace
}  // namespace assize::reports
