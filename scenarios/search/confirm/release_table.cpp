#include "scenarios/search/confirm/release_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>

#include "reports/json/json_text.h"
#include "reports/words/sentences.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios::confirm {

namespace {

using enum ReleaseTable::Result;

/// The name in JSON and the words for each ReleaseTable::Result.
constexpr std::pair<const char*, const char*> kResultsOfReleases[] = {
    {"shown", "failure shown"},
    {"other-violation", "violated in another way"},
    {"held", "the guarantee held"},
    {"not-reached", "the state was not reached"},
    {"no-verdict", "no verdict"}};

ReleaseTable::Row row_of_attempt(const ReleaseRuns& runs, const KafkaRun& attempt,
                                 const ReachedStates& wanted) {
    ReleaseTable::Row row{runs.release, kNoVerdict, attempt.summary, attempt.seed,
                          attempt.folder.empty() ? "" : runs.folder + "/" + attempt.folder};
    if (attempt.is_violated) row.result = kOtherViolation;
    if (attempt.ending == KafkaRun::Ending::kShown) row.result = kShown;
    if (row.result != kNoVerdict || attempt.ending == KafkaRun::Ending::kNoVerdict) return row;
    if (attempt.is_undecided) {
        row.detail = "a guarantee that the failure violates is undecided";
        return row;
    }
    // The hints of such an attempt begin with the faults that had no effect.
    const std::string missed = attempt.ending == KafkaRun::Ending::kIdle
                                   ? attempt.hints.front()
                                   : missed_state(wanted, attempt.states);
    row.result = missed.empty() ? kHeld : kNotReached;
    if (!missed.empty()) row.detail = missed;
    return row;
}

ReleaseTable::Row row_of_release(const ReleaseRuns& runs, const ReachedStates& wanted) {
    if (runs.attempts.empty()) return {runs.release, kNoVerdict, runs.obstacle};
    const auto all = sim::collect<ReleaseTable::Row>(
        runs.attempts, [&](const KafkaRun& each) { return row_of_attempt(runs, each, wanted); });
    ReleaseTable::Row best = std::ranges::min(all, {}, &ReleaseTable::Row::result);
    if (best.result != kHeld) return best;
    best.detail = fmt::format("{} of {} reached the state; {}",
                              std::ranges::count(all, kHeld, &ReleaseTable::Row::result),
                              reports::count_of(std::ssize(all), "attempt"), best.detail);
    return best;
}

}  // namespace

ReleaseTable::ReleaseTable(const Anomaly& anomaly, const std::vector<ReleaseRuns>& releases,
                           const ReachedStates& of_origin, std::string command)
    : anomaly_(to_words(anomaly)),
      not_guaranteed_(anomaly.not_guaranteed),
      command_(std::move(command)) {
    const KafkaRun* shown = nullptr;
    for (const ReleaseRuns& each : releases) {
        if (!shown)
            shown = sim::find_by(each.attempts, KafkaRun::Ending::kShown, &KafkaRun::ending);
    }
    for (const ReleaseRuns& each : releases)
        rows_.push_back(row_of_release(each, shown ? shown->states : of_origin));
}

std::vector<std::string> ReleaseTable::releases_with(Result result) const {
    std::vector<std::string> releases;
    for (const Row& row : rows_) {
        if (row.result == result) releases.push_back(row.release);
    }
    return releases;
}

ExitCode ReleaseTable::exit_code() const {
    if (!releases_with(kNoVerdict).empty()) return ExitCode::kUndecided;
    return releases_with(kShown).empty() ? ExitCode::kViolated : ExitCode::kHeld;
}

std::string_view ReleaseTable::outcome() const {
    if (exit_code() == ExitCode::kUndecided) return "undecided";
    return exit_code() == ExitCode::kHeld ? "confirmed" : "not confirmed";
}

reports::Document ReleaseTable::document(bool is_plan_of_model) const {
    const std::vector<std::string> shown = releases_with(kShown);
    std::string label(outcome());
    for (char& each : label) each = static_cast<char>(std::toupper(each));
    const bool is_bug = exit_code() == ExitCode::kHeld && not_guaranteed_.empty();
    reports::Document page(is_bug ? reports::Tone::kBad : reports::Tone::kUnsure, label,
                           shown.empty() ? "No release has shown the failure"
                                         : "The failure occurs on Kafka " + reports::listed(shown));
    page.paragraph(fmt::format("Assize looked for {}.", anomaly_));
    if (!not_guaranteed_.empty())
        page.paragraph("This is not a Kafka bug, because " + not_guaranteed_ + ".");
    std::vector<reports::Document::Row> cells;
    for (const Row& row : rows_) {
        cells.push_back(
            {{row.release, row.folder.empty() ? "" : fmt::format("{}/{}", row.folder, kReportFile)},
             kResultsOfReleases[static_cast<std::size_t>(row.result)].second,
             row.seed ? seed_text(*row.seed) : "",
             reports::as_sentence(row.detail)});
    }
    page.table({"release", "result", "seed", "detail"}, cells);
    if (!releases_with(kNotReached).empty()) {
        page.paragraph(
            "A release that did not reach the state may still have the defect, and another plan "
            "may show it.");
    }
    if (!shown.empty() && is_plan_of_model)
        page.paragraph("For a report with a control run and cold JVMs, confirm one release alone.");
    page.footer();
    page.code("Confirm again", command_);
    return page;
}

std::string ReleaseTable::json() const {
    using Json = nlohmann::ordered_json;
    Json releases = Json::array();
    for (const Row& row : rows_) {
        releases.push_back(
            {{"kafka", row.release},
             {"result", kResultsOfReleases[static_cast<std::size_t>(row.result)].first},
             {"seed", row.seed ? Json(*row.seed) : Json()},
             {"detail", row.detail},
             {"run", row.folder}});
    }
    return reports::json_text(
        {{"schema", 1}, {"result", outcome()}, {"releases", releases}, {"reproduce", command_}},
        reports::JsonLayout::kDocument);
}

}  // namespace assize::scenarios::confirm
