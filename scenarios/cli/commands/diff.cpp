#include <fmt/format.h>

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/story/headline.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"
#include "scenarios/cli/command.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/tools/inspect/event_json.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/inspect/passing_run.h"
#include "scenarios/tools/inspect/run_comparison.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

struct DiffCommand {
    std::string one;
    std::string other;  // Empty: the nearest passing run.
    std::size_t rows = 24;
};

reports::Document::Row row_of_run(const char* which, const ExaminedRun& run) {
    const reports::Headline headline = reports::headline_of(run.summary.verdict);
    const std::string on = run.summary.target ? " (on a " + run.summary.target_name() + ")" : "";
    return {which, fmt::format("{}{}. {}", run.path, on, headline.line())};
}

/// Returns "orders-0 offset 418, producer-1/222".
std::string subjects_in_words(const std::vector<checkers::SubjectRange>& subjects) {
    std::string words;
    for (const checkers::SubjectRange& each : subjects) {
        if (each.kind == "leader_epoch") continue;  // Beside the records of the partition.
        if (!words.empty()) words += ", ";
        words += each.name;
        if (each.kind == "records") words += fmt::format(" offset {}", each.begin);
        if (each.kind == "send") words += fmt::format("/{}", each.begin);
    }
    return words.empty() ? "the cluster" : words;
}

/// Returns the event that follows the first `events` of a run.
reports::Document::Row row_after(const char* which, const ExaminedRun& run, std::size_t events) {
    const auto place = place_after(run.log, events);
    if (!place) return {which, "The run has ended."};
    const reports::Describer describer(run.log);
    return {which, reports::milliseconds(run.log[*place].at) + " ms", describer.who(*place),
            describer.line(*place)};
}

std::string time_in(const ExaminedRun& run, const std::optional<DescribedEvent>& event) {
    return event ? reports::milliseconds(run.log[event->index].at) : "-";
}

reports::Document diff_document(const RunComparison& comparison, const ExaminedRun& one,
                                const ExaminedRun& other) {
    const auto& same = comparison.first_difference;
    const std::string events =
        reports::grouped(static_cast<std::int64_t>(same.value_or(one.summary.stats.events)));
    reports::Document document(
        same ? reports::Tone::kUnsure : reports::Tone::kGood, "",
        same ? fmt::format("The runs differ after {} equal events", events)
             : fmt::format("Both runs are the same in all {} events", events));
    document.table({}, {row_of_run("First run:", one), row_of_run("Second run:", other)});
    if (!same) return document;
    document.heading("The first event that differs");
    document.table({},
                   {row_after("First run:", one, *same), row_after("Second run:", other, *same)});
    document.heading("Events about " + subjects_in_words(comparison.subjects));
    document.paragraph(
        "Times are in ms since the cluster started. A dash means that a run does not have the "
        "event.");
    std::vector<reports::Document::Row> rows;
    for (const AlignedRow& row : comparison.rows)
        rows.push_back(
            {time_in(one, row.one), time_in(other, row.other), row.event().who, row.event().what});
    document.table({"first run", "second run", "process", "event"}, std::move(rows));
    return document;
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
    print_document(diff_document(*comparison, *one, *other), common);
    if (common.json) print_diff_json(*comparison, *one, *other);
    return ExitCode::kHeld;
}

}  // namespace

Command add_diff(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser =
        line.add_subcommand("diff", "Show where two runs start to differ, and what follows");
    parser->footer(
        "Examples:\n"
        "  assize diff out/latest\n"
        "  assize diff out/leader_crash-1 out/leader_crash-2");
    const auto command = std::make_shared<DiffCommand>();
    parser->add_option("first", command->one, "The folder of a run, a plan or a scenario")
        ->type_name("RUN")
        ->required();
    parser
        ->add_option("second", command->other,
                     "The run to compare with. By default, Assize leaves out one fault of the "
                     "first run, so that its failure does not happen")
        ->type_name("RUN");
    parser
        ->add_option("--rows", command->rows,
                     "Show at most this many events of each run (default: 24)")
        ->type_name("N")
        ->check(CLI::Range(2, 10'000));
    return Command{.parser = parser,
                   .run = [command, &common] { return run_diff(*command, common); }};
}

}  // namespace assize::scenarios
