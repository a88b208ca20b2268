#include "reports/story/headline.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

using checkers::Impact;
using checkers::ImpactTotal;
using checkers::Lead;
using checkers::Status;
using checkers::Verdict;

struct ImpactWords {
    Impact impact;
    /// If `property` is not empty, this table entry applies only to violations of that guarantee.
    /// Such an entry gives the violations a more specific label, such as "ABORTED READ".
    std::string_view property;
    std::string_view label;
    std::string_view participle;
};

constexpr ImpactWords kImpactWords[] = {
    {Impact::kLost, "", "DATA LOST", "lost"},
    {Impact::kTorn, "isolation.read-committed", "ABORTED READ", "read"},
    {Impact::kTorn, "", "TORN TRANSACTION", "torn"},
    {Impact::kSkipped, "", "SKIPPED", "skipped"},
    {Impact::kRepeated, "", "DUPLICATED", "duplicated"},
    {Impact::kWrong, "", "WRONG RESULTS", "wrong"},
    {Impact::kReordered, "order.offset-stable", "OFFSET CONFLICT", "seen at a reused offset"},
    {Impact::kReordered, "", "REORDERED", "reordered"},
    {Impact::kStuck, "", "STUCK", "stuck"},
    {Impact::kRefused, "", "REJECTED", "rejected"},
    {Impact::kUnstable, "", "UNSTABLE", "without a fault"},
    {Impact::kStale, "", "STALE ACCESS", "based on revoked rights"},
};

const ImpactWords& words_of_impact(const ImpactTotal& impact) {
    std::string_view property = impact.property;
    if (impact.what == checkers::kAbortedButRead) property = "isolation.read-committed";
    return *std::ranges::find_if(kImpactWords, [&](const ImpactWords& each) {
        return each.impact == impact.impact && (each.property.empty() || each.property == property);
    });
}

std::string amount_of(const ImpactTotal& impact) {
    return fmt::format("{} of {} {}", grouped(impact.records), grouped(impact.of), impact.what);
}

std::int64_t failed_sends(const checkers::RunImpact& run_impact) {
    std::int64_t failed = 0;
    for (const checkers::FailedSends& each : run_impact.failed) failed += each.records;
    return failed;
}

/// Returns the reader that was furthest behind. A reader counts if it never caught up, or if its
/// longest delay exceeds the longest read outage by more than an ordinary failover.
std::optional<checkers::ReaderAccount> lagging_reader(const Verdict& verdict) {
    const auto& outage = verdict.run_impact.longest_read_outage;
    std::pair<std::int64_t, sim::Duration> most{0, kOrdinaryFailover};
    if (outage) most.second += outage->length();
    std::optional<checkers::ReaderAccount> found;
    for (const checkers::ReaderAccount& each : sum_over_topics(verdict.readers)) {
        const std::pair behind{each[checkers::RecordClass::kPending], each.longest_delay};
        if (behind <= most) continue;
        most = behind;
        found = each;
    }
    return found;
}

std::string lag_in_words(const checkers::ReaderAccount& account) {
    const std::string all = count_of(account.acknowledged, "record");
    if (const std::int64_t pending = account[checkers::RecordClass::kPending]) {
        return fmt::format("{} was still {} of {} behind at the end", name_of_reader(account),
                           grouped(pending), all);
    }
    return fmt::format("{} fell {} of {} ({}) behind", name_of_reader(account),
                       grouped(account.lag), all, short_duration(account.longest_delay));
}

/// Returns one clause about the failed sends, one clause for each outage that is longer than an
/// ordinary failover, and one clause about a reader's lag.
std::vector<std::string> disruptions_of(const Verdict& verdict) {
    const checkers::RunImpact& run_impact = verdict.run_impact;
    std::vector<std::string> clauses;
    if (const std::int64_t failed = failed_sends(run_impact)) {
        clauses.push_back(
            fmt::format("{} of {} failed", grouped(failed), count_of(run_impact.sent, "send")));
    }
    const auto add = [&](const auto& outage, std::string_view what) {
        if (outage && outage->length() > kOrdinaryFailover)
            clauses.push_back(fmt::format("{} for {}", what, short_duration(outage->length())));
    };
    add(run_impact.longest_write_outage, "writes stopped");
    add(run_impact.longest_read_outage, "reads stopped");
    if (const auto reader = lagging_reader(verdict)) clauses.push_back(lag_in_words(*reader));
    return clauses;
}

