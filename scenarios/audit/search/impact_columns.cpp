#include "scenarios/audit/search/impact_columns.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/caveat_list.h"
#include "checkers/core/property_table.h"

namespace assize::scenarios::audit {

namespace {

std::string explanation_of(const checkers::ImpactTotal& total, const Outcome& outcome) {
    const auto failure = std::ranges::find(outcome.failures, total.property, &Failure::property);
    if (failure == outcome.failures.end()) return total.sentence;
    return failure->why_not_guaranteed.empty() ? failure->summary : failure->why_not_guaranteed;
}

void add_record_impact(const Outcome& outcome, ImpactColumns& run) {
    const auto& impacts = outcome.run_impact.impacts;
    for (const auto& [kind, verb] : kRecordImpacts) {
        const auto total = std::ranges::find(impacts, kind, &checkers::ImpactTotal::impact);
        if (total == impacts.end()) continue;
        run.columns[kind].property = total->property;
        run.columns[kind].cause = fmt::format("{} of {} {} {} {}: {}", total->records, total->of,
                                              total->what, total->records == 1 ? "was" : "were",
                                              verb, explanation_of(*total, outcome));
    }
    for (const checkers::TopicImpact& topic : outcome.run_impact.topics) {
        const auto add = [&](Impact kind, std::int64_t records) {
            if (records > 0) run.columns[kind].topics.insert(topic.topic);
        };
        add(Impact::kLost, topic.lost);
        add(Impact::kRepeated, topic.repeated_in_log + topic.processed_twice);
        add(Impact::kReordered, topic.reordered);
        add(Impact::kSkipped, topic.skipped);
    }
}

ImpactColumns::Column outage_column(const std::optional<checkers::ClientOutage>& outage,
                                    std::string_view verb) {
    if (!outage) return {};
    if (outage->length() <= kLongestFailover) return {.longest = outage->length()};
    return {.cause = fmt::format("{} could not {} {} for {} s: {}", outage->client, verb,
                                 outage->partition, outage->length() / sim::Duration::seconds(1),
                                 outage->cause),
            .topics = {outage->topic},
            .longest = outage->length(),
            .property = std::string(to_string(checkers::Property::kClusterRecovers))};
}

ImpactColumns::Column failed_sends_column(const checkers::RunImpact& impact) {
    if (impact.failed.empty()) return {};
    ImpactColumns::Column column;
    const std::string& error = impact.failed.front().error;
    std::string reason;
    for (const checkers::ClientError& each : impact.client_errors) {
        if (each.call != "send") continue;
        column.topics.insert(each.topic);
        if (reason.empty() && each.error == error && !each.cause.empty())
            reason = ": " + each.cause;
    }
    column.cause = fmt::format("{} of {} sends failed{} with {}{}",
                               impact.sent - impact.acknowledged - impact.unanswered, impact.sent,
                               impact.failed.size() > 1 ? ", most often" : "", error, reason);
    return column;
}

void add_recovery(const Outcome& outcome, ImpactColumns& run) {
    const std::string recovers(to_string(checkers::Property::kClusterRecovers));
    if (const auto* failure = sim::find_by(outcome.failures, recovers, &Failure::property)) {
        run.columns[Impact::kStuck] = {.cause = failure->summary, .property = recovers};
        // The cluster did not recover, so the final read did not check all records. Assize may
        // still have found lost records by inspecting the disks. In that case, note that the
        // remaining records are unchecked.
        if (run.has(Impact::kLost)) run.why_unchecked = failure->summary;
    }
    // A consumer can be stuck without a long outage, for example if it repeats the same records.
    const std::string catches_up(to_string(checkers::Property::kConsumersCatchUp));
    const auto* stall = sim::find_by(outcome.failures, catches_up, &Failure::property);
    if (stall && !run.has(Impact::kReadOutage))
        run.columns[Impact::kReadOutage] = {.cause = stall->summary, .property = catches_up};
    for (const Failure& doubt : outcome.doubts) {
        if (doubt.property == recovers ||
            doubt.property == to_string(checkers::Property::kAckedSurvives)) {
            run.why_unchecked =
                doubt.summary.empty() ? doubt.property + " is undecided" : doubt.summary;
        }
    }
}

using PricedRuns = std::span<const ImpactColumns* const>;

/// Returns the median send latency in tenths of a millisecond. Returns std::nullopt if no send was
/// acknowledged before the fault.
std::optional<std::int64_t> median_latency_of(PricedRuns runs) {
    std::vector<sim::Duration> all;
    for (const ImpactColumns* run : runs) {
        if (run->latency) all.push_back(*run->latency);
    }
    if (all.empty()) return std::nullopt;
    std::ranges::sort(all);
    return all[all.size() / 2] / sim::Duration::microseconds(100);
}

std::int64_t failed_percent_of(PricedRuns runs) {
    std::int64_t sent = 0;
    std::int64_t failed = 0;
    for (const ImpactColumns* run : runs) {
        sent += run->sent;
        failed += run->unacknowledged;
    }
    // Round up, so that 0% means that no send failed.
    return failed == 0 ? 0 : (100 * failed + sent - 1) / sent;
}

std::int64_t longest_seconds_of(PricedRuns runs, Impact outage) {
    sim::Duration longest = sim::Duration::zero();
    for (const ImpactColumns* run : runs) longest = std::max(longest, run->columns[outage].longest);
    return longest / sim::Duration::seconds(1);
}

}  // namespace

std::optional<bool> release_has_bug(KafkaVersion release, const checkers::CaveatInfo& bug) {
    const std::pair<int, int> own{release.major, release.minor};
    const auto& [first, last, is_range] = bug.affected;
    if (is_range) return first <= own && own <= last;
    if (own == first || own == last) return true;
    return std::nullopt;
}

ImpactColumns impact_of(const Outcome& outcome, KafkaVersion release) {
    using enum Outcome::Ending;
    ImpactColumns run;
    if (outcome.ending == kInternalError || outcome.ending == kCrashed) {
        run.why_unchecked = "Assize itself failed";
        run.broken = {exit_code_of(outcome.ending),
                      outcome.failures.empty() ? outcome.why : outcome.failures.front().summary};
        return run;
    }
    for (const std::string& id : outcome.caveats) {
        const checkers::CaveatInfo& caveat = *checkers::find_caveat(id);
        if (caveat.is_open()) return {};
        if (caveat.kind != checkers::CaveatKind::kKafkaBug) continue;
        const std::optional<bool> has_bug = release_has_bug(release, caveat);
        if (has_bug == false) return {};
        const std::string doubt = has_bug ? ""
                                          : "; it is not known whether " + release.text() +
                                                " has it, so its effect is counted";
        run.bugs.push_back({.caveat = id,
                            .summary = fmt::format("{} (affected releases: {}{})", caveat.summary,
                                                   caveat.versions, doubt),
                            .workaround = std::string(caveat.workaround_in_words()),
                            .fault = {}});
    }
    if (const auto* unexplained = sim::find_where(outcome.failures, [](const Failure& each) {
            return each.caveat.empty() && each.why_not_guaranteed.empty();
        })) {
        run.bugs.push_back(
            {.caveat = {}, .summary = unexplained->summary, .workaround = {}, .fault = {}});
    }
    constexpr std::array kCheckedEndings{kHeld, kViolated, kUndecided, kIdleFault};
    if (!sim::contains(kCheckedEndings, outcome.ending)) {
        run.why_unchecked = outcome.why.empty() ? "the run did not end" : outcome.why;
        return run;
    }

    const checkers::RunImpact& impact = outcome.run_impact;
    add_record_impact(outcome, run);
    run.columns[Impact::kWriteOutage] = outage_column(impact.longest_write_outage, "write to");
    run.columns[Impact::kReadOutage] = outage_column(impact.longest_read_outage, "read");
    run.columns[Impact::kFailedSends] = failed_sends_column(impact);
    run.has_duplicates_in_log = impact.repeated > 0;
    add_recovery(outcome, run);
    for (const Failure& each : outcome.failures)
        run.violations.insert(each.property + " " + each.caveat);
    run.sent = impact.sent;
    run.unacknowledged = impact.sent - impact.acknowledged;
    for (const checkers::LatencySummary& each : impact.latency) {
        if (each.period == checkers::FaultPeriod::kBefore) run.latency = each.median;
    }
    const bool is_affected =
        std::ranges::any_of(kAllImpacts, [&](Impact kind) { return run.has(kind); });
    run.has_verdict =
        is_affected || (outcome.why.empty() && impact.acknowledged > 0 && !run.is_unchecked());
    return run;
}

std::string price_of(PricedRuns before, PricedRuns after) {
    const auto new_runs_with = [&](Impact kind) {
        const auto has_it = [&](const ImpactColumns* run) { return run->has(kind); };
        return std::ranges::any_of(before, has_it) ? 0 : std::ranges::count_if(after, has_it);
    };
    std::vector<std::string> impacts, others;
    for (const auto& [kind, verb] : kRecordImpacts) {
        if (const auto runs = new_runs_with(kind); runs > 0)
            impacts.push_back(fmt::format("Records are now {} in {} of the runs.", verb, runs));
    }
    if (const auto was = median_latency_of(before), is = median_latency_of(after);
        was && is && *is > *was) {
        others.push_back(fmt::format("The median send latency rises from {}.{} to {}.{} ms.",
                                     *was / 10, *was % 10, *is / 10, *is % 10));
    }
    if (const auto was = failed_percent_of(before), is = failed_percent_of(after); is > was)
        others.push_back(fmt::format("Failed sends rise from {}% to {}%.", was, is));
    for (const Impact outage : {Impact::kWriteOutage, Impact::kReadOutage}) {
        const std::int64_t was = longest_seconds_of(before, outage);
        const std::int64_t is = longest_seconds_of(after, outage);
        const bool is_new = new_runs_with(outage) > 0;
        if (is <= was && !is_new) continue;
        (is_new ? impacts : others)
            .push_back(fmt::format("The longest {} outage grows from {} to {} s{}.",
                                   outage == Impact::kReadOutage ? "read" : "write", was, is,
                                   is_new ? ", which is a new effect" : ""));
    }
    impacts.insert(impacts.end(), others.begin(), others.end());
    if (impacts.empty()) return "Latency, failed sends and outages were no worse in these runs.";
    return fmt::format("{}", fmt::join(impacts, " "));
}

}  // namespace assize::scenarios::audit
