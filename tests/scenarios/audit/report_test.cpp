#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>

#include "reports/html/document_html.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"

namespace assize::scenarios::audit {
namespace {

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

Cell& do_damage(AuditResult& result, std::size_t row, Impact impact) {
    return result.rows[row].cells[impact] = {.runs = 3, .groups = {0, 1}};
}

std::string audit_text(const AuditResult& result) {
    return to_text(audit_document(result));
}

std::string response_line(const AuditResult& result) {
    const std::string text = audit_text(result);
    return text.substr(0, text.find('\n'));
}

/// Returns the exit code, and checks that the JUnit file and audit.json agree with it.
ExitCode exit_code_of_audit(const AuditResult& result) {
    const ExitCode code = wording::conclusion_of(result).code;
    const std::string junit = audit_junit(result, "");
    const bool has_failure = junit.find("<failure") != std::string::npos;
    EXPECT_EQ(has_failure, code == ExitCode::kViolated) << junit;
    EXPECT_EQ(!has_failure && junit.find("<error") != std::string::npos,
              code == ExitCode::kUndecided)
        << junit;
    EXPECT_SHOWN(audit_json(result, ""),
                 "\"exit_code\": " + std::to_string(static_cast<int>(code)));
    return code;
}

TEST(AuditReport, every_risk_fails_the_audit) {
    for (const Impact impact : kAllImpacts) {
        AuditResult result = harmless_audit();
        EXPECT_EQ(exit_code_of_audit(result), ExitCode::kHeld);
        do_damage(result, 0, impact);
        EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
        result.policy.fail_on = {Impact::kReordered};
        EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
    }
}

TEST(AuditReport, allowing_an_effect_accepts_only_its_columns_unless_all_unsafe_ones_are_allowed) {
    AuditPolicy policy{.named = {.allowed = {"stuck", "outage"}}};
    EXPECT_TRUE(policy.allows(Impact::kStuck));
    EXPECT_TRUE(policy.allows(Impact::kReadOutage));
    EXPECT_FALSE(policy.allows(Impact::kLost));
    EXPECT_FALSE(policy.allows(Impact::kRepeated));
    policy.named.allowed = {"lost", "skipped", "torn", "wrong", "stuck"};
    EXPECT_TRUE(policy.allows(Impact::kRepeated));
    policy.named.denied = {"duplicated"};
    policy.fail_on = {Impact::kLost};
    EXPECT_FALSE(policy.allows(Impact::kRepeated));
    EXPECT_FALSE(policy.allows(Impact::kLost));
}

TEST(AuditReport, a_bug_leaves_the_audit_undecided_unless_it_is_allowed_or_denied) {
    AuditResult result = harmless_audit();
    result.known_bugs = {{"stale-min-isr", "It is stale", "Restart", "crash", 2}};
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
    result.policy.named.allowed = {"stale-min-isr"};
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kHeld);
    result.policy.named.denied = {"stale-min-isr"};
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
}

TEST(AuditReport, the_response_is_the_worst_harm_of_the_most_common_fault) {
    AuditResult result = harmless_audit();
    EXPECT_EQ(response_line(result),
              "PASSED: The cluster survives 3 of 3 faults, such as one crash and one power loss");
    do_damage(result, 0, Impact::kReadOutage).longest = sim::Duration::seconds(70);
    EXPECT_EQ(response_line(result),
              "AT RISK: One crash stops the consumers of 3 topics for up to 70 s");
    do_damage(result, 2, Impact::kLost);
    EXPECT_EQ(response_line(result),
              "AT RISK: One lost disk loses acknowledged records of 3 topics");
    do_damage(result, 1, Impact::kLost).groups = {1};
    EXPECT_EQ(response_line(result),
              "AT RISK: One power loss loses acknowledged records of __consumer_offsets");
    EXPECT_SHOWN(audit_text(result), "The same happens after disk-loss (3 topics in total).");
    do_damage(result, 1, Impact::kLost);
    EXPECT_SHOWN(audit_text(result), "The same happens after disk-loss.");
}

TEST(AuditReport, a_common_fault_comes_before_a_rare_one_whose_loss_is_still_named) {
    AuditResult result = harmless_audit();
    result.rows[1].frequency = Frequency::kRare;
    using model::config::Scope;
    do_damage(result, 1, Impact::kLost).fix = Fix{{{Scope::kBroker, "sync", "0", "1"}}, {}, ""};
    do_damage(result, 0, Impact::kRepeated).fix_status = Cell::FixStatus::kNone;
    Cell& outage = do_damage(result, 2, Impact::kWriteOutage);
    outage.longest = sim::Duration::seconds(70);
    outage.fix = Fix{{{Scope::kBroker, "least", "3", "2"}}, {}, ""};
    EXPECT_EQ(response_line(result),
              "AT RISK: One lost disk stops the producers of 3 topics for up to 70 s");
    EXPECT_SHOWN(audit_text(result), "Acknowledged records are lost after power-loss.");
    EXPECT_SHOWN(audit_text(result), "Fix 1: Use least=2 (now 3)\n");
    EXPECT_SHOWN(audit_text(result), "Fix 2: Use sync=1 (now 0), for rare faults only\n");
}

TEST(AuditReport, the_usual_duplicates_of_a_consumer_hide_no_loss) {
    AuditResult result = harmless_audit();
    result.rows[0] = {"consumer-crash", "A crash of a consumer", 20};
    Cell& duplicates = do_damage(result, 0, Impact::kRepeated);
    Cell& loss = do_damage(result, 1, Impact::kLost);
    duplicates.fix_status = loss.fix_status = Cell::FixStatus::kNone;
    duplicates.concern = Concern::kRedelivery;
    loss.cause = "the disk forgot them";
    result.rows[1].frequency = Frequency::kOccasional;
    EXPECT_SHOWN(response_line(result), "One power loss loses acknowledged records");
    result.rows[1].frequency = Frequency::kRare;
    EXPECT_SHOWN(response_line(result), "One power loss loses acknowledged records");
    EXPECT_SHOWN(audit_text(result), "forgot");
}

TEST(AuditReport, a_loss_beyond_replication_is_named_and_fails_only_on_request) {
    AuditResult result = harmless_audit();
    do_damage(result, 0, Impact::kRepeated).concern = Concern::kRedelivery;
    do_damage(result, 1, Impact::kLost).concern = Concern::kBeyondReplication;
    EXPECT_SHOWN(response_line(result), "PASSED: The cluster survives 2 of 3 faults");
    EXPECT_SHOWN(audit_text(result), "Acknowledged records are lost after power-loss.");
    EXPECT_SHOWN(audit_text(result), "Survived: crash, disk-loss.\n");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kHeld);
    result.policy.fail_on = {Impact::kLost};
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kHeld);
    result.policy.fail_on = {Impact::kRepeated};
    EXPECT_EQ(response_line(result), "FAILED: --fail-on forbids the duplicates after crash");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
    result.policy = {.named = {.denied = {"lost"}}};
    EXPECT_EQ(response_line(result), "FAILED: --deny forbids the lost records after power-loss");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
}