std::string unmet_expectation(const Lead& lead, const Verdict& verdict) {
    if (!lead.expectation->caveat.empty()) {
        return fmt::format("the scenario expects a violation caused by {}, but {} none",
                           lead.expectation->caveat,
                           verdict.not_checked.empty() ? "the run has" : "clients saw");
    }
    const auto status = [](Status each) {
        return each == Status::kVacuous ? "not exercised" : to_string(each);
    };
    return fmt::format("the scenario expects {} to be {}, but it was {}",
                       lead.expectation->property, status(lead.expectation->expected),
                       lead.property ? status(lead.property->status) : "not checked");
}

/// Describes what is stuck. A restart loop replaces the list of its symptoms in the cluster.
std::string stall_in_words(const checkers::PropertyVerdict& about, const Verdict& verdict) {
    const bool is_cluster = &about == verdict.find(checkers::Property::kClusterRecovers);
    const std::vector<std::string>& loops =
        is_cluster ? verdict.run_impact.restarting_nodes : verdict.run_impact.restarting_consumers;
    if (loops.empty()) return about.summary;
    return fmt::format("{} {} in a restart loop, and {}", listed(loops),
                       loops.size() == 1 ? "is" : "are",
                       is_cluster ? "the cluster did not recover" : about.summary);
}

void name_impact(Headline& headline, const Verdict& verdict) {
    const ImpactTotal& impact = *headline.impact;
    headline.label = words_of_impact(impact).label;
    headline.sentence = amount_of(impact);
    if (impact.impact == Impact::kStuck && headline.about && !headline.about->summary.empty())
        headline.sentence = stall_in_words(*headline.about, verdict);
    std::vector<std::string> topics;
    for (const checkers::TopicImpact& each : verdict.run_impact.topics) {
        if (impact.impact == Impact::kLost && each.lost > 0) topics.push_back(each.topic);
    }
    if (topics.size() == 1) headline.sentence += " in topic " + topics.front();
}

void name_outcome(Headline& headline, const Lead& lead, const Verdict& verdict) {
    const auto name = [&](std::string label, std::string sentence) {
        headline.label = std::move(label);
        headline.sentence = std::move(sentence);
    };
    const std::string summary = lead.property ? lead.property->summary : "";
    const bool is_open = lead.kind == Lead::Kind::kUndecided;
    if (lead.kind == Lead::Kind::kNotAsExpected && !lead.impact)
        return name("NOT AS EXPECTED", unmet_expectation(lead, verdict));
    if (lead.limit) return name("LIMIT EXCEEDED", in_words(*lead.limit));
    if (is_open) return name("UNDECIDED", summary.empty() ? why_undecided(verdict) : summary);
    if (lead.impact) return name_impact(headline, verdict);
    if (lead.property)
        return name(lead.property->status == Status::kUndecided ? "UNDECIDED" : "VIOLATED",
                    summary);
    if (const auto clauses = disruptions_of(verdict); !clauses.empty()) {
        headline.is_about_service = true;
        return name("NO DATA LOST, BUT", listed(clauses));
    }
    const std::int64_t records = verdict.run_impact.acknowledged;
    name("PASSED", records < 2 ? "no acknowledged record was lost, duplicated or reordered"
                               : fmt::format("none of the {} acknowledged records was lost, "
                                             "duplicated or reordered",
                                             grouped(records)));
}

/// Returns true if the headline should report a long outage instead of the finding `lead`. This is
/// possible only if `lead` is about duplicates or reordering that Kafka allows, and the scenario
/// does not expect this finding.
bool is_outranked_by_outage(const Lead& lead, const Verdict& verdict) {
    const checkers::ClientOutage* outage = longest_outage(verdict.run_impact);
    if (lead.kind != Lead::Kind::kRecords || lead.expectation || !outage) return false;
    const Impact impact = lead.impact->impact;
    return (impact == Impact::kRepeated || impact == Impact::kReordered) &&
           outage->length() >= kStandstill && !(lead.property && lead.property->caveat);
}

Tone tone_of(const Headline& headline, const Verdict& verdict) {
    const auto& impacts = verdict.run_impact.impacts;
    const bool is_data_affected = !impacts.empty() && impacts.front().impact <= Impact::kReordered;
    const bool is_violated = headline.about && headline.about->status == Status::kViolated;
    if (is_data_affected || is_violated || verdict.result == checkers::Result::kViolated)
        return Tone::kBad;
    return headline.label == "PASSED" && verdict.caveats().empty() ? Tone::kGood : Tone::kUnsure;
}

}  // namespace

