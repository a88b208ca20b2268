#include "scenarios/tools/inspect/diff.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verdict.h"
#include "reports/story/headline.h"
#include "reports/timeline/make_timeline.h"
#include "reports/trace/timeline.h"
#include "reports/words/describe.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/run/needed_faults.h"
#include "scenarios/tools/inspect/aligned_runs.h"
#include "scenarios/tools/inspect/events.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/run/first_difference.h"
#include "scenarios/tools/run/load_plan.h"
#include "scenarios/tools/run/saved_run.h"
#include "sim/result.h"

namespace assize::scenarios {
namespace {

bool breaks(const checkers::Verdict& verdict, const std::string& property) {
    const checkers::PropertyVerdict* found = verdict.find(property);
    return found && found->has_violation();
}

/// Returns the passing run that is most similar to a failed run. The passing run uses the same plan
/// with one fault removed. Both runs are identical until the removed fault starts, so removing a
/// later fault gives a more similar run. The faults are therefore tried from last to first.
/// Fails: the error is kUsage if the run did not fail, or if it still fails no matter which single
/// fault is removed.
sim::Result<ExaminedRun, LoadError> nearest_passing_run(const ExaminedRun& failed,
                                                        const CommonOptions& common) {
    if (auto real = refuse_unrepeatable_run(failed.path)) return sim::Failure(std::move(*real));
    const checkers::PropertyVerdict* leading = failed.summary.verdict.leading();
    if (!leading || !leading->has_violation()) {
        return sim::Failure(
            bad_usage(fmt::format("{} has no failure to explain; name a second run", failed.path)));
    }
    std::vector<BegunFault> faults = faults_in(failed.log);
    std::ranges::reverse(faults);
    for (const BegunFault& fault : faults) {
        if (fault.fault >= failed.plan.faults.size()) continue;
        auto run = examine(without_fault(failed.plan, fault.fault),
                           fmt::format("the same without '{}'", fault.what), common);
        if (run && !breaks(run->summary.verdict, leading->name)) return run;
        if (!run && run.error().code == ExitCode::kInterrupted) return run;
    }
    return sim::Failure(
        bad_usage(fmt::format("{} also fails if any one of its {} faults is left out; name a "
                              "second run",
                              failed.path, faults.size())));
}

/// The comparison of two runs: where they first differ, and the relevant events of both runs.
struct RunComparison {
    /// The number of events before the first difference, or std::nullopt if the runs are identical.
    std::optional<std::size_t> first_difference;
    /// The things whose events are compared, such as the records of a partition. If this list is
    /// empty, the faults and their effects are compared.
    std::vector<checkers::SubjectRange> subjects = {};
    /// The events of both timelines. They start a few events before the first difference.
    std::vector<AlignedRow> rows = {};
};

/// The number of common events that are shown before the first difference.
constexpr std::size_t kCommonRows = 3;

/// Returns the log index of the event that follows the first `events` events of the run. Returns
/// std::nullopt if the run has no more events.
std::optional<std::size_t> place_after(const reports::EventLog& log, std::size_t events) {
    return log.find(sim::EventId(events + 1));
}

std::vector<checkers::SubjectRange> leading_subjects(const ExaminedRun& run) {
    const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
    return leading ? leading->subjects : std::vector<checkers::SubjectRange>();
}

/// The events of one run that the comparison shows.
class ShownRun {
public:
    ShownRun(const ExaminedRun& run, const RunComparison& comparison, std::size_t rows_most)
        : run_(run),
          describer_(run.log),
          from_(place_after(run.log, *comparison.first_difference).value_or(run.log.size())) {
        const reports::TimelineOptions options{.subjects = comparison.subjects,
                                               .rows_most = rows_most};
        std::size_t rows = 0;  // The number of rows from the first difference onwards.
        for (const auto& page : reports::make_timelines(run.log, run.summary.verdict, options)) {
            for (const auto& row : page.rows) {
                const auto index = run.log.find(row.event);
                if (index && (*index < from_ || ++rows <= rows_most)) places_.insert(*index);
            }
        }
        const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
        if (!leading) return;
        for (const checkers::WitnessStep& step : leading->witness) {
            if (const auto index = run.log.find(step.event)) places_.insert(*index);
        }
    }

    /// Adds the events that occurred in both runs, but that only the other run's timeline shows.
    /// Without these events, the comparison would wrongly suggest that they occurred only in the
    /// other run.
    void complete(const ShownRun& other, const std::set<std::size_t>& shown_there) {
        std::map<Words, int> missing;
        std::set<std::string_view> kinds;
        for (const std::size_t place : shown_there) {
            // Before the first difference, an event has the same id in both runs.
            if (place < other.from_) {
                if (const auto here = run_.log.find(other.run_.log[place].id))
                    places_.insert(*here);
                continue;
            }
            ++missing[other.words_of(place)];
            kinds.insert(other.run_.log.kind_of(place));
        }
        for (const std::size_t place : places_) --missing[words_of(place)];
        for (std::size_t i = from_; i < run_.log.size(); ++i) {
            if (!run_.log[i].changed || !kinds.contains(run_.log.kind_of(i))) continue;
            const auto found = missing.find(words_of(i));
            if (found == missing.end() || found->second <= 0 || !places_.insert(i).second) continue;
            --found->second;
        }
    }

