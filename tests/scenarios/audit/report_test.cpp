#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "scenarios/audit/report/audit_report.h"

namespace assize::scenarios::audit {
namespace {

using reports::Color;

#define EXPECT_SHOWN(text, part) EXPECT_PRED_FORMAT2(::testing::IsSubstring, part, text)
#define EXPECT_NOT_SHOWN(text, part) EXPECT_PRED_FORMAT2(::testing::IsNotSubstring, part, text)

AuditResult harmless_audit() {
    return {
        .deployment = {.sources = {{"compose.yml", Format::kCompose}}},
        .groups = {{"a", {"a", "b", "c"}, "1 replica"},
                   {"__consumer_offsets", {"__consumer_offsets"}, "1 replica", true}},
        .rows = {{"crash", "One crash", 20},
                 {"power-loss", "One power loss", 20},
                 {"disk-loss", "One lost disk", 20},
                 {.fault = "rack-loss", .subject = "A lost rack", .not_applicable = "no racks"}},
        .reproduce = "assize audit compose.yml",
        .is_completed = true};
}

Cell& do_harm(AuditResult& result, std::size_t row, Harm harm) {
    return result.rows[row].cells[static_cast<std::size_t>(harm)] = {.runs = 3, .groups = {0, 1}};
}

std::string answer_line(const AuditResult& result) {
    const std::string text = table_text(result, Color::kNo);
    return text.substr(0, text.find('\n'));
}

TEST(AuditReport, TheAnswerIsTheWorstHarmOfTheMostCommonFault) {
    AuditResult result = harmless_audit();
    EXPECT_EQ(answer_line(result), "No fault did harm in 60 runs");
    do_harm(result, 0, Harm::kReadOutage).longest = sim::Duration::seconds(70);
    EXPECT_EQ(answer_line(result), "One crash stops the consumers of 3 topics for 70 s");
    do_harm(result, 2, Harm::kLost);
    EXPECT_EQ(answer_line(result), "One lost disk loses acknowledged records of 3 topics");
    do_harm(result, 1, Harm::kLost).groups = {1};
    EXPECT_EQ(answer_line(result),
              "One power loss loses acknowledged records of __consumer_offsets");
    EXPECT_SHOWN(table_text(result, Color::kNo), "Also by disk-loss: 3 topics in all.");
    do_harm(result, 1, Harm::kLost);
    EXPECT_SHOWN(table_text(result, Color::kNo), "Also by disk-loss.");
}

TEST(AuditReport, ACommonFaultComesBeforeARareOneWhoseLossIsStillNamed) {
    AuditResult result = harmless_audit();
    result.rows[1].frequency = Frequency::kRare;
    using model::config::Scope;
    do_harm(result, 1, Harm::kLost).fix = Fix{{{Scope::kBroker, "sync", "0", "1"}}, {}, ""};
    do_harm(result, 0, Harm::kDuplicated).remedy = Cell::Remedy::kNone;
    Cell& outage = do_harm(result, 2, Harm::kWriteOutage);
    outage.longest = sim::Duration::seconds(70);
    outage.fix = Fix{{{Scope::kBroker, "least", "3", "2"}}, {}, ""};
    EXPECT_EQ(answer_line(result), "One lost disk stops the producers of 3 topics for 70 s");
    EXPECT_SHOWN(table_text(result, Color::kNo), "Acknowledged records are lost by power-loss.");
    EXPECT_SHOWN(details_text(result, Color::kNo), "[1] least=2 (now 3)\n");
    EXPECT_SHOWN(details_text(result, Color::kNo), "[2] sync=1 (now 0), only for rare faults\n");
}

TEST(AuditReport, RecordsThatCouldNotBeCheckedDoNotLookClean) {
    AuditResult result = harmless_audit();
    result.rows[2].unchecked = 1;
    result.rows[2].why_unchecked = "no leader";
    do_harm(result, 2, Harm::kNotRecovered).groups = {};
    const std::string text = table_text(result, Color::kNo);
    EXPECT_THAT(text,
                testing::ContainsRegex("disk-loss +\\? +3/20 \\[\\?\\] +\\? +\\? +\\? +0/20"));
    EXPECT_SHOWN(text, "Records could not be checked after disk-loss (no leader).");
    EXPECT_NOT_SHOWN(text, "No acknowledged record was lost");
    EXPECT_TRUE(may_have_harm(result.rows[2], {Harm::kLost}));
    EXPECT_FALSE(may_have_harm(result.rows[2], {Harm::kReadOutage}));
    EXPECT_SHOWN(audit_junit(result, {Harm::kLost}, ""), "<error message=\"no leader\"");
    EXPECT_SHOWN(audit_json(result, ""), "\"not_recovered\": 3");
}

TEST(AuditReport, TheTableFitsTheTerminalWithHarmInEveryColumn) {
    AuditResult result = harmless_audit();
    result.rows[0].fault = "lagging-follower-then-power-loss";
    for (std::size_t harm = 0; harm < kHarms; ++harm) {
        Cell& cell = do_harm(result, 0, static_cast<Harm>(harm));
        cell.runs = 20;
        cell.longest = sim::Duration::seconds(119);
    }
    std::istringstream lines(table_text(result, Color::kNo));
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
}

TEST(AuditReport, TheTerminalCutsNoGroupNoNoteOnLossAndNoEdit) {
    AuditResult result = harmless_audit();
    result.groups.resize(6, result.groups[0]);
    result.deployment.ignored.assign(5, {Note::Weight::kLoss, "It matters."});
    EXPECT_NOT_SHOWN(understood_text(result, Color::kNo), "more in audit.html");
    result.deployment.ignored.resize(7, {Note::Weight::kOutage, "It matters less."});
    EXPECT_SHOWN(understood_text(result, Color::kNo), "and 2 more in audit.html");
    EXPECT_NOT_SHOWN(all_understood_text(result, Color::kNo), "more in audit.html");
    do_harm(result, 0, Harm::kLost).fix = Fix{{},
                                              {{Edit::Kind::kInsert, "1\n2\n3\n4", "a", 1},
                                               {Edit::Kind::kInsert, "5", "b", 1},
                                               {Edit::Kind::kManual, "Beware"}},
                                              ""};
    EXPECT_SHOWN(details_text(result, Color::kNo),
                 "b: add after line 1\n          5\n          Beware");
}

TEST(AuditReport, ARowWithoutAVerdictDoesNotLookClean) {
    AuditResult result = harmless_audit();
    result.rows[2].runs = 0;
    result.rows[2].undecided = 5;
    EXPECT_SHOWN(table_text(result, Color::kNo), "Nothing is known of disk-loss.");
    EXPECT_SHOWN(table_text(result, Color::kNo), "not applicable: no racks");
    EXPECT_SHOWN(audit_junit(result, {}, ""), "<skipped message=\"5 runs without a verdict\"");
    result.rows[0].runs = result.rows[1].runs = 0;
    EXPECT_EQ(answer_line(result), "No run ended with a verdict");
}

TEST(AuditReport, ATopicThatWasNotSimulatedDoesNotLookClean) {
    AuditResult result = harmless_audit();
    result.topics_left_out = {"ledger"};
    EXPECT_SHOWN(table_text(result, Color::kNo), "Topics that were not simulated: ledger.");
    EXPECT_SHOWN(audit_junit(result, {}, ""), "not simulated: 1 topic");
}

TEST(AuditReport, AFixIsShownOnceWithAllItsCellsAndLines) {
    AuditResult result = harmless_audit();
    const Fix fix{{{model::config::Scope::kBroker, "min.insync.replicas", "1", "2"}},
                  {{Edit::Kind::kReplace, "  ISR: 2", "compose.yml", 7},
                   {Edit::Kind::kReplace, "  ISR: 2", "compose.yml", 19}},
                  "Writes stop earlier.",
                  20};
    do_harm(result, 1, Harm::kLost).fix = fix;
    do_harm(result, 2, Harm::kLost).fix = fix;
    do_harm(result, 2, Harm::kSkipped).fix = fix;
    do_harm(result, 0, Harm::kDuplicated).remedy = Cell::Remedy::kNone;
    do_harm(result, 1, Harm::kDuplicated).remedy = Cell::Remedy::kOutOfTime;
    result.known_bugs = {{"stale-min-isr", "It is stale", "Restart", "crash", 2, "my plan.toml"}};
    EXPECT_EQ(details_text(result, Color::kNo), R"(
[1] min.insync.replicas=2 (now 1)
  clears  lost: power-loss, disk-loss; skipped: disk-loss; gone in 40 repeated runs
  edit    compose.yml: replace lines 7 and 19 by
            ISR: 2
  price   Writes stop earlier.

[-] No setting helps: the harm remained with each change that was tried
  harm    duplicated: crash

[?] No fix was found in time: try a larger --budget
  harm    duplicated: power-loss

Known bugs of Kafka that the simulation met
  stale-min-isr, in 2 runs of crash: It is stale
  avoid   Restart
  example assize replay 'my plan.toml'

reproduce assize audit compose.yml
)");
}

TEST(AuditReport, NamesOfTheUserBecomeNeitherMarkupNorEscapeSequences) {
    const std::string name = "<i>\x1b[2J\xff{}\"";
    AuditResult result = harmless_audit();
    result.deployment.sources[0].path = result.reproduce = name;
    result.deployment.ignored = {{Note::Weight::kNone, name}};
    result.groups[0].names = {name};
    result.known_bugs = {{name, name, name, name, 1, name}};
    Cell& cell = do_harm(result, 0, Harm::kLost);
    cell.cause = cell.plan = cell.report = cell.timeline = name;
    cell.fix = {{{model::config::Scope::kTopic, "k", name, name, {name}}},
                {{Edit::Kind::kInsert, name, name, 1}},
                name};
    const std::string html = audit_html(result, {{name, name}}, "");
    EXPECT_SHOWN(html, "&lt;i&gt;");
    EXPECT_NOT_SHOWN(html, "<i>");
    for (const auto text : {understood_text, table_text, details_text}) {
        EXPECT_SHOWN(text(result, Color::kNo), "<i>");
        EXPECT_NOT_SHOWN(text(result, Color::kYes), "\x1b[2J");
    }
    EXPECT_NOT_SHOWN(audit_json(result, "") + audit_junit(result, {Harm::kLost}, ""), "\xff");
}

TEST(AuditReport, HarmsAreParsedByTheirNames) {
    EXPECT_EQ(parse_harms("read-outage,lost").value(), (std::set{Harm::kLost, Harm::kReadOutage}));
    EXPECT_EQ(parse_harms("any").value().size(), kHarms);
    EXPECT_SHOWN(parse_harms("lost,loss").error(), "\"loss\" is no harm; expected lost, not");
    EXPECT_FALSE(parse_harms(""));
}

}  // namespace
}  // namespace assize::scenarios::audit
