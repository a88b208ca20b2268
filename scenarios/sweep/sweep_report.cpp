#include "scenarios/sweep/sweep_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "checkers/verdict.h"
#include "reports/html/page.h"
#include "reports/json/json_members.h"
#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/document/text_wrapper.h"
#include "reports/trace/timeline.h"

namespace assize::scenarios {

namespace {

using checkers::LatencySummary;
using checkers::RunImpact;
using SweptValue = std::optional<double>;  // None: the run had nothing to measure.

double swept_ms(sim::Duration time) {
    return static_cast<double>(time.nanoseconds()) / 1e6;
}

SweptValue in_slowest_period(const std::vector<LatencySummary>& periods,
                             sim::Duration LatencySummary::*percentile) {
    if (periods.empty()) return std::nullopt;
    return swept_ms(std::ranges::max(periods, {}, percentile).*percentile);
}

SweptValue longest_client_outage_ms(const RunImpact& run) {
    const auto length = [](const auto& outage) { return outage ? swept_ms(outage->length()) : 0; };
    return std::max(length(run.longest_write_outage), length(run.longest_read_outage));
}

struct SweptFigure {
    std::string_view key;  // In sweep.json. It ends with "_ms" if the figure is a time.
    std::string_view heading;
    SweptValue (*of)(const RunImpact& run);
};

constexpr SweptFigure kSweptFigures[]{
    {"acknowledged_per_s", "acked/s",
     [](const RunImpact& run) -> SweptValue { return run.throughput.acknowledged_per_second; }},
    {"processed_per_s", "read/s",
     [](const RunImpact& run) -> SweptValue { return run.throughput.processed_per_second; }},
    {"send_median_ms", "ack 50%",
     [](const RunImpact& run) { return in_slowest_period(run.latency, &LatencySummary::median); }},
    {"send_p99_ms", "ack 99%",
     [](const RunImpact& run) { return in_slowest_period(run.latency, &LatencySummary::p99); }},
    {"end_to_end_p99_ms", "read 99%",
     [](const RunImpact& run) { return in_slowest_period(run.end_to_end, &LatencySummary::p99); }},
    {"outage_ms", "outage", longest_client_outage_ms},
    {"failed", "failed",
     [](const RunImpact& run) -> SweptValue { return run.sent - run.acknowledged; }},
    {"lost", "lost", [](const RunImpact& run) -> SweptValue { return run.lost; }},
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

/// Returns the result with the worst harm that it allows: "held, but lost 76".
std::string swept_verdict(const SweepRun& run) {
    if (!run.outcome || run.outcome->ending != Outcome::Ending::kHeld ||
        !checkers::has_impact_beyond_refusals(run.outcome->run_impact))
        return swept_result(run);
    const auto worst =
        std::ranges::min(run.outcome->run_impact.impacts, {}, &checkers::ImpactTotal::impact);
    return fmt::format("held, but {} {}", to_string(worst.impact), reports::grouped(worst.records));
}

std::string swept_reason(const SweepRun& run) {
    if (!run.outcome) return "";
    const std::vector<Failure>& failures = run.outcome->failures;
    return failures.empty() ? run.outcome->why : failures[0].property + ": " + failures[0].summary;
}

/// Returns "acks" for "producer.0.config.acks", unless another key also ends so.
std::string swept_heading(const Sweep& sweep, const std::string& key) {
    constexpr std::string_view kConfig = "config.";
    const std::size_t config = key.find(kConfig);
    const std::string end =
        key.substr(config == key.npos ? key.rfind('.') + 1 : config + kConfig.size());
    const auto ends_so = [&](const std::string& other) { return other.ends_with(end); };
    return std::ranges::count_if(sweep.keys, ends_so) == 1 ? end : key;
}

}  // namespace

std::string sweep_table(const Sweep& sweep) {
    std::vector<std::vector<std::string>> rows(1);
    for (const std::string& key : sweep.keys) rows[0].push_back(swept_heading(sweep, key));
    for (const SweptFigure& figure : kSweptFigures) rows[0].emplace_back(figure.heading);
    rows[0].emplace_back("verdict");
    std::string reasons;
    for (const SweepRun& run : sweep.runs) {
        std::vector<std::string>& row = rows.emplace_back(run.values);
        for (const SweptFigure& figure : kSweptFigures) row.push_back(swept_cell(figure, run));
        row.push_back(swept_verdict(run));
        const std::string reason = swept_reason(run);
        if (!reason.empty()) reasons += fmt::format("\n{}\n  {}\n", run.reproduce, reason);
    }

    std::vector<std::size_t> widths(rows[0].size() - 1);
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < widths.size(); ++i) {
            widths[i] = std::max(widths[i], reports::columns_of(row[i]));
        }
    }
    std::string table;
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < widths.size(); ++i) {
            table += fmt::format("{:>{}}  ", row[i], widths[i]);
        }
        table += row.back() + "\n";
    }
    return table + reasons;
}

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

std::string sweep_html(std::string_view json) {
    return fmt::format(R"({}<script id="sweep" type="application/json">{}</script>{})",
                       fmt::join(reports::sweep_before_data(), ""), reports::json_for_script(json),
                       fmt::join(reports::sweep_after_data(), ""));
}

}  // namespace assize::scenarios
