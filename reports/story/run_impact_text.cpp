#include "reports/story/run_impact_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "reports/trace/timeline.h"

namespace assize::reports {

namespace {

using checkers::FaultPeriod;
using checkers::LatencySummary;
using checkers::PartitionOutage;
using checkers::RunImpact;

void add_count(std::vector<std::string>& phrases, std::int64_t number, std::string_view what) {
    if (number > 0) phrases.push_back(fmt::format("{} {}", grouped(number), what));
}

ImpactLine records_line(const RunImpact& run_impact) {
    ImpactLine line{
        .of = "records",
        .phrases = {run_impact.sent == run_impact.acknowledged
                        ? fmt::format("{} acknowledged", grouped(run_impact.acknowledged))
                        : fmt::format("{} of {} acknowledged", grouped(run_impact.acknowledged),
                                      grouped(run_impact.sent))}};
    add_count(line.phrases, run_impact.lost, "lost");
    add_count(line.phrases, run_impact.repeated, "duplicated");
    add_count(line.phrases, run_impact.reordered, "out of order");
    add_count(line.phrases, run_impact.skipped, "skipped");
    for (const checkers::DeletedUnread& deleted : run_impact.deleted_unread) {
        add_count(line.phrases, deleted.records, fmt::format("deleted unread ({})", deleted.limit));
    }
    return line;
}

// "3 failed with REQUEST_TIMED_OUT (1 of them is in the log)"
ImpactLine sends_line(const RunImpact& run_impact) {
    ImpactLine line{.of = "sends", .phrases = {}};
    for (const checkers::FailedSends& failed : run_impact.failed) {
        std::string phrase =
            fmt::format("{} failed with {}", grouped(failed.records), failed.error);
        if (failed.in_log > 0) {
            phrase += fmt::format(" ({} of them {} in the log)", grouped(failed.in_log),
                                  failed.in_log == 1 ? "is" : "are");
        }
        line.phrases.push_back(std::move(phrase));
    }
    add_count(line.phrases, run_impact.unanswered, "without an answer to the end of the run");
    return line;
}

// --- Outages.

std::string elections_in_words(const RunImpact& run_impact) {
    std::int64_t unclean = 0;
    for (const PartitionOutage& each : run_impact.outages) unclean += each.unclean_elections;
    return fmt::format("{} leader election{}{}", grouped(run_impact.elections),
                       run_impact.elections == 1 ? "" : "s",
                       unclean > 0 ? fmt::format(" ({} unclean)", grouped(unclean)) : "");
}

// A line for the longest outage of each of the first kinds; the others are counted.
void add_outages(std::vector<ImpactLine>& lines, const RunImpact& run_impact, OutageLines room) {
    const bool is_short = room == OutageLines::kLongest;
    const std::size_t most = is_short ? 1 : 4;
    std::vector<std::string> texts;
    std::set<checkers::OutageKind> kinds;
    for (const checkers::Outage& each : run_impact.cluster_outages) {
        if (texts.size() == most || !kinds.insert(each.kind).second) continue;
        texts.push_back(fmt::format("{} for {}{}", each.what, short_duration(each.length()),
                                    is_short ? "" : ": " + each.cause));
    }
    std::int64_t others = -std::ssize(texts);
    for (const checkers::Outage& each : run_impact.cluster_outages) others += each.times;
    std::vector<std::string> rest;
    add_count(rest, is_short ? 0 : others, others == 1 ? "other outage" : "other outages");
    if (run_impact.elections > 0) rest.push_back(elections_in_words(run_impact));
    if (texts.empty()) return lines.push_back({"outages", std::move(rest)});
    if (!rest.empty()) texts.back() += fmt::format("; {}", fmt::join(rest, ", "));
    for (const std::string& text : texts)
        lines.push_back({&text == &texts[0] ? "outages" : "", {text}});
}

// The cause is left out if it is an outage, which stands above.
ImpactLine waits_line(const RunImpact& run_impact) {
    ImpactLine line{.of = "waits", .phrases = {}};
    const auto add = [&](const std::optional<checkers::ClientOutage>& wait, std::string_view what) {
        if (!wait) return;
        const auto& outages = run_impact.cluster_outages;  // The longest comes first.
        const auto told = std::ranges::find_if(
            outages, [&](const auto& each) { return each.kind == wait->kind; });
        const std::string rest = told == outages.end() ? ": " + wait->cause
                                 : told->length() * 4 < wait->length() * 3
                                     ? ", longer than the outage"
                                     : "";
        line.phrases.push_back(fmt::format("{} {} {} for {}{}", wait->client, what, wait->partition,
                                           short_duration(wait->length()), rest));
    };
    add(run_impact.longest_write_outage, "could not write to");
    add(run_impact.longest_read_outage, "got nothing from");
    return line;
}

// --- Latency.

std::string_view when(FaultPeriod period) {
    switch (period) {
        case FaultPeriod::kBefore: return " before faults";
        case FaultPeriod::kDuring: return " during";
        case FaultPeriod::kAfter: return " after";
    }
    return "?";
}

// "5.8/6.1/31 ms": a unit stands once if all have the same.
std::string in_one(const LatencySummary& latency) {
    std::string words;
    std::string unit;
    for (const sim::Duration each : {latency.median, latency.p99, latency.worst}) {
        const std::string text = short_duration(each);
        const std::size_t space = text.find(' ');
        const std::string next = text.substr(space);
        if (!words.empty()) words += (next == unit ? "" : unit) + "/";
        words += text.substr(0, space);
        unit = next;
    }
    return words + unit;
}

// Without faults there is one period, and no word of it.
ImpactLine latency_line(const std::vector<LatencySummary>& periods, std::string_view head) {
    ImpactLine line{.of = "latency", .phrases = {}};
    for (const LatencySummary& each : periods) {
        const bool is_alone = periods.size() == 1 && each.period == FaultPeriod::kBefore;
        line.phrases.push_back(fmt::format("{}{}{}", line.phrases.empty() ? head : "", in_one(each),
                                           is_alone ? "" : when(each.period)));
    }
    return line;
}

ImpactLine rates_line(const checkers::Throughput& throughput) {
    ImpactLine line{.of = "rates", .phrases = {}};
    add_count(line.phrases, std::llround(throughput.acknowledged_per_second),
              "records a second acknowledged");
    add_count(line.phrases, std::llround(throughput.processed_per_second), "processed");
    add_count(line.phrases, throughput.lag, "behind when the producers stopped");
    return line;
}

// A group that only got its first assignment is left out.
ImpactLine rebalances_line(const RunImpact& run_impact) {
    ImpactLine line{.of = "groups", .phrases = {}};
    for (const auto& [group, count] : run_impact.rebalances) {
        if (count > 1) line.phrases.push_back(fmt::format("{} had {} rebalances", group, count));
    }
    return line;
}

// The lines about refusals have the reasons of these errors.
bool is_about_access(const checkers::ClientError& error) {
    return error.error.ends_with("AUTHORIZATION_FAILED") ||
           error.error.ends_with("AUTHENTICATION_FAILED");
}

// The page lists all clients.
ImpactLine quotas_line(const RunImpact& run_impact) {
    ImpactLine line{.of = "quotas", .phrases = {}};
    if (run_impact.throttled.empty()) return line;
    const checkers::ThrottledClient& first = run_impact.throttled.front();
    line.phrases.push_back(fmt::format("{} throttled for {} by {}",
                                       first.client_id.empty() ? first.user : first.client_id,
                                       short_duration(first.total), first.quota));
    const std::int64_t others = std::ssize(run_impact.throttled) - 1;
    add_count(line.phrases, others, others == 1 ? "other client" : "other clients");
    return line;
}

}  // namespace

std::vector<ImpactLine> in_lines(const RunImpact& run_impact, OutageLines outages) {
    std::vector<ImpactLine> lines{records_line(run_impact), sends_line(run_impact)};
    add_outages(lines, run_impact, outages);
    if (outages == OutageLines::kAll) lines.push_back(waits_line(run_impact));
    // The rates of a run with fewer records are only those of its scenario.
    const bool has_load = outages == OutageLines::kAll && run_impact.acknowledged >= 10'000;
    if (has_load) lines.push_back(rates_line(run_impact.throughput));
    lines.push_back(latency_line(run_impact.latency, "median/99%/worst "));
    ImpactLine rebalances = rebalances_line(run_impact);
    if (has_load || (outages == OutageLines::kAll && !rebalances.phrases.empty())) {
        lines.push_back(latency_line(run_impact.end_to_end, "from end to end "));
        lines.push_back(std::move(rebalances));
    }
    lines.push_back(quotas_line(run_impact));
    std::erase_if(lines, [](const ImpactLine& line) { return line.phrases.empty(); });
    return lines;
}

std::string in_words(const checkers::LimitVerdict& verdict) {
    const auto figure = [&](std::int64_t value) {
        using enum checkers::ServiceLimit::Unit;
        if (verdict.limit.unit == kCount) return grouped(value);
        const double number = static_cast<double>(value);
        if (verdict.limit.unit == kPartsPerMillion) return fmt::format("{:.4g}%", number / 1e4);
        return number < 1e9 ? fmt::format("{:.4g} ms", number / 1e6)
                            : fmt::format("{:.5g} s", number / 1e9);
    };
    return fmt::format("{} was {} (limit: {})", to_string(verdict.limit.measure),
                       verdict.observed ? figure(*verdict.observed) : "not measured",
                       figure(verdict.limit.most));
}

std::vector<std::string> errors_in_words(const RunImpact& run_impact, std::string_view told) {
    std::vector<std::string> words;
    std::set<std::tuple<std::string_view, std::string_view, std::string_view>> kinds;
    for (const checkers::ClientError& first : run_impact.client_errors) {
        const bool is_told = first.cause.empty() ? first.call == "send" || is_about_access(first)
                                                 : told.ends_with(first.cause);
        if (!kinds.emplace(first.call, first.error, first.cause).second || is_told) continue;
        std::set<std::string_view> clients;
        std::int64_t times = 0;
        for (const checkers::ClientError& each : run_impact.client_errors) {
            if (each.call != first.call || each.error != first.error || each.cause != first.cause)
                continue;
            clients.insert(each.client);
            times += each.times;
        }
        words.push_back(fmt::format(
            "{}{} got {} ({}{}){}{}", first.client,
            clients.size() > 1 ? fmt::format(" and {} more", clients.size() - 1) : "", first.error,
            first.call, times > 1 ? fmt::format(", {} times", grouped(times)) : "",
            first.cause.empty() ? "" : ": ", first.cause));
    }
    return words;
}

std::vector<std::string> in_words(const std::vector<checkers::Advice>& advice) {
    const auto change = [](const checkers::Advice& each) {
        return std::tie(each.key, each.proposed, each.present, each.cost);
    };
    std::vector<std::string> words;
    for (std::size_t i = 0; i < advice.size(); ++i) {
        const auto is_same = [&](const checkers::Advice& other) {
            return change(other) == change(advice[i]);
        };
        if (std::any_of(advice.begin(), advice.begin() + static_cast<std::ptrdiff_t>(i), is_same)) {
            continue;
        }
        std::vector<std::string_view> where;
        for (const checkers::Advice& each : advice) {
            const bool is_known = std::ranges::find(where, each.where) != where.end();
            if (is_same(each) && !is_known) where.push_back(each.where);
        }
        const checkers::Advice& own = advice[i];
        // The values of these keys are addresses, of which the advice has only the number.
        if (own.key == "controller.quorum.voters" || own.key == "zookeeper.connect") {
            words.push_back(fmt::format("run the quorum on {} instead of {} (see {}): {}",
                                        own.proposed, own.present, own.key, own.cost));
            continue;
        }
        words.push_back(fmt::format("{}={} instead of {} ({}): {}", own.key, own.proposed,
                                    own.present, fmt::join(where, ", "), own.cost));
    }
    return words;
}

}  // namespace assize::reports
