#include <fmt/format.h>

#include <algorithm>

#include "reports/words/sentences.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"
#include "scenarios/search/batch/results/junit.h"

namespace assize::scenarios::audit {

namespace {

std::string junit_body(const AuditResult& result, wording::CellPosition place,
                       const wording::Advice& advice) {
    const Cell& cell = place.cell();
    std::string text =
        fmt::format("{}, in {} of {}\n{}\n{}\n", impact_kind_sentence(result, place), cell.runs,
                    reports::count_of(place.row->runs, "run"), cell.cause, advice.title);
    if (cell.fix) {
        for (const wording::EditText& edit : wording::edit_texts(cell.fix->edits)) {
            text += fmt::format("{}\n{}\n", edit.instruction, edit.text);
        }
        if (advice.shares_lines) text += "Other fixes change these lines too: see audit.html.\n";
        text += "Cost: " + cell.fix->price + "\n";
    }
    return cell.plan.empty() ? text : text + wording::replay_command(cell.plan) + "\n";
}

/// Returns a test case with one failure for each kind of risk, which names its first partition.
JunitCase junit_case_of_step(const AuditResult& result, const OperationStep& step) {
    const ClusterState& state = result.operation->before;
    JunitCase made{wording::step_name(step)};
    for (const Risk& risk : step.risks) {
        if (result.policy.allows(risk.kind) ||
            sim::find_by(made.outcomes, risk.name(), &JunitCase::Outcome::type))
            continue;
        made.outcomes.push_back(
            {"failure",
             fmt::format("{}: {}", risk.partition ? state.name_of(*risk.partition) : "the quorum",
                         wording::risk_reason(risk, step, state)),
             std::string(risk.name()),
             fmt::format("This step has {} of this kind, which audit.json lists.",
                         reports::count_of(std::ranges::count(step.risks, risk.kind, &Risk::kind),
                                           "risk"))});
    }
    return made;
}

}  // namespace

std::string audit_junit(const AuditResult& result, const std::string& git) {
    const AuditPolicy& policy = result.policy;
    JunitSuite suite{"assize.audit",
                     {{"git", git},
                      {"reproduce", result.reproduce},
                      {"completed", result.is_completed ? "true" : "false"}}};
    const std::string incomplete =
        "the audit has not completed: it was interrupted or killed, or is still running";
    for (std::size_t i = 0; result.operation && i < result.operation->answer.steps.size(); ++i) {
        const OperationStep& step = result.operation->answer.steps[i];
        if (i > 0 || !step.risks.empty()) suite.cases.push_back(junit_case_of_step(result, step));
    }
    const std::vector<wording::Advice> advice = wording::advice_of(result);
    for (const Row& row : result.rows) {
        auto& outcomes = suite.cases.emplace_back(JunitCase{row.fault}).outcomes;
        const auto fails = [&](Impact impact) { return policy.fails(row, impact); };
        const bool has_failed = std::ranges::any_of(kAllImpacts, fails);
        if (!has_failed && policy.doubts(row)) {
            outcomes.push_back({"error", row.why_unchecked, "unchecked"});
        } else if (row.runs == 0) {
            outcomes.push_back({"skipped", wording::why_empty(row)});
        } else if (!has_failed && !result.is_completed) {
            outcomes.push_back({"skipped", incomplete});
        }
        std::string tolerated;
        for (const Impact impact : kAllImpacts) {
            const wording::CellPosition place{&row, impact};
            if (place.cell().runs == 0) continue;
            const std::string body = junit_body(result, place, *advice_for(advice, place));
            if (fails(impact)) {
                outcomes.push_back({"failure", impact_kind_sentence(result, place),
                                    std::string(wording::kImpactNames[impact].option), body});
            } else {
                tolerated += body + "\n";
            }
        }
        if (!tolerated.empty()) outcomes.push_back({"system-out", "", "", tolerated});
    }
    if (!result.topics_left_out.empty()) {
        const std::string topics = reports::count_of(std::ssize(result.topics_left_out), "topic");
        suite.cases.emplace_back(JunitCase{"other-topics"})
            .outcomes.push_back({"skipped", "not simulated: " + topics});
    }
    for (const KnownBug& bug : result.known_bugs) {
        if (policy.named.denied.contains(bug.caveat))
            suite.cases.push_back({bug.caveat, {{"failure", wording::bug_sentence(bug)}}});
    }
    if (const auto conclusion = wording::conclusion_of(result);
        conclusion.code == ExitCode::kUndecided)
        suite.cases.push_back(
            {"undecided", {{"error", conclusion.sentence + ". " + conclusion.detail}}});
    if (!result.is_completed) suite.cases.push_back({"audit", {{"error", incomplete}}});
    if (result.broken_run)
        suite.cases.push_back({"internal-error", {{"error", result.broken_run->message}}});
    return to_junit(suite);
}

}  // namespace assize::scenarios::audit
