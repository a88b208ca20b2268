#include "scenarios/search/batch/results/plan_comment.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <variant>

#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/search/batch/results/hunt_result.h"

namespace assize::scenarios {

namespace {

/// A line of the comment, and the field that it contains.
struct FailureLine {
    std::string_view prefix;
    std::string Failure::* field;
};
constexpr std::array kFailureLines{FailureLine{"# violates   ", &Failure::property},
                                   FailureLine{"# summary    ", &Failure::summary},
                                   FailureLine{"# expected   ", &Failure::expected},
                                   FailureLine{"# observed   ", &Failure::observed},
                                   FailureLine{"# unpromised ", &Failure::why_not_guaranteed},
                                   FailureLine{"# caveat     ", &Failure::caveat},
                                   FailureLine{"# signature  ", &Failure::signature}};

std::string as_comment(const std::string& note) {
    std::string comment;
    std::istringstream lines(note);
    for (std::string line; std::getline(lines, line);) {
        comment += line.empty() ? "#\n" : fmt::format("# {}\n", line);
    }
    return comment;
}

/// Returns a text such as "at 2s; it can start between 1.5s and 2.7s".
std::string when(const FaultPlan& fault, const NeededFault& needed) {
    const auto* begins = std::get_if<AtTime>(&fault.begins);
    if (!begins) return "at its event";
    const std::string at = "at " + to_words(begins->at);
    if (needed.earliest == needed.latest)
        return at + "; no other time was found that causes the failure";
    return fmt::format("{}; it can start between {} and {}", at, to_words(needed.earliest),
                       to_words(needed.latest));
}

}  // namespace

std::string commented_plan(const Plan& plan, const Failure& failure, const std::string& note) {
    std::string text;
    for (const FailureLine& line : kFailureLines) {
        // Omit the backtrace, because it is useless with a different build.
        if (ends_process(failure) && line.field == &Failure::observed) continue;
        const std::string& value = failure.*line.field;
        if (!value.empty()) text += fmt::format("{}{}\n", line.prefix, reports::on_one_line(value));
    }
    return text + as_comment(note) + "\n" + to_toml(plan, Defaults::kOmitted);
}

std::string sentence_about(const Failure& failure) {
    return reports::as_sentence(
        fmt::format("The check {} failed: {}", failure.property, failure.summary));
}

std::string needed_faults_of(const Shrunk& shrunk) {
    std::string lines;
    for (const NeededFault& needed : shrunk.needed) {
        const FaultPlan& fault = shrunk.plan.faults[needed.fault];
        lines += fmt::format("{}\n    {}\n", action_line(fault), when(fault, needed));
    }
    return lines;
}

std::string reduction_of(const Shrunk& shrunk, const Plan& original) {
    return fmt::format("Shrunk in {}: from {} to {} faults, {} to {} records, and {} to {} events.",
                       reports::count_of(shrunk.tries, "run"), original.faults.size(),
                       shrunk.plan.faults.size(), expected_sends(original.producers),
                       expected_sends(shrunk.plan.producers), shrunk.events_at_first,
                       shrunk.events);
}

std::string note_of(const Shrunk& shrunk, const Plan& original) {
    return fmt::format("\n{}{}{}\n",
                       shrunk.needed.empty() ? "" : "The failure needs these faults:\n",
                       needed_faults_of(shrunk), reduction_of(shrunk, original));
}

std::string comment_at_top(std::string_view text) {
    std::size_t end = 0;
    while (end < text.size() && text[end] == '#') {
        const std::size_t line_end = text.find('\n', end);
        end = line_end == std::string_view::npos ? text.size() : line_end + 1;
    }
    return std::string(text.substr(0, end));
}

std::optional<Failure> read_failure(const std::string& comment) {
    Failure failure;
    std::istringstream lines(comment);
    for (std::string text; std::getline(lines, text);) {
        for (const FailureLine& line : kFailureLines) {
            std::string& field = failure.*line.field;
            if (field.empty() && text.starts_with(line.prefix)) {
                field = text.substr(line.prefix.size());
            }
        }
    }
    if (failure.property.empty() || failure.signature.empty()) return std::nullopt;
    return failure;
}

std::string note_in(const std::string& comment) {
    std::string note;
    std::istringstream lines(comment);
    for (std::string text; std::getline(lines, text);) {
        const bool concerns_failure = std::ranges::any_of(
            kFailureLines, [&](const FailureLine& line) { return text.starts_with(line.prefix); });
        if (!concerns_failure) note += text.substr(std::min<std::size_t>(text.size(), 2)) + "\n";
    }
    return note;
}

}  // namespace assize::scenarios
