#include <fmt/format.h>

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/story/headline.h"
#include "reports/document/text_wrapper.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/examined_run.h"
#include "scenarios/cli/output/event_json.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/run_comparison.h"
#include "scenarios/cli/passing_run.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kPageWidth = 100;

struct DiffCommand {
    std::string one;
    std::string other;  // Empty: the nearest passing run.
    std::size_t rows = 24;
};

/// Returns the result of the property that explains the first run: "order.key violated".
std::string result_in_words(const ExaminedRun& run, const ExaminedRun& first) {
    const checkers::PropertyVerdict* leading = first.summary.verdict.leading();
    const checkers::PropertyVerdict* found =
        leading ? run.summary.verdict.find(leading->name) : nullptr;
    const std::string on = run.summary.target ? " on a " + run.summary.target_name() : "";
    if (found) return fmt::format("{} {}{}", found->name, to_string(found->status), on);
    return reports::headline_of(run.summary.verdict).sentence + on;
}

/// Returns "orders-0@418, producer-1/222".
std::string subjects_in_words(const std::vector<checkers::SubjectRange>& subjects) {
    std::string words;
    for (const checkers::SubjectRange& each : subjects) {
        if (each.kind == "leader_epoch") continue;  // Beside the records of the partition.
        if (!words.empty()) words += ", ";
        words += each.name;
        if (each.kind == "records") words += fmt::format("@{}", each.begin);
        if (each.kind == "send") words += fmt::format("/{}", each.begin);
    }
    return words.empty() ? "the cluster" : words;
}

/// Returns the event that follows so many as `assize log` shows it.
std::string event_after(const ExaminedRun& run, std::size_t events) {
    const auto place = place_after(run.log, events);
    if (!place) return "nothing: the run has ended";
    return event_line(run.log, reports::Describer(run.log), *place);
}

std::string time_in(const ExaminedRun& run, const std::optional<DescribedEvent>& event) {
    return event ? reports::milliseconds(run.log[event->index].at) : "-";
}

void write_rows(reports::TextWrapper& wrapper, const RunComparison& comparison,
                const ExaminedRun& one, const ExaminedRun& other) {
    std::size_t who = 0;
    for (const AlignedRow& row : comparison.rows) who = std::max(who, row.event().who.size());
    wrapper.line(fmt::format("{:>12}{:>13}", "first / ms", "second / ms"));
    for (const AlignedRow& row : comparison.rows) {
        wrapper.line(fmt::format("{:>12}{:>13}  {:<{}}  {}", time_in(one, row.one),
                                 time_in(other, row.other), row.event().who, who,
                                 row.event().what));
    }
}

void print_diff(const RunComparison& comparison, const ExaminedRun& one, const ExaminedRun& other) {
    reports::TextWrapper wrapper(kPageWidth);
    wrapper.text("first    ", fmt::format("{}: {}", one.path, result_in_words(one, one)));
    wrapper.text("second   ", fmt::format("{}: {}", other.path, result_in_words(other, one)));
    wrapper.blank();
    if (!comparison.first_difference) {
        wrapper.line(fmt::format("Both runs are the same: {} events, trace {}",
                                 reports::grouped(one.summary.stats.events),
                                 reports::hash_text(one.summary.trace_hash)));
    } else {
        const std::size_t same = *comparison.first_difference;
        wrapper.line(fmt::format("The first {} events are the same. Then:",
                                 reports::grouped(static_cast<std::int64_t>(same))));
        wrapper.line("  first    " + event_after(one, same));
        wrapper.line("  second   " + event_after(other, same));
        wrapper.blank();
        wrapper.line(fmt::format("Events about {}", subjects_in_words(comparison.subjects)));
        write_rows(wrapper, comparison, one, other);
    }
    for (const std::string& line : wrapper.lines()) fmt::print("{}\n", line);
}

Json json_of_run(const ExaminedRun& run) {
    return {{"run", run.path},
            {"result", to_string(run.summary.verdict.result)},
            {"trace_hash", reports::hash_text(run.summary.trace_hash)},
            {"events", run.summary.stats.events}};
}

Json event_or_null(const ExaminedRun& run, const reports::Describer& describer,
                   std::optional<std::size_t> place) {
    return place ? event_json(run.log, describer, *place) : Json();
}

void print_diff_json(const RunComparison& comparison, const ExaminedRun& one,
                     const ExaminedRun& other) {
    const reports::Describer first(one.log);
    const reports::Describer second(other.log);
    const auto pair = [&](std::optional<std::size_t> place, std::optional<std::size_t> there) {
        return Json{{"first", event_or_null(one, first, place)},
                    {"second", event_or_null(other, second, there)}};
    };
    const auto place_of = [](const std::optional<DescribedEvent>& event) {
        return event ? std::optional(event->index) : std::nullopt;
    };
    Json rows = Json::array();
    for (const AlignedRow& row : comparison.rows) {
        rows.push_back(pair(place_of(row.one), place_of(row.other)));
    }
    const auto& same = comparison.first_difference;
    const Json json{
        {"first", json_of_run(one)},
        {"second", json_of_run(other)},
        {"same", !same.has_value()},
        {"first_difference",
         same ? pair(place_after(one.log, *same), place_after(other.log, *same)) : Json()},
        {"events", std::move(rows)}};
    fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
}

ExitCode run_diff(const DiffCommand& command, const CommonOptions& common) {
    auto one = examine(command.one, common);
    if (!one) return print_error_lines(one.error().code, one.error().why);
    auto other =
        command.other.empty() ? nearest_passing_run(*one, common) : examine(command.other, common);
    if (!other) return print_error_lines(other.error().code, other.error().why);
    const auto comparison = compare(*one, *other, command.rows);
    if (!comparison) return print_error(ExitCode::kBadInput, comparison.error());
    if (common.json) {
        print_diff_json(*comparison, *one, *other);
    } else {
        print_diff(*comparison, *one, *other);
    }
    return ExitCode::kHeld;
}

}  // namespace

Command add_diff(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser =
        line.add_subcommand("diff", "Compare two runs: the first difference, and its consequences");
    const auto command = std::make_shared<DiffCommand>();
    parser->add_option("first", command->one, "The folder of a run, a plan or a scenario")
        ->type_name("RUN")
        ->required();
    parser
        ->add_option("second", command->other,
                     "Another one; default: the nearest run without the failure, which is the same "
                     "plan with one fault left out")
        ->type_name("RUN");
    parser->add_option("--rows", command->rows, "The number of events of each run, at most: 24")
        ->type_name("N")
        ->check(CLI::Range(2, 10'000));
    return Command{.parser = parser,
                   .run = [command, &common] { return run_diff(*command, common); }};
}

}  // namespace assize::scenarios
