#include <fmt/format.h>
#include <fmt/ranges.h>

#include <charconv>
#include <limits>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reports/drawing/cause_graph.h"
#include "reports/drawing/draw.h"
#include "reports/json/json_text.h"
#include "reports/story/run_document.h"
#include "reports/story/story_picture.h"
#include "reports/timeline/make_timeline.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/options/time_option.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/property_names.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/tools/inspect/timeline_output.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;
using checkers::SubjectRange;

constexpr std::size_t kWidthLeast = 40;

struct TimelineCommand {
    std::string run;
    std::string view;  // Empty: the other options select it.
    std::vector<std::string> outputs;
    std::vector<std::string> slices;
    std::string property;
    std::string from;
    std::string to;
    bool all = false;
    std::size_t rows = 60;
    reports::TextOptions text = {};
};

std::optional<std::int64_t> number_in(std::string_view text) {
    std::int64_t number = 0;
    const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc() || stop != text.data() + text.size() || number < 0) {
        return std::nullopt;
    }
    return number;
}

// Parses "orders-0" (a partition), "orders-0@41" or "orders-0@41..43" (its records),
// "producer-1/41" (a send), or "/controller" (a znode).
std::optional<SubjectRange> slice_in(const std::string& text) {
    if (text.starts_with('/')) return SubjectRange{"znode", text, 0, 1};
    const std::size_t slash = text.rfind('/');
    const std::size_t at = text.rfind('@');
    if (slash != text.npos) {
        const auto send = number_in(std::string_view(text).substr(slash + 1));
        if (!send) return std::nullopt;
        return SubjectRange{"send", text.substr(0, slash), *send, *send + 1};
    }
    if (at == text.npos) {
        if (text.empty()) return std::nullopt;
        return SubjectRange{"leader_epoch", text, 0, std::numeric_limits<std::int64_t>::max()};
    }
    const std::string_view offsets = std::string_view(text).substr(at + 1);
    const std::size_t dots = offsets.find("..");
    const auto first = number_in(offsets.substr(0, dots));
    const auto last = dots == offsets.npos ? first : number_in(offsets.substr(dots + 2));
    if (!first || !last || *last < *first || at == 0) return std::nullopt;
    return SubjectRange{"records", text.substr(0, at), *first, *last + 1};
}

std::optional<std::string> take_slices(const std::vector<std::string>& texts,
                                       std::vector<SubjectRange>& slices) {
    for (const std::string& text : texts) {
        const auto slice = slice_in(text);
        if (!slice) {
            return fmt::format(
                "--slice is '{}'; use a value such as orders-0, orders-0@41, orders-0@41..43, or "
                "producer-1/41",
                text);
        }
        slices.push_back(*slice);
    }
    return std::nullopt;
}

std::optional<std::string> check_outputs(const std::vector<std::string>& outputs) {
    for (const std::string& path : outputs) {
        if (timeline_format_of(path)) continue;
        return fmt::format("'{}' has no known format; use a file name that ends in {}", path,
                           timeline_suffixes());
    }
    return std::nullopt;
}

// Returns an error if no event of the run is about a given partition or producer.
std::optional<std::string> check_slices(const std::vector<SubjectRange>& slices,
                                        const reports::EventLog& log) {
    for (const SubjectRange& slice : slices) {
        const std::string kind = slice.kind == "leader_epoch" ? "records" : slice.kind;
        std::set<std::string> known;
        for (std::size_t i = 0; i < log.size(); ++i) {
            for (const auto& subject : log.subjects_of(i)) {
                if (log.text(subject.kind) == kind) known.emplace(log.text(subject.name));
            }
        }
        // The log of a long run may have no event about the records of a partition.
        if (known.contains(slice.name) || (log.outline() && log.name_of(slice.name))) continue;
        if (known.empty()) {
            return fmt::format("no event of this run is about '{}', or any {}", slice.name, kind);
        }
        return fmt::format("no event of this run is about '{}'{}; they are about {}", slice.name,
                           did_you_mean(slice.name, {known.begin(), known.end()}),
                           fmt::join(known, ", "));
    }
    return std::nullopt;
}

// Removes the other properties from the verdict, so that this one leads if it is violated.
std::optional<std::string> keep_property(const std::string& name, checkers::Verdict& verdict) {
    if (name.empty()) return std::nullopt;
    if (!verdict.find(name)) {
        return fmt::format("this run has no property '{}'{}", name,
                           did_you_mean(name, format::property_names()));
    }
    std::erase_if(verdict.properties, [&](const auto& each) { return each.name != name; });
    std::erase_if(verdict.run_impact.impacts,
                  [&](const auto& each) { return each.property != name; });
    verdict.expectations.clear();
    return std::nullopt;
}

