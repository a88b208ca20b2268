#include "scenarios/search/sweep/sweep_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "checkers/verdict.h"
#include "reports/document/document.h"
#include "reports/html/document_html.h"
#include "reports/json/json_members.h"
#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/trace/timeline.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/plan/format/overrides.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/run/output.h"
#include "scenarios/run/runner/outcome.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "scenarios/serve/session_replay.h"
#include "sim/native/os/folder_lock.h"
#include "sim/native/os/output_file.h"
#include "sim/result.h"

namespace assize::scenarios {
namespace {

/// The run of one combination of values.
struct SweepRun {
    /// One value for each entry of Sweep::keys, as the user wrote it.
    std::vector<std::string> values;
    std::string reproduce = {};                     // The command that repeats only this run.
    std::optional<Outcome> outcome = std::nullopt;  // Empty until the run has ended.
};

/// The runs of one scenario with all combinations of some settings.
struct Sweep {
    std::string scenario = {};
    std::vector<std::string> keys = {};  // The varied keys, in the syntax of --set.
    std::vector<SweepRun> runs = {};     // The value of the first key changes fastest.

    /// Returns "key=value" for each key.
    std::vector<std::string> settings_of(const SweepRun& run) const;
};

constexpr std::size_t kMaxSweepRuns = 10'000;

std::vector<std::string> split_varied_values(std::string_view list) {
    std::vector<std::string> values(1);
    int depth = 0;
    bool is_quoted = false;
    for (const char each : list) {
        if (each == '"') is_quoted = !is_quoted;
        if (!is_quoted && (each == '[' || each == '{')) ++depth;
        if (!is_quoted && (each == ']' || each == '}')) --depth;
        if (each == ',' && depth == 0 && !is_quoted) {
            values.emplace_back();
        } else {
            values.back() += each;
        }
    }
    return values;
}

/// Returns the reason why this key cannot be added to the sweep, or std::nullopt if it can be
/// added.
std::optional<std::string> rejection_to_vary(const Sweep& sweep, const std::string& key,
                                             const std::vector<std::string>& values) {
    for (const std::string& value : values) {
        // Reject passwords, because the table and the result files show the values of each run.
        Secrets unused;
        const std::string setting = key + "=" + value;
        if (format::without_passwords(setting, unused) != setting) return "a password cannot vary";
        if (value.empty()) return key + " has an empty value";
    }
    if (sim::contains(sweep.keys, key)) return key + " is given twice";
    if (std::set(values.begin(), values.end()).size() < values.size()) {
        return key + " has a value twice";
    }
    const std::size_t runs = sweep.runs.size() * values.size();
    if (runs <= kMaxSweepRuns) return std::nullopt;
    return fmt::format("with {} there are {} combinations; expected at most {}", key, runs,
                       kMaxSweepRuns);
}

std::vector<std::string> Sweep::settings_of(const SweepRun& run) const {
    std::vector<std::string> settings;
    for (std::size_t i = 0; i < keys.size(); ++i) settings.push_back(keys[i] + "=" + run.values[i]);
    return settings;
}

/// Returns a sweep with all combinations of options such as "cluster.brokers=3,5". A comma inside
/// brackets, braces or quotes is part of a value. Does not check that the scenario accepts the keys
/// and values.
/// Fails: an option is malformed, a key or a value is repeated, a value is a password, or there are
/// too many combinations.
sim::Result<Sweep, std::string> sweep_of(const std::vector<std::string>& options) {
    Sweep sweep{.runs = {SweepRun{}}};
    for (const std::string& option : options) {
        const std::size_t equals = option.find('=');
        if (equals == 0 || equals == option.npos) {
            return sim::Failure("expected key=a,b,c, such as cluster.brokers=3,5");
        }
        const std::string key = option.substr(0, equals);
        const std::vector<std::string> values = split_varied_values(option.substr(equals + 1));
        if (auto why = rejection_to_vary(sweep, key, values)) return sim::Failure(std::move(*why));

        sweep.keys.push_back(key);
        const std::vector<SweepRun> earlier = std::exchange(sweep.runs, {});
        for (const std::string& value : values) {
            for (const SweepRun& run : earlier)
                sweep.runs.emplace_back(run).values.push_back(value);
        }
    }
    return sweep;
}

using checkers::LatencySummary;
using checkers::RunImpact;
using reports::Document;
using reports::Tone;
/// A measurement of one run, or std::nullopt if the run had nothing to measure.
using SweptValue = std::optional<double>;

double swept_ms(sim::Duration time) {
    return static_cast<double>(time.nanoseconds()) / 1e6;
}

SweptValue in_slowest_period(const std::vector<LatencySummary>& periods,
                             sim::Duration LatencySummary::* percentile) {
    if (periods.empty()) return std::nullopt;
    return swept_ms(std::ranges::max(periods, {}, percentile).*percentile);
}

SweptValue longest_client_outage_ms(const RunImpact& run) {
    const auto length = [](const auto& outage) { return outage ? swept_ms(outage->length()) : 0; };
    return std::max(length(run.longest_write_outage), length(run.longest_read_outage));
}

struct SweptFigure {
    /// The key in sweep.json. It ends with "_ms" if the measurement is a time.
    std::string_view key;
    const char* heading;
    const char* title;  // The title of the plot.
    SweptValue (*of)(const RunImpact& run);
};

constexpr SweptFigure kSweptFigures[]{
    {"acknowledged_per_s", "writes /s", "Records acknowledged per second",
     [](const RunImpact& run) -> SweptValue { return run.throughput.acknowledged_per_second; }},
    {"processed_per_s", "reads /s", "Records read per second",
     [](const RunImpact& run) -> SweptValue { return run.throughput.processed_per_second; }},
    {"send_median_ms", "send p50", "Median send latency, in milliseconds",
     [](const RunImpact& run) { return in_slowest_period(run.latency, &LatencySummary::median); }},
    {"send_p99_ms", "send p99", "p99 send latency, in milliseconds",
     [](const RunImpact& run) { return in_slowest_period(run.latency, &LatencySummary::p99); }},
    {"end_to_end_p99_ms", "end-to-end p99", "p99 end-to-end latency, in milliseconds",
     [](const RunImpact& run) { return in_slowest_period(run.end_to_end, &LatencySummary::p99); }},
    {"outage_ms", "longest outage", "Longest outage of a client, in milliseconds",
     longest_client_outage_ms},
    {"failed", "failed sends", "Sends that were not acknowledged",
     [](const RunImpact& run) -> SweptValue { return run.sent - run.acknowledged; }},
    {"lost", "lost records", "Lost records",
     [](const RunImpact& run) -> SweptValue { return run.lost; }},
};

SweptValue swept_value(const SweptFigure& figure, const SweepRun& run) {
    if (!run.outcome || run.outcome->run_impact.sent == 0) return std::nullopt;
    return figure.of(run.outcome->run_impact);
}

std::string swept_cell(const SweptFigure& figure, const SweepRun& run) {
    const SweptValue value = swept_value(figure, run);
    if (!value) return "-";
    if (*value == 0 || !figure.key.ends_with("_ms")) return reports::grouped(std::llround(*value));
    return reports::short_duration(sim::Duration::nanoseconds(std::llround(*value * 1e6)));
}

std::string swept_result(const SweepRun& run) {
    return run.outcome ? std::string(to_string(run.outcome->ending)) : "not run";
}

/// Returns the worst effect on records or clients in a run with this ending, such as "lost 76".
/// Returns an empty string if the run has another ending, or no such effect.
std::string worst_impact_if(Outcome::Ending ending, const SweepRun& run) {
    if (!run.outcome || run.outcome->ending != ending) return "";
    const std::vector<checkers::ImpactTotal>& impacts = run.outcome->run_impact.impacts;
    if (impacts.empty() || effect_of(impacts.front()).empty()) return "";
    return fmt::format("{} {}", to_string(impacts.front().impact),
                       reports::grouped(impacts.front().records));
}

std::string allowed_impact(const SweepRun& run) {
    return worst_impact_if(Outcome::Ending::kHeld, run);
}

std::string swept_verdict(const SweepRun& run) {
    const std::string impact = allowed_impact(run);
    return impact.empty() ? swept_result(run) : "held, but " + impact;
}

bool has_swept_failure(const SweepRun& run) {
    return run.outcome && (run.outcome->ending == Outcome::Ending::kViolated ||
                           run.outcome->ending == Outcome::Ending::kCrashed ||
                           run.outcome->ending == Outcome::Ending::kInternalError);
}

Document::Cell swept_result_cell(const SweepRun& run) {
    if (const std::string impact = allowed_impact(run); !impact.empty())
        return {impact, "", Tone::kBad};
    if (const auto impact = worst_impact_if(Outcome::Ending::kViolated, run); !impact.empty())
        return {"failed, " + impact, "", Tone::kBad};
    if (run.outcome && run.outcome->ending == Outcome::Ending::kHeld)
        return {"passed", "", Tone::kGood};
    return {swept_result(run), "", has_swept_failure(run) ? Tone::kBad : Tone::kUnsure};
}

std::string swept_reason(const SweepRun& run) {
    if (!run.outcome) return "";
    const std::vector<Failure>& failures = run.outcome->failures;
    if (failures.empty()) return run.outcome->why;
    return failures[0].property + ": " + failures[0].summary;
}

/// Shortens a key for a column heading, for example "producer.0.config.acks" to "acks". Returns the
/// full key if another key has the same ending.
std::string swept_heading(const Sweep& sweep, const std::string& key) {
    constexpr std::string_view kConfig = "config.";
    const std::size_t config = key.find(kConfig);
    const std::string end =
        key.substr(config == key.npos ? key.rfind('.') + 1 : config + kConfig.size());
    const auto ends_so = [&](const std::string& other) { return other.ends_with(end); };
    return std::ranges::count_if(sweep.keys, ends_so) == 1 ? end : key;
}

ExitCode exit_code_of_sweep(const Sweep& sweep) {
    if (InterruptGuard::is_interrupt_requested()) return ExitCode::kInterrupted;
    ExitCode worst = ExitCode::kHeld;
    for (const SweepRun& run : sweep.runs)
        worst = worse_of(worst, exit_code_of(run.outcome->ending));
    return worst;
}

/// Returns a document that contains only the overall result of the sweep.
Document swept_response(const Sweep& sweep) {
    std::size_t failed = 0, lost = 0, affected = 0, open = 0, with_failed_sends = 0;
    for (const SweepRun& run : sweep.runs) {
        failed += has_swept_failure(run);
        affected += !allowed_impact(run).empty();
        open += swept_result_cell(run).tone == Tone::kUnsure;
        if (!run.outcome) continue;
        lost += run.outcome->run_impact.lost > 0;
        with_failed_sends += run.outcome->run_impact.acknowledged < run.outcome->run_impact.sent;
    }
    const auto runs = [&](std::size_t count, std::string_view what) {
        return fmt::format("{} of {} run{} of {} {}", count, sweep.runs.size(),
                           sweep.runs.size() == 1 ? "" : "s", sweep.scenario, what);
    };
    if (failed > 0) return {Tone::kBad, "FAILED", runs(failed, "failed")};
    if (affected > 0) {
        const std::string outcome = exit_code_of_sweep(sweep) == ExitCode::kHeld
                                        ? " (the sweep passes)"
                                        : " (the sweep is undecided)";
        Document document = lost > 0
                                ? Document(Tone::kBad, "DATA LOST",
                                           runs(lost, "lost acknowledged records") + outcome)
                                : Document(Tone::kBad, "AFFECTED",
                                           runs(affected, "had an effect on records") + outcome);
        document.paragraph("These effects are allowed or expected, so the runs do not fail.");
        return document;
    }
    if (open > 0) return {Tone::kUnsure, "UNDECIDED", runs(open, "had no verdict")};
    if (with_failed_sends > 0)
        return {Tone::kUnsure, "NO DATA LOST", runs(with_failed_sends, "had failed sends")};
    return {Tone::kGood, "PASSED", runs(sweep.runs.size(), "passed")};
}

/// Plots a measurement against the first key, with one line for each combination of the other keys.
void add_swept_plot(Document& document, const Sweep& sweep, const SweptFigure& figure) {
    Document::Row headings{swept_heading(sweep, sweep.keys[0])};
    std::vector<Document::Row> rows;
    bool has_values = false;
    // The value of the first key changes fastest, so the runs of a line follow each other.
    for (std::size_t step = 0; const SweepRun& run : sweep.runs) {
        if (run.values[0] == sweep.runs[0].values[0]) {
            const std::vector<std::string> settings = sweep.settings_of(run);
            const auto name =
                fmt::format("{}", fmt::join(settings.begin() + 1, settings.end(), " "));
            headings.emplace_back(name.empty() ? figure.heading : name);
            step = 0;
        }
        if (step == rows.size()) rows.push_back({run.values[0]});
        const SweptValue value = swept_value(figure, run);
        rows[step++].emplace_back(value ? fmt::format("{}", *value) : "");
        has_values |= value.value_or(0) != 0;
    }
    if (has_values) document.plot(figure.title, headings, rows);
}

/// Returns the report. It has a table with one row for each run, the reasons for failures, and a
/// plot of each measurement against the first key.
Document sweep_document(const Sweep& sweep) {
    Document::Row headings;
    for (const std::string& key : sweep.keys) headings.emplace_back(swept_heading(sweep, key));
    for (const SweptFigure& figure : kSweptFigures) headings.emplace_back(figure.heading);
    headings.emplace_back("result");
    std::vector<Document::Row> rows;
    for (const SweepRun& run : sweep.runs) {
        Document::Row& row = rows.emplace_back(run.values.begin(), run.values.end());
        for (const SweptFigure& figure : kSweptFigures) row.emplace_back(swept_cell(figure, run));
        row.push_back(swept_result_cell(run));
    }
    Document document = swept_response(sweep);
    document.footer();
    document.table(headings, rows);
    for (const SweepRun& run : sweep.runs) {
        if (swept_reason(run).empty()) continue;
        document.heading(fmt::format("The run with {}", fmt::join(sweep.settings_of(run), " ")));
        document.paragraph(swept_reason(run));
        document.code("Reproduce", run.reproduce);
    }
    document.heading("Plots");
    for (const SweptFigure& figure : kSweptFigures) add_swept_plot(document, sweep, figure);
    document.heading("Commands that repeat each run", Document::Level::kDetail);
    for (const SweepRun& run : sweep.runs) document.code("", run.reproduce);
    return document;
}

/// Returns the text of sweep.json.
std::string sweep_json(const Sweep& sweep, std::string_view git_revision) {
    using reports::JsonMembers;
    const auto has_ended = [](const SweepRun& run) { return run.outcome.has_value(); };
    JsonMembers::Json document{{"schema", 1},
                               {"scenario", sweep.scenario},
                               {"git", git_revision},
                               {"completed", std::ranges::all_of(sweep.runs, has_ended)},
                               {"keys", sweep.keys}};
    for (const SweepRun& run : sweep.runs) {
        JsonMembers::Json json{{"values", run.values},
                               {"result", swept_result(run)},
                               {"verdict", swept_verdict(run)},
                               {"reason", swept_reason(run)},
                               {"reproduce", run.reproduce}};
        for (const SweptFigure& figure : kSweptFigures) {
            const SweptValue value = swept_value(figure, run);
            json[std::string(figure.key)] = value ? JsonMembers::Json(*value) : nullptr;
        }
        if (std::optional<Outcome> outcome = run.outcome) {
            JsonMembers writer(json, JsonMembers::Direction::kWrite);
            writer.hash("trace_hash", outcome->trace_hash);
            reports::impact_members(writer, outcome->run_impact, outcome->advice);
        }
        document["runs"].push_back(std::move(json));
    }
    return reports::json_text(document, reports::JsonLayout::kDocument);
}

/// Returns the plan of each run, and sets the commands that repeat them.
sim::Result<std::vector<Plan>, LoadError> load_swept_plans(Sweep& sweep, const PlanChoice& base) {
    const auto text = TRY(read_scenario_text(base.path));
    std::vector<Plan> plans;
    for (SweepRun& run : sweep.runs) {
        const std::vector<std::string> varied = sweep.settings_of(run);
        PlanChoice choice = base;
        choice.settings.insert(choice.settings.end(), varied.begin(), varied.end());
        auto plan = load_plan(choice, text);
        if (!plan) {
            std::string& why = plan.error().why;
            for (const std::string& setting : varied) {
                const std::string place = "--set " + setting + ":";
                for (std::size_t at; (at = why.find(place)) != why.npos;)
                    why.replace(at, place.size(), "--vary " + setting + ":");
            }
            if (!why.ends_with('\n')) why += '\n';
            why += fmt::format("in the run with {}", fmt::join(varied, " "));
            return sim::Failure(plan.error());
        }
        if (plan->app) return sim::Failure(needs_command(base.path));
        run.reproduce = command_for(choice, plan->seed);
        plans.push_back(std::move(*plan));
    }
    return plans;
}

void run_swept_plans(Sweep& sweep, const std::vector<Plan>& plans, RunPlansOptions how,
                     const CommonOptions& common) {
    std::vector<const Plan*> all;
    for (const Plan& plan : plans) all.push_back(&plan);
    ProgressLine progress(common, "sweeping");
    std::size_t ended = 0;
    how.interrupted = [&] {
        progress.show([&] { return fmt::format("{} of {} runs", ended, all.size()); });
        return InterruptGuard::is_interrupt_requested();
    };
    run_plans(all, how, [&](std::size_t index, const Outcome& outcome) {
        sweep.runs[index].outcome = outcome;
        ended += 1;
        return all.size();
    });
}

sim::Result<void, std::string> write_sweep(const std::filesystem::path& folder,
                                           const Sweep& sweep) {
    TRY(write_output(folder / "sweep.json", OutputKind::kResult,
                     sweep_json(sweep, build_info().git_revision)));
    return write_output(folder / "sweep.html", OutputKind::kPage,
                        to_html(sweep_document(sweep), "assize sweep"));
}

}  // namespace

ExitCode run_sweep_command(const SweepOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    const auto wall = format::read_duration(options.max_wall).value_or(sim::Duration::zero());
    const std::int64_t wall_seconds = wall / sim::Duration::seconds(1);
    if (wall_seconds < 1 || wall_seconds > std::numeric_limits<int>::max()) {
        return print_error(ExitCode::kUsage, "--max-wall is '" + options.max_wall +
                                                 "'; it is a duration from 1s, such as 5m");
    }
    auto sweep = sweep_of(options.varied);
    if (!sweep) return print_error(ExitCode::kUsage, "--vary: " + sweep.error());
    if (choice->seed && sim::contains(sweep->keys, "seed")) {
        return print_error(ExitCode::kUsage, "--seed excludes --vary seed=...");
    }
    const auto plans = load_swept_plans(*sweep, *choice);
    if (!plans) return print_error(plans.error());
    sweep->scenario = std::filesystem::path(options.path).stem();

    const InterruptGuard interrupt_guard;
    const auto folder = std::filesystem::path(options.out) / ("sweep-" + sweep->scenario);
    const auto lock = os::lock_folder(folder);
    if (!lock) return print_error(ExitCode::kCannotWrite, lock.error());
    // Write the files now, to replace the results of an earlier sweep and to detect an invalid path
    // before the runs start.
    auto written = write_sweep(folder, *sweep);
    if (!written && !os::is_out_of_space(written.error()))
        return print_error(ExitCode::kCannotWrite, written.error());

    const AttemptLimits limits{.max_events = std::numeric_limits<std::uint64_t>::max(),
                               .max_time = RunOptions().max_time,
                               .judged = Judged::kAsRun,
                               .caveats = options.caveats,
                               .strict = options.strict};
    run_swept_plans(*sweep, *plans,
                    {.workers = options.workers,
                     .limits = limits,
                     .wall_seconds = static_cast<int>(wall_seconds),
                     .slowness_of_real_runs = 1},
                    common);

    written = write_sweep(folder, *sweep);
    reports::Document document = sweep_document(*sweep);
    document.footer();
    if (written) document.code("Plots", folder / "sweep.html");
    print_document(document, common);
    if (common.json) fmt::print("{}", sweep_json(*sweep, build_info().git_revision));
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    return exit_code_of_sweep(*sweep);
}

}  // namespace assize::scenarios