    const std::set<std::size_t>& places() const { return places_; }
    bool is_before_difference(const DescribedEvent& event) const { return event.index < from_; }

    std::vector<DescribedEvent> events() const {
        std::vector<DescribedEvent> events;
        for (const std::size_t place : places_) {
            events.push_back({place, describer_.who(place), describer_.line(place)});
        }
        return events;
    }

private:
    using Words = std::pair<std::string, std::string>;
    Words words_of(std::size_t place) const {
        return {describer_.who(place), describer_.line(place)};
    }

    const ExaminedRun& run_;
    const reports::Describer describer_;
    const std::size_t from_;
    std::set<std::size_t> places_;
};

/// Removes the rows before the first difference, except for the last kCommonRows rows.
void drop_common_rows(RunComparison& comparison, const ShownRun& one, const ShownRun& other) {
    const auto is_common = [&](const AlignedRow& row) {
        return (row.one ? one : other).is_before_difference(row.event());
    };
    const auto end = std::ranges::find_if_not(comparison.rows, is_common);
    const auto common = static_cast<std::size_t>(end - comparison.rows.begin());
    if (common > kCommonRows) comparison.rows.erase(comparison.rows.begin(), end - kCommonRows);
}

/// Compares two runs. `rows_most` limits the rows of each timeline. The log of a long run is only
/// an excerpt, so it is read again to get the events that the comparison needs.
/// Fails: a trace cannot be read.
sim::Result<RunComparison, std::string> compare(ExaminedRun& one, ExaminedRun& other,
                                                std::size_t rows_most) {
    const auto difference = TRY(find_first_difference(one.log, other.log));
    RunComparison comparison{.first_difference = {}, .subjects = leading_subjects(one)};
    if (!difference) return comparison;
    comparison.first_difference = difference->same;
    if (comparison.subjects.empty()) comparison.subjects = leading_subjects(other);
    for (ExaminedRun* run : {&one, &other}) {
        if (!run->log.outline()) continue;
        auto excerpt =
            TRY(read_events(run->log.origin(), run->summary.verdict,
                            {.events = {difference->same + 1}, .subjects = comparison.subjects}));
        run->log = std::move(excerpt.log);
    }
    ShownRun first(one, comparison, rows_most);
    ShownRun second(other, comparison, rows_most);
    const std::set<std::size_t> shown_first = first.places();
    first.complete(second, second.places());
    second.complete(first, shown_first);
    comparison.rows = aligned(first.events(), second.events());
    drop_common_rows(comparison, first, second);
    return comparison;
}

using Json = nlohmann::ordered_json;

reports::Document::Row row_of_run(const char* which, const ExaminedRun& run) {
    const reports::Headline headline = reports::headline_of(run.summary.verdict);
    const std::string on = run.summary.target ? " (on a " + run.summary.target_name() + ")" : "";
    return {which, fmt::format("{}{}. {}", run.path, on, headline.line())};
}

/// Returns a text such as "orders-0 offset 418, producer-1/222".
std::string subjects_in_words(const std::vector<checkers::SubjectRange>& subjects) {
    std::string words;
    for (const checkers::SubjectRange& each : subjects) {
        // Do not name a leader epoch, because the text already names records of the same partition.
        if (each.kind == "leader_epoch") continue;
        if (!words.empty()) words += ", ";
        words += each.name;
        if (each.kind == "records") words += fmt::format(" offset {}", each.begin);
        if (each.kind == "send") words += fmt::format("/{}", each.begin);
    }
    return words.empty() ? "the cluster" : words;
}

/// Returns a table row that describes event number `events` + 1 of the run. If there is no such
/// event, the row says that the run has ended.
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
    print_json(json);
}

}  // namespace

ExitCode run_diff(const DiffOptions& options, const CommonOptions& common) {
    auto one = examine(options.one, common);
    if (!one) return print_error(one.error());
    auto other =
        options.other.empty() ? nearest_passing_run(*one, common) : examine(options.other, common);
    if (!other) return print_error(other.error());
    const auto comparison = compare(*one, *other, options.rows);
    if (!comparison) return print_error(ExitCode::kBadInput, comparison.error());
    print_document(diff_document(*comparison, *one, *other), common);
    if (common.json) print_diff_json(*comparison, *one, *other);
    return ExitCode::kHeld;
}

}  // namespace assize::scenarios