Json json_of(const std::vector<reports::Timeline>& pages, const std::vector<std::string>& written) {
    std::int64_t shown = 0;
    std::int64_t window = 0;
    for (const reports::Timeline& page : pages) {
        shown += page.shown_events;
        window += page.window_events;
    }
    return {{"title", pages.front().title},
            {"about", pages.front().about},
            {"pages", pages.size()},
            {"shown_events", shown},
            {"window_events", window},
            {"omitted", pages.front().omitted},
            {"files", written}};
}

ExitCode tell(const TimelineCommand& command, const SavedRun& run,
              const std::vector<reports::Timeline>& pages, const CommonOptions& common) {
    const TimelineOutput output{.run = run, .pages = pages, .text = command.text};
    std::vector<std::string> written;
    for (const std::string& path : command.outputs) {
        if (const auto failure = output.write(path, written)) {
            return print_error(failure->code, failure->why);
        }
    }
    if (common.json) {
        fmt::print("{}",
                   reports::json_text(json_of(pages, written), reports::JsonLayout::kDocument));
    } else if (command.outputs.empty()) {
        fmt::print("{}", pages_as_text(pages, command.text));
    } else if (!common.quiet) {
        fmt::print("wrote {}\n", fmt::join(written, " "));
    }
    return ExitCode::kHeld;
}

/// Returns the reason why a view that is one picture cannot be drawn with these options.
std::optional<std::string> check_picture_view(const TimelineCommand& command,
                                              const CLI::App& parser) {
    for (const std::string option : {"--slice", "--property", "--from", "--to", "--all", "--rows",
                                     "--width", "--ascii", "--legend"}) {
        if (option == "--property" && command.view == "story") continue;
        if (parser.count(option) > 0)
            return fmt::format("{} does not apply to --view {}", option, command.view);
    }
    for (const std::string& path : command.outputs) {
        if (reports::picture_format_of(path)) continue;
        return fmt::format("--view {} writes .svg, .png, .pdf or .dot, not '{}'", command.view,
                           path);
    }
    return std::nullopt;
}

ExitCode draw_story(const TimelineCommand& command, const CommonOptions& common) {
    auto run = read_saved_run(command.run, {.property = command.property});
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    if (const auto failure = keep_property(command.property, run->summary.verdict))
        return print_error(ExitCode::kUsage, *failure);
    const reports::Story story = reports::make_story(run->summary, run->log);
    std::vector<std::string> written;
    for (const std::string& path : command.outputs) {
        const auto drawn = reports::draw(reports::story_picture(run->summary, run->log),
                                         *reports::picture_format_of(path));
        if (!drawn) return print_error(ExitCode::kCannotWrite, path + ": " + drawn.error());
        if (const auto failure = write_output(path, drawn->bytes, written))
            return print_error(failure->code, failure->why);
    }
    if (common.json) {
        // Scripts read the members of the message diagram, which was the default view.
        Json json = json_of(reports::make_timelines(run->log, run->summary.verdict), written);
        for (const reports::StoryStep& step : story.steps)
            json["steps"].push_back({{"at_ns", step.at_ns}, {"sentence", step.sentence}});
        fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
    }
    if (written.empty()) print_document(reports::story_document(story), common);
    if (!written.empty() && !common.json && !common.quiet)
        fmt::print("wrote {}\n", fmt::join(written, " "));
    return ExitCode::kHeld;
}

ExitCode draw_causes(const TimelineCommand& command, const CommonOptions& common) {
    const auto run = read_saved_run(command.run);
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    const auto graph =
        reports::make_cause_graph(run->log, run->summary.verdict, run->summary.needed_faults);
    if (!graph) {
        return print_error(ExitCode::kUsage,
                           "this run has no violation with a witness; omit --view causes");
    }
    const std::string dot = reports::to_dot(*graph, "report.html");
    std::vector<std::string> written;
    for (const std::string& path : command.outputs) {
        const auto drawn = reports::draw_dot(dot, *reports::picture_format_of(path));
        if (!drawn) return print_error(ExitCode::kCannotWrite, path + ": " + drawn.error());
        if (const auto failure = write_output(path, drawn->bytes, written)) {
            return print_error(failure->code, failure->why);
        }
    }
    if (common.json) {
        const Json json{{"title", graph->title},
                        {"shown_events", graph->nodes.size()},
                        {"omitted_events", graph->omitted},
                        {"files", written}};
        fmt::print("{}", reports::json_text(json, reports::JsonLayout::kDocument));
    } else {
        fmt::print("{}",
                   written.empty() ? dot : fmt::format("wrote {}\n", fmt::join(written, " ")));
    }
    return ExitCode::kHeld;
}