Headline headline_of(const Verdict& verdict) {
    const Lead lead = checkers::lead_of(verdict);
    Headline headline{.label = "",
                      .sentence = "",
                      .about = lead.property,
                      .impact = lead.impact,
                      .limit = lead.limit,
                      .is_about_service = lead.limit != nullptr};
    name_outcome(headline, lead, verdict);
    if (is_outranked_by_outage(lead, verdict)) {
        headline.label = "OUTAGE";
        headline.sentence =
            fmt::format("{}, and {}", listed(disruptions_of(verdict)), in_words(*lead.impact));
        headline.is_about_service = true;
    }
    headline.tone = tone_of(headline, verdict);
    return headline;
}

bool shows_same_effect(const Verdict& verdict, const Verdict& other) {
    const Headline headline = headline_of(verdict);
    if (headline.limit) {
        return std::ranges::any_of(other.limits, [&](const checkers::LimitVerdict& each) {
            return each.is_exceeded() && each.limit.measure == headline.limit->limit.measure;
        });
    }
    if (headline.is_about_service) {
        const checkers::ClientOutage* outage = longest_outage(verdict.run_impact);
        const checkers::ClientOutage* again = longest_outage(other.run_impact);
        if (!outage || outage->length() <= kOrdinaryFailover)
            return failed_sends(verdict.run_impact) > 0 ? failed_sends(other.run_impact) > 0
                                                        : lagging_reader(other).has_value();
        return again && again->length() * 4 >= outage->length() * 3;
    }
    if (headline.about) {
        const checkers::PropertyVerdict* again = other.find(headline.about->name);
        return again && (headline.about->has_violation() ? again->has_violation()
                                                         : again->status == headline.about->status);
    }
    if (!headline.impact) return other.result == verdict.result;
    return std::ranges::count(other.run_impact.impacts, headline.impact->impact,
                              &ImpactTotal::impact) > 0;
}

const checkers::ClientOutage* longest_outage(const checkers::RunImpact& run_impact) {
    const auto& write = run_impact.longest_write_outage;
    const auto& read = run_impact.longest_read_outage;
    if (write && (!read || write->length() >= read->length())) return &*write;
    return read ? &*read : nullptr;
}

std::vector<const checkers::Obstacle*> main_obstacles(const Verdict& verdict,
                                                      const Headline& headline) {
    const checkers::ClientOutage* outage = longest_outage(verdict.run_impact);
    const std::string told =
        (outage ? outage->cause : "") + (headline.about ? headline.about->reason : "");
    const auto rank = [&](const checkers::Obstacle* each) {
        return std::pair(told.find(each->cause) != told.npos, each->span.length());
    };
    std::vector<const checkers::Obstacle*> found;
    for (const checkers::Obstacle& each : verdict.run_impact.obstacles) {
        if (headline.is_about_service && outage && !lagging_reader(verdict) &&
            (each.span.to < outage->span.from || outage->span.to < each.span.from))
            continue;
        const auto same = std::ranges::find(found, each.kind, &checkers::Obstacle::kind);
        if (same == found.end()) {
            found.push_back(&each);
        } else if (rank(&each) > rank(*same)) {
            *same = &each;
        }
    }
    std::ranges::sort(found, {}, &checkers::Obstacle::kind);
    return found;
}

std::string in_words(const ImpactTotal& impact) {
    // For the "app." guarantees, amount_of() already returns a clause with a verb, so we add no
    // verb.
    if (impact.property.starts_with("app.") && impact.impact != Impact::kStuck)
        return amount_of(impact);
    return fmt::format("{} {} {}", amount_of(impact), impact.records == 1 ? "was" : "were",
                       words_of_impact(impact).participle);
}

std::string in_words(const checkers::Responsibility& responsible) {
    using enum checkers::Party;
    const std::string library = responsible.library.empty() ? "" : " " + responsible.library;
    return fmt::format(
        "{}, because {}.{}",
        responsible.party == kCluster       ? "The cluster is responsible"
        : responsible.party == kApplication ? "The application is responsible"
        : responsible.party == kLibrary     ? "The client library" + library + " is responsible"
                                            : "Assize cannot tell who is responsible",
        responsible.evidence,
        responsible.party == kUnknown && !library.empty() ? " The client library is" + library + "."
                                                          : "");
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

}  // namespace assize::reports