TEST(AuditReport, the_impact_on_an_assumed_client_is_neither_the_response_nor_a_pass) {
    AuditResult result = harmless_audit();
    do_damage(result, 0, Impact::kSkipped).concern = Concern::kAssumedClient;
    EXPECT_SHOWN(response_line(result), "UNDECIDED: The cluster survives 2 of 3");
    EXPECT_SHOWN(audit_text(result), "Some effects of crash depend on a client");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
    do_damage(result, 2, Impact::kReordered);
    EXPECT_SHOWN(response_line(result), "AT RISK: One lost disk reorders");
}

TEST(AuditReport, nodes_that_may_be_several_clusters_do_not_pass) {
    AuditResult result = harmless_audit();
    result.deployment.assumed = {
        {.weight = Note::Weight::kLoss, .text = "", .doubts_cluster = true}};
    EXPECT_SHOWN(response_line(result), "UNDECIDED");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
}

TEST(AuditReport, a_stuck_consumer_is_not_shown_as_the_short_outage_of_another_run) {
    AuditResult result = harmless_audit();
    do_damage(result, 0, Impact::kReadOutage).longest = sim::Duration::seconds(12);
    EXPECT_EQ(response_line(result), "AT RISK: One crash stops the consumers of 3 topics");
    EXPECT_NOT_SHOWN(audit_text(result), "12 s");
}