reports::Interest interest_of(const TimelineCommand& command,
                              const reports::TimelineOptions& options) {
    reports::Interest interest{.property = command.property, .subjects = options.subjects};
    if (options.from || options.to)
        interest.filter = reports::EventFilter{.from = options.from, .to = options.to};
    return interest;
}

ExitCode run_timeline(const TimelineCommand& command, const CLI::App& parser,
                      const CommonOptions& common) {
    const auto mismatch = check_picture_view(command, parser);
    if (command.view == "story" || command.view == "causes") {
        if (mismatch) return print_error(ExitCode::kUsage, *mismatch);
        return command.view == "story" ? draw_story(command, common) : draw_causes(command, common);
    }
    if (command.view.empty() && !mismatch) return draw_story(command, common);
    // "sequence" is the earlier name of the message diagram.
    if (!command.view.empty() && command.view != "messages" && command.view != "sequence") {
        return print_error(
            ExitCode::kUsage,
            fmt::format("--view is '{}'; use story, messages or causes", command.view));
    }
    reports::TimelineOptions options{
        .all = command.all,
        // With --all, everything is on one long page unless --rows is given.
        .rows_most = command.all && command.rows == TimelineCommand().rows
                         ? std::numeric_limits<std::size_t>::max() / 2
                         : command.rows,
        .command = fmt::format("assize timeline {} --all", for_shell(command.run))};
    for (const auto& failure :
         {check_outputs(command.outputs), take_slices(command.slices, options.subjects),
          parse_time_option("--from", command.from, options.from),
          parse_time_option("--to", command.to, options.to)}) {
        if (failure) return print_error(ExitCode::kUsage, *failure);
    }
    // Output omits the nanoseconds, so --to includes all events that are shown with its value.
    if (options.to) options.to = *options.to + sim::Duration::nanoseconds(999);
    if (options.from && options.to && *options.to < *options.from) {
        return print_error(ExitCode::kUsage, "--to is before --from");
    }
    if (command.text.width < kWidthLeast) {
        return print_error(ExitCode::kUsage, fmt::format("--width is {}; the minimum is {} columns",
                                                         command.text.width, kWidthLeast));
    }
    if (command.rows < 2) return print_error(ExitCode::kUsage, "the minimum of --rows is 2");
    auto run = read_saved_run(command.run, interest_of(command, options));
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    for (const auto& failure : {check_slices(options.subjects, run->log),
                                keep_property(command.property, run->summary.verdict)}) {
        if (failure) return print_error(ExitCode::kUsage, *failure);
    }
    options.target = run->summary.target_name();
    return tell(command, *run, reports::make_timelines(run->log, run->summary.verdict, options),
                common);
}

}  // namespace

Command add_timeline(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser =
        line.add_subcommand("timeline", "Draw the timeline of a run, as text or as a picture");
    const auto command = std::make_shared<TimelineCommand>();
    parser->add_option("run", command->run, "The folder of the run: out/latest")
        ->type_name("RUN")
        ->required();
    parser
        ->add_option("-o,--output", command->outputs,
                     fmt::format("Output file (default: standard output): {}", timeline_suffixes()))
        ->type_name("FILE")
        ->allow_extra_args(false);
    parser
        ->add_option("--slice", command->slices,
                     "Show only events about orders-0, orders-0@41, producer-1/41 or /controller")
        ->type_name("WHAT")
        ->allow_extra_args(false);
    parser
        ->add_option("--view", command->view,
                     "story (the default), messages (a message diagram), or causes (a graph)")
        ->type_name("VIEW");
    parser->add_option("--property", command->property, "Show the violation of this guarantee")
        ->type_name("NAME");
    parser->add_option("--from", command->from, "Start at this time of the event log, such as 2.9s")
        ->type_name("TIME");
    parser->add_option("--to", command->to, "End at this time")->type_name("TIME");
    parser->add_flag("--all", command->all, "Show all events");
    parser->add_option("--rows", command->rows, "Rows on each page (default: 60)")->type_name("N");
    parser->add_option("--width", command->text.width, "Columns of text (default: 100)")
        ->type_name("N");
    parser->add_flag("--ascii", command->text.ascii, "Use only ASCII characters in text");
    parser->add_flag("--legend", command->text.legend, "Explain the symbols");
    parser->footer(
        "The options from --slice on, except --view, select the message diagram.\n"
        "Example: assize timeline out/latest -o story.png");
    return Command{.parser = parser, .run = [command, parser, &common] {
                       return run_timeline(*command, *parser, common);
                   }};
}

}  // namespace assize::scenarios
