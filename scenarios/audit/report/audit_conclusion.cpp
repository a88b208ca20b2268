// Chooses the first lines of an audit's report.

#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <utility>

#include "model/config/key_text.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"
#include "sim/containers.h"

namespace assize::scenarios::audit::wording {

using reports::count_of;

namespace {

using Phrases = std::vector<std::string>;

/// Counts the topics on which any fault has the cell's impact, and returns a text such as " (7
/// topics in total)". Returns an empty string if the cell's own fault already affects all of these
/// topics.
std::string topics_in_all(const AuditResult& result, CellPosition place) {
    std::int64_t own = 0, all = 0;
    for (std::size_t index = 0; index < result.groups.size(); ++index) {
        const auto impacts = [&](const Row& row) {
            return sim::contains(row.cells[place.impact].groups, index);
        };
        const TopicGroup& group = result.groups[index];
        if (group.is_internal) continue;
        if (impacts(*place.row)) own += std::ssize(group.names);
        if (std::ranges::any_of(result.rows, impacts)) all += std::ssize(group.names);
    }
    return all > own ? " (" + count_of(all, "topic") + " in total)" : "";
}

/// Returns sentences about the impacts that the result line does not mention. Data loss is always
/// mentioned.
Phrases other_impact(const AuditResult& result, std::span<const CellPosition> places) {
    Phrases sentences;
    const auto add = [&](const char* before, const auto& is_meant, const std::string& after = "") {
        Phrases faults;
        for (const CellPosition place : places) {
            if (is_meant(place) && !sim::contains(faults, place.row->fault))
                faults.push_back(place.row->fault);
        }
        if (!faults.empty()) sentences.push_back(before + listed(faults, 4) + after + ".");
    };
    const auto with_impact = [](Impact impact) {
        return [=](CellPosition place) {
            return place.impact == impact && place.cell().concern != Concern::kWithoutOperation;
        };
    };
    const auto with_concern = [](Concern concern) {
        return [=](CellPosition place) { return place.cell().concern == concern; };
    };
    std::optional<Impact> named;
    if (!places.empty() && places.front().cell().concern == Concern::kRisk) {
        const CellPosition first = places.front();
        named = first.impact;
        places = places.subspan(1);
        const auto is_same = [&](CellPosition place) {
            return place.impact == first.impact && place.cell().concern != Concern::kRedelivery &&
                   place.cell().concern != Concern::kWithoutOperation;
        };
        add("The same happens after ", is_same, topics_in_all(result, first));
    }
    if (named != Impact::kLost)
        add("Acknowledged records are lost after ", with_impact(Impact::kLost));
    if (named != Impact::kStuck)
        add("The cluster does not recover from ", with_impact(Impact::kStuck));
    if (!named)
        add("Kafka's guarantees require one intact in-sync replica, so the effect of ",
            with_concern(Concern::kBeyondReplication), " does not count as a risk");
    add("Some effects of ", with_concern(Concern::kAssumedClient),
        " depend on a client that the audit assumed. Add the files of your clients to test them");
    add("Some effects of ", with_concern(Concern::kAssumption), " depend on an assumption");
    add("Spring's default error handler logs and skips the record in ",
        with_concern(Concern::kErrorHandler), ", which does not count as a risk");
    add("Some effects of ", with_concern(Concern::kWithoutOperation),
        " also occur without the operation, so they do not count as its risks");
    add("--allow accepts effects of ", with_concern(Concern::kAllowed));
    return sentences;
}

/// Returns true if a row of an operation has not tried each leader with each victim.
bool has_untried_cases(const Row& row) {
    return row.step && std::cmp_less(row.runs, row.step->runs);
}

/// Returns a sentence for each reason why the table may be incomplete or wrong.
Phrases doubts_about(const AuditResult& result) {
    Phrases untried, partial, unchecked, doubts;
    std::string why_unchecked;
    for (const Row& row : result.rows) {
        if (row.runs == 0 && row.not_applicable.empty()) untried.push_back(row.fault);
        if (row.runs > 0 && has_untried_cases(row)) partial.push_back(row.fault);
        if (row.unchecked > 0) unchecked.push_back(row.fault);
        if (why_unchecked.empty()) why_unchecked = row.why_unchecked;
    }
    for (const Note& note : result.deployment.assumed) {
        if (note.doubts_cluster) doubts.push_back(note.text);
    }
    if (!unchecked.empty()) {
        doubts.push_back(fmt::format("Records could not be checked after {} ({}).",
                                     listed(unchecked, 4), why_unchecked));
    }
    if (!untried.empty()) doubts.push_back("There is no result for " + listed(untried, 4) + ".");
    if (!partial.empty()) {
        doubts.push_back("Some cases of " + listed(partial, 4) +
                         " have no result; give a larger --budget, and no --runs.");
    }
    if (result.has_steps() && !bug_warnings(*result.operation).empty())
        doubts.emplace_back("The operation meets the conditions of a known Kafka bug.");
    if (std::ranges::any_of(result.rows, &Row::stops_only_replica)) {
        doubts.push_back(
            "A topic with one replica is unavailable for as long as its broker is down, so it "
            "survives no crash or restart.");
    }
    if (!result.topics_left_out.empty()) {
        doubts.push_back("These topics were not simulated: " + listed(result.topics_left_out, 4) +
                         ".");
    }
    if (!result.known_bugs.empty()) doubts.push_back("Some runs triggered a bug.");
    return doubts;
}

/// Returns true if a question is open, and if --allow does not accept every possible answer.
bool has_questions(const AuditResult& result) {
    const auto is_allowed = [&](Impact impact) { return result.policy.allows(impact); };
    return !result.deployment.questions.empty() && !result.policy.allows_unchecked() &&
           (result.has_steps() || !std::ranges::all_of(kAllImpacts, is_allowed));
}

/// Returns true if one of doubts_about() is not accepted by --allow.
bool is_in_doubt(const AuditResult& result) {
    const AuditPolicy& policy = result.policy;
    const auto is_open = [&](const Row& row) {
        return policy.doubts(row) || (row.runs == 0 && row.not_applicable.empty()) ||
               has_untried_cases(row) ||
               (row.stops_only_replica && !policy.allows(Impact::kWriteOutage));
    };
    const auto is_allowed = [&](const KnownBug& bug) {
        return policy.named.allowed.contains(bug.caveat);
    };
    return std::ranges::any_of(result.rows, is_open) || has_questions(result) ||
           std::ranges::any_of(result.deployment.assumed, &Note::doubts_cluster) ||
           (!result.topics_left_out.empty() && !policy.allows_unchecked()) ||
           !std::ranges::all_of(result.known_bugs, is_allowed);
}

/// Returns a sentence such as "The cluster survives 16 of 17 faults, such as one crash".
std::string survival_sentence(const AuditResult& result) {
    if (result.has_steps()) return safe_operation_sentence(result);
    Phrases examples;
    for (const Row& row : result.rows) {
        if (is_survived(row) && examples.size() < 2)
            examples.push_back(model::config::lowered(row.subject.substr(0, 1)) +
                               row.subject.substr(1));
    }
    const bool has_cluster = !result.deployment.nodes.empty() ||
                             !result.deployment.topics.empty() || result.deployment.clients.empty();
    return fmt::format("{} {} of {}{}{}",
                       has_cluster ? "The cluster survives" : "The clients survive",
                       std::ranges::count_if(result.rows, is_survived),
                       count_of(std::ranges::count(result.rows, "", &Row::not_applicable), "fault"),
                       examples.empty() ? "" : ", such as ", reports::listed(examples));
}

std::string survived_faults(const AuditResult& result) {
    // Consecutive seeds take turns among five victims (see RowFaults::any_victim).
    constexpr std::int64_t kRunsForAllRoles = 5;
    Phrases faults;
    bool has_few_runs = false;
    for (const Row& row : result.rows) {
        if (!is_survived(row)) continue;
        faults.push_back(row.fault);
        has_few_runs |= row.runs < kRunsForAllRoles;
    }
    if (faults.empty() || result.has_steps()) return "";
    return fmt::format("Survived: {}.{}", fmt::join(faults, ", "),
                       has_few_runs ? " The runs were too few to hit each role of a node, so more "
                                      "runs may find more effects."
                                    : "");
}

/// Returns the exit code of a completed audit, and the result line.
Conclusion result_line(const AuditResult& result, const std::vector<CellPosition>& places) {
    using enum reports::Tone;
    using enum ExitCode;
    if (const auto& broken = result.broken_run)
        return {broken->code, kBad, "INTERNAL ERROR", "Assize failed in a run: " + broken->message};
    const auto starts_with = [&](Concern concern) {
        return !places.empty() && places.front().cell().concern == concern;
    };
    if (const std::string exact = exact_risks_sentence(result); !exact.empty())
        return {kViolated, kBad, "AT RISK", exact};
    if (starts_with(Concern::kRisk))
        return {kViolated, kBad, "AT RISK", impact_kind_sentence(result, places.front())};
    const AuditPolicy& policy = result.policy;
    for (const CellPosition place : places) {
        if (!policy.fails(*place.row, place.impact)) continue;
        const ImpactNames& names = kImpactNames[place.impact];
        return {kViolated, kBad, "FAILED",
                fmt::format("{} forbids the {} after {}",
                            policy.named.denied.contains(names.effect) ? "--deny" : "--fail-on",
                            names.noun, place.row->fault)};
    }
    for (const KnownBug& bug : result.known_bugs) {
        if (policy.named.denied.contains(bug.caveat))
            return {kViolated, kBad, "FAILED", "--deny forbids the bug " + bug.caveat};
    }
    if (std::ranges::none_of(result.rows, &Row::runs) && !result.has_steps())
        return {kUndecided, kUnsure, "UNDECIDED", "No run ended with a verdict"};
    if (!result.is_completed || starts_with(Concern::kAssumedClient) ||
        starts_with(Concern::kAssumption) || is_in_doubt(result))
        return {kUndecided, kUnsure, "UNDECIDED", survival_sentence(result)};
    return {kHeld, kGood, "PASSED", survival_sentence(result)};
}

}  // namespace

bool is_survived(const Row& row) {
    return row.runs > 0 && row.unchecked == 0 && !row.stops_only_replica &&
           std::ranges::all_of(row.cells.values, [](const Cell& cell) {
               return cell.runs == 0 || cell.concern == Concern::kRedelivery;
           });
}

Conclusion conclusion_of(const AuditResult& result) {
    const std::vector<CellPosition> places = affected_places(result);
    Conclusion conclusion = result_line(result, places);
    if (!result.is_completed) {
        conclusion.sentence = "The audit has not completed. So far: " + conclusion.sentence;
        if (!result.broken_run) conclusion.code = ExitCode::kInterrupted;
    }
    Phrases details = other_impact(result, places);
    // If the result line reports something else, the first risk needs its own sentence.
    if ((result.broken_run || !exact_risks_sentence(result).empty()) && !places.empty() &&
        places.front().cell().concern == Concern::kRisk)
        details.insert(details.begin(), impact_kind_sentence(result, places.front()) + ".");
    if (result.has_steps() && has_questions(result)) {
        details.push_back(fmt::format("Some risks could not be checked. {}",
                                      fmt::join(result.deployment.questions, " ")));
    } else if (conclusion.label == "UNDECIDED" && has_questions(result)) {
        details.insert(details.begin(),
                       fmt::format("The result depends on values that the audit assumed to be "
                                   "safe. {} To accept the assumptions, use --allow unchecked.",
                                   fmt::join(result.deployment.questions, " ")));
    }
    if (conclusion.label == "PASSED" && !result.has_steps() &&
        !sim::find_by(result.deployment.clients, model::config::Scope::kProducer, &Client::scope))
        details.insert(details.begin(),
                       "This holds for producers with Java's defaults, such as acks=all. To test "
                       "your producers, add their files.");
    std::int64_t runs = 0;
    for (const Row& row : result.rows) runs += row.runs;
    if (runs > 0 && std::ranges::none_of(result.rows, &Row::unchecked) &&
        std::ranges::count(places, Impact::kLost, &CellPosition::impact) == 0) {
        details.push_back("No acknowledged record was lost in " + count_of(runs, "run") + ".");
        if (result.has_steps())
            details.emplace_back(
                "To test your settings, also run the audit without the operation.");
    }
    std::ranges::move(doubts_about(result), std::back_inserter(details));
    conclusion.detail = fmt::format("{}", fmt::join(details, " "));
    conclusion.survived = survived_faults(result);
    return conclusion;
}

}  // namespace assize::scenarios::audit::wording
