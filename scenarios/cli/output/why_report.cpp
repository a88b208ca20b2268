#include "scenarios/cli/output/why_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <variant>
#include <vector>

#include "reports/json/json_text.h"
#include "reports/story/headline.h"
#include "reports/document/text_wrapper.h"
#include "reports/trace/event_filter.h"
#include "reports/trace/timeline.h"
#include "scenarios/cli/output/fault_list.h"
#include "scenarios/os/subprocess.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kReportWidth = 100;

/// A fault with the range of times at which it causes the failure, in virtual time.
struct FaultRow {
    std::size_t fault;
    std::string what;
    std::optional<sim::Instant> at = std::nullopt;  // None: it never began.
    bool is_needed = false;
    std::optional<sim::Instant> earliest = std::nullopt;  // None: it begins at an event.
    std::optional<sim::Instant> latest = std::nullopt;
};

/// Adds the range in which a needed fault can begin.
void add_need(FaultRow& row, const NeededFault& needed, const ExaminedRun& run,
              std::optional<sim::Instant> phase) {
    row.is_needed = true;
    if (!phase || !std::holds_alternative<AtTime>(run.plan.faults[row.fault].begins)) return;
    row.earliest = *phase + needed.earliest;
    row.latest = *phase + needed.latest;
}

std::vector<FaultRow> faults_of(const WhyReport& report) {
    const std::vector<FaultList> fault_lists = faults_in(report.run.log);
    const auto phase = start_of_faults(report.run.log);
    std::vector<FaultRow> rows;
    for (std::size_t i = 0; i < report.run.plan.faults.size(); ++i) {
        FaultRow row{.fault = i, .what = std::string(name_of(report.run.plan.faults[i].action))};
        const auto story = std::ranges::find(fault_lists, i, &FaultList::fault);
        if (story != fault_lists.end()) {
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

std::string range_of(const FaultRow& row) {
    if (!row.earliest) return "at that event";
    if (*row.earliest == *row.latest) return "only at that time";
    return fmt::format("any time {}..{} also fails", reports::milliseconds(*row.earliest),
                       reports::milliseconds(*row.latest));
}

void write_needs(reports::TextWrapper& wrapper, const WhyReport& report) {
    const std::vector<FaultRow> faults = faults_of(report);
    wrapper.blank();
    wrapper.line(fmt::format("What is needed   {} of {} faults", report.explanation.needed.size(),
                             faults.size()));
    std::size_t what = 0;
    for (const FaultRow& row : faults) {
        if (row.is_needed) what = std::max(what, row.what.size());
    }
    std::vector<std::string> rest;
    for (const FaultRow& row : faults) {
        if (!row.is_needed) {
            rest.push_back(row.what);
            continue;
        }
        const std::string at = row.at ? reports::milliseconds(*row.at) : "-";
        wrapper.text(fmt::format("  {:>10}  ", at),
                     fmt::format("{:<{}}   {}", row.what, what, range_of(row)));
    }
    if (!rest.empty()) wrapper.phrases("  not needed  ", rest, "; ", 14);
}

std::string share_of(const Likelihood& likelihood) {
    return fmt::format("{}/{}", likelihood.failed, likelihood.futures);
}

std::string point_in_words(const WhyReport& report) {
    const auto& steps = report.explanation.steps;
    if (const auto point = report.explanation.point_of_no_return()) {
        return fmt::format("step {} (#{}): then all futures fail, before it {} of {}", *point + 1,
                           report.property.witness[*point].event.value(),
                           steps[*point].before.failed, steps[*point].before.futures);
    }
    if (steps.front().before.is_certain()) {
        return "before the first step: the plan leads to the failure with any random numbers";
    }
    return "none: after each step some futures do not fail";
}

void write_futures(reports::TextWrapper& wrapper, const WhyReport& report) {
    const auto& steps = report.explanation.steps;
    if (steps.empty()) return;
    wrapper.blank();
    wrapper.text("Point of no return   ", point_in_words(report));
    std::string head = "  step         ";
    std::string before = "  fail before  ";
    std::string after = "  fail after   ";
    for (std::size_t i = 0; i < steps.size(); ++i) {
        head += fmt::format("{:>7}", i + 1);
        before += fmt::format("{:>7}", share_of(steps[i].before));
        after += fmt::format("{:>7}", share_of(steps[i].after));
    }
    for (const std::string& line : {head, before, after}) wrapper.line(line);
}

/// The events that changed something about the subject of the failure.
struct Slice {
    std::string about = {};  // As for `assize log --about`: "orders-0@418".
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

/// Commands are never clipped, so that they can be copied.
void write_commands(reports::TextWrapper& wrapper, const WhyReport& report) {
    const std::string run = for_shell(report.run.path);
    wrapper.blank();
    if (const Slice slice = slice_of(report); !slice.events.empty()) {
        wrapper.lines().push_back(
            fmt::format("all {} events about {}   assize log {} --about {} --changed",
                        slice.events.size(), slice.about, run, for_shell(slice.about)));
    }
    wrapper.lines().push_back(
        fmt::format("the nearest run that does not fail   assize diff {}", run));
}

Json json_of_likelihood(const Likelihood& likelihood) {
    return {{"from_ns", likelihood.from.since_origin().nanoseconds()},
            {"futures", likelihood.futures},
            {"failed", likelihood.failed}};
}

Json time_or_null(const std::optional<sim::Instant>& at) {
    return at ? Json(at->since_origin().nanoseconds()) : Json();
}

}  // namespace

std::string to_text(const WhyReport& report) {
    const reports::RunSummary& summary = report.run.summary;
    const reports::Headline headline = reports::headline_of(summary.verdict);
    reports::TextWrapper wrapper(kReportWidth);
    wrapper.phrases("", {headline.label + " " + headline.sentence, report.property.name}, "  ", 10);
    if (!headline.detail.empty()) wrapper.text("          ", headline.detail);
    wrapper.text("expected  ", report.property.expected);
    wrapper.text("observed  ", report.property.observed);
    wrapper.blank();
    reports::write_witness_heading(wrapper, report.property.witness,
                                   static_cast<std::int64_t>(summary.stats.events),
                                   report.run.path);
    reports::write_witness_steps(wrapper, report.property.witness, report.run.log,
                                 reports::StepLines::kAsItTakes);
    write_needs(wrapper, report);
    write_futures(wrapper, report);
    write_commands(wrapper, report);
    return fmt::format("{}\n", fmt::join(wrapper.lines(), "\n"));
}

std::string to_json(const WhyReport& report) {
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

}  // namespace assize::scenarios
