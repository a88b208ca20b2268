#include "scenarios/hunt/results/plan_comment.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <variant>

#include "scenarios/format/plan_file.h"
#include "scenarios/hunt/results/hunt_result.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/send_stream.h"

namespace assize::scenarios {

namespace {

/// A line of the comment, and the field that it contains.
struct FailureLine {
    std::string_view prefix;
    std::string Failure::*field;
};
constexpr std::array kFailureLines{FailureLine{"# violates   ", &Failure::property},
                                   FailureLine{"# summary    ", &Failure::summary},
                                   FailureLine{"# expected   ", &Failure::expected},
                                   FailureLine{"# observed   ", &Failure::observed},
                                   FailureLine{"# unpromised ", &Failure::unpromised},
                                   FailureLine{"# caveat     ", &Failure::caveat},
                                   FailureLine{"# signature  ", &Failure::signature}};

std::string on_one_line(std::string text) {
    std::ranges::replace(text, '\n', ' ');
    return text;
}

std::string as_comment(const std::string& note) {
    std::string comment;
    std::istringstream lines(note);
    for (std::string line; std::getline(lines, line);) {
        comment += line.empty() ? "#\n" : fmt::format("# {}\n", line);
    }
    return comment;
}

/// "at 2s; also fails if it begins between 1.5s and 2.7s"
std::string when(const FaultPlan& fault, const NeededFault& needed) {
    const auto* begins = std::get_if<AtTime>(&fault.begins);
    if (!begins) return "";
    const std::string at = "at " + to_words(begins->at);
    if (needed.earliest == needed.latest) return at + "; not at another time";
    return fmt::format("{}; also fails if it begins between {} and {}", at,
                       to_words(needed.earliest), to_words(needed.latest));
}

}  // namespace

std::string commented_plan(const Plan& plan, const Failure& failure, const std::string& note) {
    std::string text;
    for (const FailureLine& line : kFailureLines) {
        // A backtrace is of no use with another build.
        if (failure.property == kCrashProperty && line.field == &Failure::observed) continue;
        const std::string& value = failure.*line.field;
        if (!value.empty()) text += fmt::format("{}{}\n", line.prefix, on_one_line(value));
    }
    return text + as_comment(note) + "\n" + to_toml(plan, Defaults::kOmitted);
}

std::string note_of(const Shrunk& shrunk, const Plan& original) {
    std::string note = "\n";
    if (!shrunk.needed.empty()) note += "It needs\n";
    for (const NeededFault& needed : shrunk.needed) {
        const FaultPlan& fault = shrunk.plan.faults[needed.fault];
        note += fmt::format("  {}\n      {}\n", action_line(fault), when(fault, needed));
    }
    const auto change = [](auto from, auto to, std::string_view what) {
        return fmt::format("{} {} -> {}", what, from, to);
    };
    note += fmt::format("Shrunk in {} runs: {}, {}, {}\n", shrunk.tries,
                        change(original.faults.size(), shrunk.plan.faults.size(), "faults"),
                        change(expected_sends(original.producers),
                               expected_sends(shrunk.plan.producers), "records"),
                        change(shrunk.events_at_first, shrunk.events, "events"));
    return note;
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
        const bool is_of_failure = std::ranges::any_of(
            kFailureLines, [&](const FailureLine& line) { return text.starts_with(line.prefix); });
        if (!is_of_failure) note += text.substr(std::min<std::size_t>(text.size(), 2)) + "\n";
    }
    return note;
}

}  // namespace assize::scenarios
