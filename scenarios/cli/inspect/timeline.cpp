#include "scenarios/cli/inspect/timeline.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <cstdint>
#include <filesystem>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>
#include <utility>

#include "reports/drawing/cause_graph.h"
#include "reports/drawing/draw.h"
#include "reports/html/html_report.h"
#include "reports/story/run_document.h"
#include "reports/story/story_picture.h"
#include "reports/timeline/make_timeline.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "scenarios/cli/inspect/about_option.h"
#include "scenarios/cli/inspect/events.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/property_names.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/run/output.h"
#include "sim/native/os/subprocess.h"
#include "sim/quoting.h"

namespace assize::scenarios {
namespace {

/// The output formats of a timeline, selected by the suffix of the file name.
enum class TimelineFormat : std::uint8_t { kText, kMermaid, kSvg, kPng, kPdf, kDot, kHtml };

using Format = TimelineFormat;

constexpr std::pair<std::string_view, Format> kSuffixes[] = {
    {".svg", Format::kSvg},     {".png", Format::kPng}, {".pdf", Format::kPdf},
    {".txt", Format::kText},    {".dot", Format::kDot}, {".html", Format::kHtml},
    {".mmd", Format::kMermaid},
};

// Returns a path such as "x-2of3.svg" for "x.svg".
std::string page_path(const std::string& path, const reports::Timeline& page) {
    if (page.pages == 1) return path;
    std::filesystem::path named(path);
    const std::string suffix = named.extension().string();
    named.replace_extension();
    return fmt::format("{}-{}of{}{}", named.string(), page.page, page.pages, suffix);
}

/// Removes the pages of an earlier timeline, which may have had more of them.
void remove_pages(const std::filesystem::path& path) {
    const RE2 page(RE2::QuoteMeta(path.stem().string()) + R"(-\d+of\d+)" +
                   RE2::QuoteMeta(path.extension().string()));
    std::error_code ignored;
    const auto folder = std::filesystem::absolute(path, ignored).parent_path();
    for (const auto& each : std::filesystem::directory_iterator(folder, ignored)) {
        if (RE2::FullMatch(each.path().filename().string(), page))
            remove_output(each, OutputKind::kTimeline);
    }
}

/// Writes a file, and appends its path to `written`.
sim::Result<void, std::string> write_timeline(const std::string& path, std::string_view content,
                                              std::vector<std::string>& written) {
    TRY(write_output(path, OutputKind::kTimeline, content));
    written.push_back(path);
    return {};
}

std::optional<TimelineFormat> timeline_format_of(std::string_view path) {
    for (const auto& [suffix, format] : kSuffixes) {
        if (path.size() > suffix.size() && path.ends_with(suffix)) return format;
    }
    return std::nullopt;
}

/// Returns all pages as text.
std::string pages_as_text(const std::vector<reports::Timeline>& pages,
                          const reports::TextOptions& options) {
    std::string text;
    for (const reports::Timeline& page : pages) {
        if (!text.empty()) text += '\n';
        reports::TextOptions these = options;
        these.legend = options.legend && page.page == page.pages;
        text += reports::to_text(page, these);
    }
    return sim::with_controls_escaped(text);
}

/// Writes the pages in the format that the suffix of `path` selects. A picture with several pages
/// gets one file for each page, such as x-1of3.svg. Appends the paths to `written`.
sim::Result<void, std::string> write_pages(const std::string& path, const SavedRun& run,
                                           const std::vector<reports::Timeline>& pages,
                                           const TimelineRequest& request,
                                           std::vector<std::string>& written) {
    const Format format = timeline_format_of(path).value_or(Format::kText);
    if (format == Format::kText)
        return write_timeline(path, pages_as_text(pages, request.text), written);
    if (format == Format::kHtml)
        return write_timeline(
            path,
            reports::html_report(run.summary, run.log,
                                 plan_without_secrets(without_checksum(run.plan)), request.about),
            written);
    remove_pages(path);
    for (const reports::Timeline& page : pages) {
        const std::string name = page_path(path, page);
        if (format == Format::kMermaid) {
            TRY(write_timeline(name, reports::to_mermaid(page), written));
            continue;
        }
        const auto drawn = reports::draw(page, *reports::picture_format_of(path));
        if (!drawn) return sim::Failure(fmt::format("cannot write {}: {}", name, drawn.error()));
        TRY(write_timeline(name, drawn->bytes, written));
    }
    return {};
}

using Json = nlohmann::ordered_json;

constexpr std::size_t kMinWidth = 40;

std::optional<std::string> check_outputs(const std::vector<std::string>& outputs) {
    for (const std::string& path : outputs) {
        if (timeline_format_of(path)) continue;
        return fmt::format("'{}' has no known format; use a file name that ends in {}", path,
                           timeline_suffixes());
    }
    return std::nullopt;
}

// Removes all other guarantees from the verdict, so that the timeline explains the named guarantee.
std::optional<std::string> keep_property(const std::string& name, checkers::Verdict& verdict) {
    if (name.empty()) return std::nullopt;
    if (!verdict.find(name)) {
        return fmt::format("this run has no guarantee '{}'{}", name,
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

ExitCode tell(const TimelineRequest& request, const SavedRun& run,
              const std::vector<reports::Timeline>& pages, const CommonOptions& common) {
    std::vector<std::string> written;
    for (const std::string& path : request.outputs) {
        const auto done = write_pages(path, run, pages, request, written);
        if (!done) return print_error(ExitCode::kCannotWrite, done.error());
    }
    if (common.json) {
        print_json(json_of(pages, written));
    } else if (request.outputs.empty()) {
        fmt::print("{}", pages_as_text(pages, request.text));
    } else if (!common.quiet) {
        fmt::print("wrote {}\n", fmt::join(written, " "));
    }
    return ExitCode::kHeld;
}

/// Returns an error message if the options do not apply to a view that consists of one picture.
std::optional<std::string> check_picture_view(const TimelineRequest& request) {
    for (const std::string option : {"--about", "--property", "--from", "--to", "--all", "--rows",
                                     "--width", "--ascii", "--legend"}) {
        if (option == "--property" && request.view == "story") continue;
        if (request.given.contains(option))
            return fmt::format("{} does not apply to --view {}", option, request.view);
    }
    for (const std::string& path : request.outputs) {
        if (reports::picture_format_of(path)) continue;
        return fmt::format("--view {} writes .svg, .png, .pdf or .dot, not '{}'", request.view,
                           path);
    }
    return std::nullopt;
}

ExitCode draw_story(const TimelineRequest& request, const CommonOptions& common) {
    auto run = read_saved_run(request.run, {.property = request.property});
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    if (const auto failure = keep_property(request.property, run->summary.verdict))
        return print_error(ExitCode::kUsage, *failure);
    const reports::Story story = reports::make_story(run->summary, run->log);
    std::vector<std::string> written;
    for (const std::string& path : request.outputs) {
        const auto drawn = reports::draw(reports::story_picture(run->summary, run->log),
                                         *reports::picture_format_of(path));
        if (!drawn) return print_error(ExitCode::kCannotWrite, path + ": " + drawn.error());
        const auto done = write_timeline(path, drawn->bytes, written);
        if (!done) return print_error(ExitCode::kCannotWrite, done.error());
    }
    if (common.json) {
        Json json{{"title", story.headline.line()}, {"files", written}, {"steps", Json::array()}};
        for (const reports::StoryStep& step : story.steps)
            json["steps"].push_back({{"at_ns", step.at_ns}, {"sentence", step.sentence}});
        print_json(json);
    }
    if (written.empty()) print_document(reports::story_document(story), common);
    if (!written.empty() && !common.json && !common.quiet)
        fmt::print("wrote {}\n", fmt::join(written, " "));
    return ExitCode::kHeld;
}

ExitCode draw_causes(const TimelineRequest& request, const CommonOptions& common) {
    const auto run = read_saved_run(request.run);
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    const auto graph =
        reports::make_cause_graph(run->log, run->summary.verdict, run->summary.needed_faults);
    if (!graph) {
        return print_error(ExitCode::kUsage,
                           "this run has no violation with a witness; omit --view causes");
    }
    const std::string dot = reports::to_dot(*graph, "report.html");
    std::vector<std::string> written;
    for (const std::string& path : request.outputs) {
        const auto drawn = reports::draw_dot(dot, *reports::picture_format_of(path));
        if (!drawn) return print_error(ExitCode::kCannotWrite, path + ": " + drawn.error());
        const auto done = write_timeline(path, drawn->bytes, written);
        if (!done) return print_error(ExitCode::kCannotWrite, done.error());
    }
    if (common.json) {
        const Json json{{"title", graph->title},
                        {"shown_events", graph->nodes.size()},
                        {"omitted_events", graph->omitted},
                        {"files", written}};
        print_json(json);
    } else {
        fmt::print("{}",
                   written.empty() ? dot : fmt::format("wrote {}\n", fmt::join(written, " ")));
    }
    return ExitCode::kHeld;
}

/// Reads the run with the events that the options ask for. Adds the events of --about to `options`.
sim::Result<SavedRun, ExitCode> read_for_diagram(const TimelineRequest& request,
                                                 reports::TimelineOptions& options) {
    const auto read = [&]() -> sim::Result<SavedRun, ExitCode> {
        reports::Interest interest{.property = request.property};
        if (options.from || options.to || options.only)
            interest.filter = {.ids = options.only, .from = options.from, .to = options.to};
        auto run = read_saved_run(request.run, interest);
        if (!run) return sim::Failure(print_error(ExitCode::kBadInput, run.error()));
        return std::move(*run);
    };
    SavedRun run = TRY(read());
    if (request.about.empty()) return run;
    reports::Followed followed = TRY(follow_about_option(run, request.about));
    options.subjects = std::move(followed.subjects);
    options.only = std::move(followed.events);
    options.about = request.about;
    for (const std::string& text : request.about)
        options.command += " --about " + reports::for_shell(text);
    if (run.log.outline()) return read();
    return run;
}

}  // namespace

ExitCode run_timeline(const TimelineRequest& request, const CommonOptions& common) {
    const auto mismatch = check_picture_view(request);
    if (request.view == "story" || request.view == "causes") {
        if (mismatch) return print_error(ExitCode::kUsage, *mismatch);
        return request.view == "story" ? draw_story(request, common) : draw_causes(request, common);
    }
    if (request.view.empty() && !mismatch) return draw_story(request, common);
    if (!request.view.empty() && request.view != "messages") {
        return print_error(
            ExitCode::kUsage,
            fmt::format("--view is '{}'; use story, messages or causes", request.view));
    }
    const sim::Instant zero = time_zero_of(request.run);
    reports::TimelineOptions options{
        .all = request.all,
        // With --all, everything is on one long page unless --rows is given.
        .max_rows = request.all && request.rows == TimelineRequest().rows
                        ? std::numeric_limits<std::size_t>::max() / 2
                        : request.rows,
        .command = fmt::format("assize timeline {} --all", reports::for_shell(request.run))};
    for (const auto& failure : {check_outputs(request.outputs),
                                parse_time_option("--from", request.from, zero, options.from),
                                parse_time_option("--to", request.to, zero, options.to)}) {
        if (failure) return print_error(ExitCode::kUsage, *failure);
    }
    // Printed times omit the nanoseconds. Round --to up, so that it includes every event that is
    // printed with this time.
    if (options.to) options.to = *options.to + sim::Duration::nanoseconds(999);
    if (options.from && options.to && *options.to < *options.from) {
        return print_error(ExitCode::kUsage, "--to is before --from");
    }
    if (request.text.width < kMinWidth) {
        return print_error(ExitCode::kUsage, fmt::format("--width is {}; the minimum is {} columns",
                                                         request.text.width, kMinWidth));
    }
    if (request.rows < 2) return print_error(ExitCode::kUsage, "the minimum of --rows is 2");
    auto run = read_for_diagram(request, options);
    if (!run) return run.error();
    if (const auto failure = keep_property(request.property, run->summary.verdict))
        return print_error(ExitCode::kUsage, *failure);
    options.target = run->summary.target_name();
    return tell(request, *run, reports::make_timelines(run->log, run->summary.verdict, options),
                common);
}

std::string timeline_suffixes() {
    const std::vector<std::string_view> suffixes = sim::keys_of(kSuffixes);
    return fmt::format("{}", fmt::join(suffixes, ", "));
}

}  // namespace assize::scenarios
