#include "scenarios/tools/audit/search/run_harm.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <string_view>

#include "checkers/caveat_list.h"

namespace assize::scenarios::audit {

namespace {

/// Only a range excludes releases. Other texts name the release in which the bug was looked for,
/// and give no answer about another.
std::optional<bool> release_has_bug(KafkaVersion release, const checkers::CaveatInfo& bug) {
    KafkaVersion first;
    KafkaVersion last;
    const int numbers = std::sscanf(std::string(bug.versions).c_str(), "%d.%d to %d.%d",
                                    &first.major, &first.minor, &last.major, &last.minor);
    if (numbers == 4) return first <= release && release <= last;
    if (bug.versions.starts_with("all") || (numbers == 2 && first == release)) return true;
    return std::nullopt;
}

std::string explanation_of(const checkers::ImpactTotal& total, const Outcome& outcome) {
    const auto failure = std::ranges::find(outcome.failures, total.property, &Failure::property);
    if (failure == outcome.failures.end()) return total.sentence;
    return failure->unpromised.empty() ? failure->summary : failure->unpromised;
}

void add_record_harm(const Outcome& outcome, RunHarm& run) {
    const auto& impacts = outcome.run_impact.impacts;
    for (const auto& [harm, impact, verb] : kHarmsToRecords) {
        const auto total = std::ranges::find(impacts, impact, &checkers::ImpactTotal::impact);
        if (total == impacts.end()) continue;
        run.columns[harm].property = total->property;
        run.columns[harm].cause = fmt::format("{} of {} {} {} {}: {}", total->records, total->of,
                                              total->what, total->records == 1 ? "was" : "were",
                                              verb, explanation_of(*total, outcome));
    }
    for (const checkers::TopicImpact& topic : outcome.run_impact.topics) {
        const auto add = [&](Harm harm, std::int64_t records) {
            if (records > 0) run.columns[harm].topics.insert(topic.topic);
        };
        add(Harm::kLost, topic.lost);
        add(Harm::kDuplicated, topic.repeated_in_log + topic.processed_twice);
        add(Harm::kReordered, topic.reordered);
        add(Harm::kSkipped, topic.skipped);
    }
}

RunHarm::Column outage_column(const std::optional<checkers::ClientOutage>& outage,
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

void add_recovery(const Outcome& outcome, RunHarm& run) {
    const std::string recovers(to_string(checkers::Property::kClusterRecovers));
    const auto failure = std::ranges::find(outcome.failures, recovers, &Failure::property);
    if (failure != outcome.failures.end()) {
        run.columns[Harm::kNotRecovered] = {.cause = failure->summary, .property = recovers};
        // The loss may have been established from the disks, without a read of the other records.
        if (run.has(Harm::kLost)) run.why_unchecked = failure->summary;
    }
    for (const Failure& doubt : outcome.doubts) {
        if (doubt.property == recovers ||
            doubt.property == to_string(checkers::Property::kAckedSurvives)) {
            run.why_unchecked =
                doubt.summary.empty() ? doubt.property + " is undecided" : doubt.summary;
        }
    }
}

}  // namespace

RunHarm harm_of(const Outcome& outcome, KafkaVersion release) {
    using enum Outcome::Ending;
    RunHarm run;
    for (const std::string& id : outcome.caveats) {
        const checkers::CaveatInfo& caveat = *checkers::find_caveat(id);
        if (caveat.is_open()) return {};
        if (caveat.kind != checkers::CaveatKind::kKafkaBug) continue;
        const std::optional<bool> has_bug = release_has_bug(release, caveat);
        if (has_bug == false) return {};
        const std::string doubt = has_bug ? ""
                                          : "; it is not known whether " + release.text() +
                                                " has it, so its impact is counted";
        run.bugs.push_back({.caveat = id,
                            .summary = fmt::format("{} (affected releases: {}{})", caveat.summary,
                                                   caveat.versions, doubt),
                            .workaround = std::string(caveat.workaround),
                            .fault = {}});
    }
    const auto unexplained = std::ranges::find_if(outcome.failures, [](const Failure& each) {
        return each.caveat.empty() && each.unpromised.empty();
    });
    if (unexplained != outcome.failures.end()) {
        run.bugs.push_back(
            {.caveat = {}, .summary = unexplained->summary, .workaround = {}, .fault = {}});
    }
    constexpr std::array kCheckedEndings{kHeld, kViolated, kUndecided, kIdleFault};
    if (std::ranges::count(kCheckedEndings, outcome.ending) == 0) {
        run.why_unchecked = outcome.why.empty() ? "the simulation crashed" : outcome.why;
        return run;
    }

    const checkers::RunImpact& impact = outcome.run_impact;
    add_record_harm(outcome, run);
    add_recovery(outcome, run);
    run.columns[Harm::kWriteOutage] = outage_column(impact.longest_write_outage, "write to");
    run.columns[Harm::kReadOutage] = outage_column(impact.longest_read_outage, "read");
    for (const Failure& each : outcome.failures)
        run.violations.insert(each.property + " " + each.caveat);
    run.sent = impact.sent;
    run.unacknowledged = impact.sent - impact.acknowledged;
    for (const checkers::LatencySummary& each : impact.latency) {
        if (each.period == checkers::FaultPeriod::kBefore) run.latency = each.median;
    }
    const bool is_harmed = std::ranges::any_of(kAllHarms, [&](Harm harm) { return run.has(harm); });
    run.has_verdict =
        is_harmed || (outcome.why.empty() && impact.acknowledged > 0 && !run.is_unchecked());
    return run;
}

}  // namespace assize::scenarios::audit
