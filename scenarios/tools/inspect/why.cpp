#include "scenarios/tools/inspect/why.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <variant>
#include <vector>

#include "checkers/verdict.h"
#include "reports/json/json_text.h"
#include "reports/story/run_document.h"
#include "reports/story/story.h"
#include "reports/trace/event_filter.h"
#include "reports/words/sentences.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/os/permissions.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/inspect/explanation.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {
namespace {

/// The data that `assize why` prints. Requires: the referenced objects outlive this object.
struct WhyReport {
    const ExaminedRun& run;
    const checkers::PropertyVerdict& property;  // The violated guarantee.
    const Explanation& explanation;
};

using Json = nlohmann::ordered_json;

/// A fault, and the range of virtual times in which it can start and still cause the failure.
struct FaultRow {
    std::size_t fault;
    std::string what;
    /// The time at which the fault started, or std::nullopt if it never started.
    std::optional<sim::Instant> at = std::nullopt;
    bool is_needed = false;
    /// The range of start times that still cause the failure. The range is set only for a needed
    /// fault that starts at a fixed time, and not for a fault that an event triggers.
    std::optional<sim::Instant> earliest = std::nullopt;
    std::optional<sim::Instant> latest = std::nullopt;
};

/// Marks the fault as needed for the failure, and sets the time range in which it can start.
void add_need(FaultRow& row, const NeededFault& needed, const ExaminedRun& run,
              std::optional<sim::Instant> phase) {
    row.is_needed = true;
    if (!phase || !std::holds_alternative<AtTime>(run.plan.faults[row.fault].begins)) return;
    row.earliest = *phase + needed.earliest;
    row.latest = *phase + needed.latest;
}

std::vector<FaultRow> faults_of(const WhyReport& report) {
    const std::vector<BegunFault> begun = faults_in(report.run.log);
    const auto phase = start_of_faults(report.run.log);
    std::vector<FaultRow> rows;
    for (std::size_t i = 0; i < report.run.plan.faults.size(); ++i) {
        FaultRow row{.fault = i, .what = std::string(name_of(report.run.plan.faults[i].action))};
        if (const auto* story = sim::find_by(begun, i, &BegunFault::fault)) {
            row.what = story->what;
            row.at = story->at;
        }
        const auto& all = report.explanation.needed;
        const auto needed = std::ranges::find(all, i, &NeededFault::fault);
        if (needed != all.end()) add_need(row, *needed, report.run, phase);
        rows.push_back(std::move(row));
    }
    return rows;
}

void add_needs(reports::Document& document, const WhyReport& report, const reports::Story& story) {
    const auto time = [&](sim::Instant at) {
        return reports::story_time(at.since_origin().nanoseconds() - story.origin_ns);
    };
    std::vector<reports::Document::Row> rows;
    std::vector<std::string> others;
    for (const FaultRow& row : faults_of(report)) {
        if (!row.is_needed) {
            others.push_back(row.what);
            continue;
        }
        std::string range = "is started by an event";
        if (row.earliest) {
            range = *row.earliest == *row.latest
                        ? "was not found to cause the failure at any other time"
                        : fmt::format("can start between {} and {}", time(*row.earliest),
                                      time(*row.latest));
        }
        const auto step = std::ranges::find_if(story.steps, [&](const reports::StoryStep& each) {
            return sim::contains(each.faults, static_cast<std::int64_t>(row.fault));
        });
        const std::string name = step == story.steps.end()
                                     ? fmt::format("\"{}\"", row.what)
                                     : fmt::format("in step {}", step - story.steps.begin() + 1);
        rows.push_back({row.at ? time(*row.at) : "", fmt::format("The fault {} {}.", name, range)});
    }
    document.heading(fmt::format("The failure needs {} of {}", rows.size(),
                                 reports::count_of(std::ssize(report.run.plan.faults), "fault")));
    document.table({}, std::move(rows));
    if (!others.empty()) document.paragraph("Not needed: " + reports::listed(others) + ".");
}

std::string point_in_words(const Explanation& explanation) {
    if (const auto point = explanation.point_of_no_return())
        return fmt::format("After step {}, every run fails.", *point + 1);
    if (explanation.steps.front().before.is_certain())
        return "The failure was already certain before the first step.";
    return "No step makes the failure certain.";
}

void add_futures(reports::Document& document, const WhyReport& report) {
    if (report.explanation.steps.empty()) return;
    document.heading("When the failure became certain");
    document.paragraph(fmt::format(
        "{} Assize continued the run from each step with the same faults but other random delays, "
        "and counted the runs that violated {}.",
        point_in_words(report.explanation), report.property.name));
    const auto share = [](const Likelihood& each) {
        return fmt::format("{} of {}", each.failed, each.futures);
    };
    std::vector<reports::Document::Row> rows;
    for (const Explanation::Step& step : report.explanation.steps)
        rows.push_back({std::to_string(rows.size() + 1), share(step.before), share(step.after)});
    document.table({"Step", "Just before it", "Just after it"}, std::move(rows));
}

/// The events that changed the object that the failure is about, for example a lost record.
struct Slice {
    /// The name of the object in the syntax of `assize log --about`, such as "orders-0@418".
    std::string about = {};
    std::vector<std::size_t> events = {};
};

Slice slice_of(const WhyReport& report) {
    const auto& subjects = report.property.subjects;
    const auto subject = std::ranges::find_if(
        subjects, [](const checkers::SubjectRange& each) { return each.kind != "leader_epoch"; });
    if (subject == subjects.end()) return {};
    reports::EventFilter filter{.about = subject->name, .changed = true};
    if (subject->kind == "records") filter.offset = subject->begin;
    return {.about =
                filter.offset ? fmt::format("{}@{}", subject->name, *filter.offset) : subject->name,
            .events = reports::matching(report.run.log, filter)};
}

Json json_of_likelihood(const Likelihood& likelihood) {
    return {{"from_ns", likelihood.from.since_origin().nanoseconds()},
            {"futures", likelihood.futures},
            {"failed", likelihood.failed}};
}

Json time_or_null(const std::optional<sim::Instant>& at) {
    return at ? Json(at->since_origin().nanoseconds()) : Json();
}

/// Requires: the explanation has either no steps, or one step for each step of the story.
reports::Document why_document(const WhyReport& report, const reports::Story& story) {
    reports::Document document = reports::story_document(story);
    add_needs(document, report, story);
    add_futures(document, report);
    document.heading("Evidence", reports::Document::Level::kDetail);
    std::vector<reports::Document::Row> rows{{"Expected:", report.property.expected},
                                             {"Observed:", report.property.observed}};
    for (std::size_t i = 0; i < story.steps.size(); ++i) {
        std::vector<std::string> events;
        for (const sim::EventId id : story.steps[i].events)
            events.push_back(std::to_string(id.value()));
        if (!events.empty())
            rows.push_back({fmt::format("Events of step {}:", i + 1), reports::listed(events)});
    }
    document.table({}, std::move(rows));
    document.footer();
    const std::string run = for_shell(report.run.path);
    if (const Slice slice = slice_of(report); !slice.events.empty()) {
        document.code("Related events", fmt::format("assize log {} --about {} --changed", run,
                                                    for_shell(slice.about)));
    }
    document.code("Compare with a run that passes", "assize diff " + run + permission_options());
    return document;
}

/// Returns the report as a JSON object, followed by a newline.
/// Requires: the explanation has either no steps, or one step for each entry of
/// `report.property.witness`.
std::string why_json(const WhyReport& report) {
    Json witness = Json::array();
    for (std::size_t i = 0; i < report.property.witness.size(); ++i) {
        const checkers::WitnessStep& step = report.property.witness[i];
        Json row{{"event", step.event.value()}, {"role", step.role}};
        if (i < report.explanation.steps.size()) {
            row["before"] = json_of_likelihood(report.explanation.steps[i].before);
            row["after"] = json_of_likelihood(report.explanation.steps[i].after);
        }
        witness.push_back(std::move(row));
    }
    Json faults = Json::array();
    for (const FaultRow& row : faults_of(report)) {
        faults.push_back({{"fault", row.fault},
                          {"what", row.what},
                          {"at_ns", time_or_null(row.at)},
                          {"needed", row.is_needed},
                          {"earliest_ns", time_or_null(row.earliest)},
                          {"latest_ns", time_or_null(row.latest)}});
    }
    Json slice = Json::array();
    for (const std::size_t each : slice_of(report).events) {
        slice.push_back(report.run.log[each].id.value());
    }
    const auto point = report.explanation.point_of_no_return();
    const Json json{{"run", report.run.path},
                    {"property", report.property.name},
                    {"signature", report.explanation.failure.signature},
                    {"summary", report.property.summary},
                    {"expected", report.property.expected},
                    {"observed", report.property.observed},
                    {"witness", std::move(witness)},
                    {"slice", std::move(slice)},
                    {"faults", std::move(faults)},
                    {"point_of_no_return", point ? Json(*point + 1) : Json()}};
    return reports::json_text(json, reports::JsonLayout::kDocument);
}

/// Returns the main violated guarantee of the run, or null if the run has no such violation.
const checkers::PropertyVerdict* violated_in(const ExaminedRun& run) {
    const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
    return leading && leading->has_violation() ? leading : nullptr;
}

std::vector<sim::Instant> times_of(const std::vector<checkers::WitnessStep>& witness,
                                   const reports::EventLog& log) {
    std::vector<sim::Instant> times;
    for (const checkers::WitnessStep& step : witness) {
        const auto index = log.find(step.event);
        times.push_back(index ? log[*index].at : sim::Instant::origin());
    }
    return times;
}

/// Returns a step-by-step account of how the run failed. Also stores the likelihood of the failure
/// around each of these steps in `explanation.steps`.
reports::Story story_for(ExaminedRun& run, Explanation& explanation,
                         const ExplainOptions& options) {
    if (!run.summary.needed_faults) {
        auto& needed = run.summary.needed_faults.emplace();
        for (const NeededFault& each : explanation.needed)
            needed.push_back(static_cast<std::int64_t>(each.fault));
    }
    const reports::Story story = reports::make_story(run.summary, run.log);
    std::vector<sim::Instant> times;
    for (const reports::StoryStep& step : story.steps)
        times.push_back(sim::Instant::at(sim::Duration::nanoseconds(story.origin_ns + step.at_ns)));
    explanation.steps = likelihoods_around(run.plan, explanation.failure.property, times, options);
    return story;
}

}  // namespace