TEST(AuditReport, records_that_could_not_be_checked_do_not_look_clean) {
    AuditResult result = harmless_audit();
    result.rows[2].unchecked = 1;
    result.rows[2].why_unchecked = "no leader";
    do_damage(result, 2, Impact::kStuck).groups = {};
    const std::string text = audit_text(result);
    EXPECT_THAT(text, testing::ContainsRegex("disk-loss +\\? +3/20 +\\? +\\? +\\? +0/20"));
    EXPECT_SHOWN(text, "Records could not be checked after disk-loss (no leader).");
    EXPECT_NOT_SHOWN(text, "No acknowledged record was lost");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kViolated);
    result.rows[2].cells[Impact::kStuck].concern = Concern::kAllowed;
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
    EXPECT_SHOWN(audit_junit(result, ""), "<error message=\"no leader\"");
    EXPECT_SHOWN(audit_json(result, ""), "\"not_recovered\": 3");
}

TEST(AuditReport, the_table_fits_the_terminal_with_harm_in_every_usual_column) {
    AuditResult result = harmless_audit();
    result.rows[0].fault = "lagging-follower-then-power-loss";
    for (const Impact impact : kAllImpacts) {
        if (impact == Impact::kTorn) continue;
        Cell& cell = do_damage(result, 0, impact);
        cell.runs = 20;
        cell.longest = sim::Duration::seconds(119);
    }
    std::istringstream lines(audit_text(result));
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 100U) << line;
}

TEST(AuditReport, the_terminal_has_each_group_each_important_note_and_each_edit) {
    AuditResult result = harmless_audit();
    result.groups.resize(6, result.groups[0]);
    result.groups.back().names = {"last"};
    result.deployment.ignored.assign(20, {Note::Weight::kLoss, "It matters."});
    result.deployment.ignored.push_back({Note::Weight::kOutage, "It matters less."});
    result.deployment.ignored.push_back({Note::Weight::kNone, "It does not matter."});
    EXPECT_SHOWN(audit_text(result), "last: 1 replica");
    EXPECT_SHOWN(audit_text(result), "It matters less.");
    EXPECT_NOT_SHOWN(audit_text(result), "It does not matter.");
    EXPECT_SHOWN(to_text(audit_document(result), {.level = reports::Document::Level::kDetail}),
                 "It does not matter.");
    do_damage(result, 0, Impact::kLost).fix = Fix{{},
                                                  {{Edit::Kind::kInsert, "1\n2\n3\n4", "a", 1},
                                                   {Edit::Kind::kInsert, "5", "b", 1},
                                                   {Edit::Kind::kManual, "Beware"}},
                                                  ""};
    EXPECT_SHOWN(audit_text(result), "    4\n  In b, add after line 1:\n    5\n  Beware.");
}

TEST(AuditReport, a_row_without_a_verdict_does_not_look_clean) {
    AuditResult result = harmless_audit();
    result.rows[2].runs = 0;
    result.rows[2].undecided = 5;
    EXPECT_SHOWN(audit_text(result), "There is no result for disk-loss.");
    EXPECT_SHOWN(audit_text(result), "Not applicable to this cluster: rack-loss.");
    EXPECT_SHOWN(to_text(audit_document(result), {.level = reports::Document::Level::kDetail}),
                 "not applicable: no racks");
    EXPECT_SHOWN(audit_junit(result, ""), "<skipped message=\"5 runs without a verdict\"");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
    result.rows[0].runs = result.rows[1].runs = 0;
    EXPECT_EQ(response_line(result), "UNDECIDED: No run ended with a verdict");
}

TEST(AuditReport, a_topic_that_was_not_simulated_does_not_look_clean) {
    AuditResult result = harmless_audit();
    result.topics_left_out = {"ledger"};
    EXPECT_SHOWN(audit_text(result), "These topics were not simulated: ledger.");
    EXPECT_SHOWN(audit_junit(result, ""), "not simulated: 1 topic");
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kUndecided);
    result.policy.named.allowed = {"unchecked"};
    EXPECT_EQ(exit_code_of_audit(result), ExitCode::kHeld);
}

TEST(AuditReport, a_fix_is_shown_once_with_all_its_cells_and_lines) {
    AuditResult result = harmless_audit();
    const Fix fix{{{model::config::Scope::kBroker, "min.insync.replicas", "1", "2"}},
                  {{Edit::Kind::kReplace, "  ISR: 2", "compose.yml", 7},
                   {Edit::Kind::kReplace, "  ISR: 2", "compose.yml", 19}},
                  "Writes stop earlier.",
                  20};
    do_damage(result, 1, Impact::kLost).fix = fix;
    do_damage(result, 2, Impact::kLost).fix = fix;
    do_damage(result, 2, Impact::kSkipped).fix = fix;
    do_damage(result, 0, Impact::kRepeated).fix_status = Cell::FixStatus::kNone;
    do_damage(result, 1, Impact::kRepeated).fix_status = Cell::FixStatus::kOutOfTime;
    result.known_bugs = {{"stale-min-isr", "It is stale", "Restart", "crash", 2, "my plan.toml"}};
    const std::string text = audit_text(result);
    EXPECT_THAT(text, testing::ContainsRegex("power-loss +3/20 [^\n]* 1,none\n"));
    EXPECT_EQ(text.substr(text.find("\nFix 1")), R"(
Fix 1: Use min.insync.replicas=2 (now 1)
  This prevents lost records (power-loss, disk-loss) and skipped records (disk-loss). It worked in
  40 runs.
  Cost: Writes stop earlier.
  In compose.yml, replace lines 7 and 19 with:
      ISR: 2

No setting helps
  This concerns duplicates (crash).

No fix was found in time; try a larger --budget
  This concerns duplicates (power-loss).

Known Kafka bugs that the simulation triggered
  stale-min-isr occurred in 2 runs of crash.

Reproduce:  assize audit compose.yml
)");
    EXPECT_SHOWN(to_text(audit_document(result), {.level = reports::Document::Level::kDetail}),
                 "It is stale.\n  Workaround: Restart\n  Replay:  assize replay 'my plan.toml'\n");
}

TEST(AuditReport, names_of_the_user_become_neither_markup_nor_escape_sequences) {
    const std::string name = "<i>\x1b[2J\xff{}\"";
    AuditResult result = harmless_audit();
    result.deployment.sources[0].path = result.reproduce = name;
    result.deployment.ignored = {{Note::Weight::kNone, name}};
    result.groups[0].names = {name};
    result.known_bugs = {{name, name, name, name, 1, name}};
    Cell& cell = do_damage(result, 0, Impact::kLost);
    cell.cause = cell.plan = cell.report = cell.timeline = name;
    cell.fix = {{{model::config::Scope::kTopic, "k", name, name, {name}}},
                {{Edit::Kind::kInsert, name, name, 1}},
                name};
    const std::string html =
        to_html(audit_document(result, {.pictures = {{name, name}}}), "assize audit");
    EXPECT_SHOWN(html, "&lt;i&gt;");
    EXPECT_NOT_SHOWN(html, "<i>");
    EXPECT_NOT_SHOWN(html, "\x1b[2J");
    EXPECT_NOT_SHOWN(audit_json(result, "") + audit_junit(result, ""), "\xff");
}

TEST(AuditReport, harms_are_parsed_by_their_names) {
    EXPECT_EQ(parse_impacts("read-outage,lost").value(),
              (std::set{Impact::kLost, Impact::kReadOutage}));
    EXPECT_EQ(parse_impacts("outage,stuck").value(),
              parse_impacts("read-outage,write-outage,not-recovered").value());
    EXPECT_TRUE(parse_impacts("torn,wrong"));
    EXPECT_EQ(parse_impacts("any").value().size(), kAllImpacts.size());
    EXPECT_SHOWN(parse_impacts("lost,loss").error(),
                 "\"loss\" is not an effect; expected lost, not");
    EXPECT_FALSE(parse_impacts(""));
}

}  // namespace
}  // namespace assize::scenarios::audit