ExitCode run_why(const WhyOptions& command, const CommonOptions& common) {
    if (const auto real = refuse_unrepeatable_run(command.run))
        return print_error(real->code, real->why);
    auto run = examine(command.run, common);
    if (!run) return print_error(run.error());
    const checkers::PropertyVerdict* property = violated_in(*run);
    if (!property) {
        return print_error(ExitCode::kUsage,
                           fmt::format("{} has no failure to explain", run->path));
    }
    ExplainOptions options{
        .workers = command.workers,
        .futures = command.futures.value_or(has_real_processes(run->plan) ? 0 : 8)};
    if (property->promise != checkers::Promise::kPromised || property->caveat) {
        options.judged = Judged::kAll;
    }
    const InterruptGuard interrupt_guard;
    ProgressLine progress(common, fmt::format("explaining {}", run->path));
    options.interrupted = [&] {
        progress.show([] { return std::string("running variations of its plan"); });
        return InterruptGuard::is_interrupt_requested();
    };
    // The two output formats divide the failure into different steps. JSON uses the events that the
    // checker gave as evidence (`property->witness`). The text report uses the steps from
    // story_for().
    const auto witness =
        common.json ? times_of(property->witness, run->log) : std::vector<sim::Instant>();
    const auto explanation = explain(run->plan, property->name, witness, options);
    if (common.json && common.summary.empty()) options.futures = 0;
    Explanation of_story = explanation.value_or(Explanation{});
    const reports::Story story =
        explanation ? story_for(*run, of_story, options) : reports::Story{};
    if (InterruptGuard::is_interrupt_requested()) {
        return print_error(ExitCode::kInterrupted, "interrupted");
    }
    if (!explanation) {
        return print_error(
            ExitCode::kNonDeterminism,
            fmt::format("{} no longer violates {}, so another version of Assize made "
                        "the run. To compare them, run: assize replay {}",
                        run->path, property->name, for_shell(run->path)));
    }
    if (common.json) fmt::print("{}", why_json(WhyReport{*run, *property, *explanation}));
    print_document(why_document({*run, *property, of_story}, story), common);
    return ExitCode::kHeld;
}

}  // namespace assize::scenarios
