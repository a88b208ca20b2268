#include "reports/story/run_impact_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "checkers/core/property_table.h"
#include "reports/story/summary_text.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

using checkers::FaultPeriod;
using checkers::LatencySummary;
using checkers::RunImpact;

/// Collects the paragraphs about clients. No sentence appears twice.
class ClientParagraphs {
public:
    ClientParagraphs(const checkers::Verdict& verdict, std::string_view reported)
        : verdict_(verdict), impact_(verdict.run_impact), reported_(reported) {}

    std::vector<std::string> all() {
        add_rejections();
        add_outage(impact_.longest_write_outage);
        add_outage(impact_.longest_read_outage);
        if (const auto& commits = impact_.longest_commit_outage;
            commits && commits->length() > checkers::kOrdinaryFailover)
            add_outage(commits);
        add_other_outages();
        add_failed_sends();
        add_deletions();
        add_errors();
        add_summaries();
        add_latency();
        add_load();
        return std::move(paragraphs_);
    }

    std::vector<std::string> errors() {
        add_rejections();
        add_errors();
        return std::move(paragraphs_);
    }

private:
    static constexpr std::size_t kMaxOfOneKind = 3;
    /// If a run has fewer acknowledged records than this, its rates are not meaningful.
    static constexpr std::int64_t kRecordsOfLoad = 10'000;

    bool is_reported(std::string_view clause) const {
        return !clause.empty() && is_said_in(reported_, clause);
    }

    /// Starts a paragraph.
    void add(std::string_view clause) {
        paragraphs_.emplace_back();
        append(clause);
        if (paragraphs_.back().empty()) paragraphs_.pop_back();
    }

    void append(std::string_view clause) {
        if (clause.empty() || is_reported(clause)) return;
        paragraphs_.back() += (paragraphs_.back().empty() ? "" : " ") + as_sentence(clause);
        reported_ += as_sentence(clause);
    }

    void add_rest(std::size_t count, std::size_t most, std::string_view thing) {
        if (count <= most) return;
        add(fmt::format("report.html lists {}",
                        count_of(static_cast<std::int64_t>(count - most), thing)));
    }

    void add_rejections() {
        std::vector<checkers::AccessRejection> all = impact_.rejections;
        sim::stable_sort(all, std::greater(), &checkers::AccessRejection::times);
        for (std::size_t i = 0; i < std::min(all.size(), kMaxOfOneKind); ++i) {
            if (is_reported(all[i].reason)) continue;
            add(fmt::format("{} ({})", all[i].reason, count_of(all[i].times, "time")));
        }
        add_rest(all.size(), kMaxOfOneKind, "more rejection");
    }

    void add_outage(const std::optional<checkers::ClientOutage>& outage) {
        if (!outage) return;
        paragraphs_.push_back(as_sentence(in_words(*outage)));
        append(facts_in_words(outage->cause));
    }

    /// Adds the longest cluster outage of each kind, unless a client's wait has it already. Adds
    /// nothing if the run had a more serious impact, such as lost or duplicated records, because
    /// the outages would distract from that impact. The outages then appear only with -v.
    void add_other_outages() {
        if (!impact_.impacts.empty() && impact_.impacts.front().impact < checkers::Impact::kStuck)
            return;
        std::set<checkers::OutageKind> kinds;
        for (const auto* wait : {&impact_.longest_write_outage, &impact_.longest_read_outage}) {
            if (*wait && (*wait)->kind) kinds.insert(*(*wait)->kind);
        }
        const checkers::ClientOutage* longest = longest_outage(impact_);
        for (const checkers::Outage& each : impact_.cluster_outages) {
            const bool is_minor = longest && each.length() * 3 < longest->length();
            if (kinds.insert(each.kind).second && kinds.size() <= kMaxOfOneKind && !is_minor)
                add(in_words(each));
        }
    }

    /// Returns a ", because ..." clause if all sends that failed with `error` have the same cause,
    /// and that cause has not been mentioned yet.
    std::string only_cause(const std::string& error) const {
        if (error == "CLIENT_CRASHED") return ", because the producer stopped before the response";
        std::set<std::string> causes;
        for (const checkers::ClientError& each : impact_.client_errors) {
            if (each.call == "send" && each.error == error) causes.insert(each.cause);
        }
        const bool is_new =
            causes.size() == 1 && !causes.begin()->empty() && !is_reported(*causes.begin());
        return is_new ? ", because " + *causes.begin() : "";
    }

    void add_failed_sends() {
        // A real producer can also fail a send in its own buffer, which Assize never sees.
        const std::string seen = verdict_.clients ? " that left a producer" : "";
        if (impact_.failed.empty() && impact_.unanswered == 0 && impact_.sent > 0)
            add("no send" + seen + " failed");
        for (const checkers::FailedSends& each : impact_.failed) {
            add(fmt::format("{} of {} failed with {}{}", grouped(each.records),
                            count_of(impact_.sent, "send") + seen, each.error,
                            only_cause(each.error)));
            if (each.in_log == 0) continue;
            append(fmt::format("the log nevertheless contains {} of these records",
                               grouped(each.in_log)));
        }
        if (impact_.unanswered > 0)
            add(count_of(impact_.unanswered, "send") + " had no response when the run ended");
    }

    void add_deletions() {
        const auto* survives = verdict_.find(checkers::Property::kAckedSurvives);
        if (const auto* early =
                survives ? sim::lookup(survives->exposure, "deleted_too_early") : nullptr) {
            add(fmt::format("Kafka deleted {} before that was due",
                            count_of(*early, "acknowledged record")));
            append(survives->summary);
        }
        if (impact_.deleted > 0) {
            add(fmt::format("retention, compaction or an operator deleted {} when that was due",
                            count_of(impact_.deleted, "acknowledged record")));
        }
        for (const checkers::DeletedUnread& each : impact_.deleted_unread) {
            add(fmt::format("{} removed {} that no consumer had read", each.limit,
                            count_of(each.records, "record")));
        }
    }

    /// Adds one sentence for each combination of call, error and cause. The sentence covers all
    /// clients.
    void add_errors() {
        const auto kind = [](const checkers::ClientError& each) {
            return std::array<std::string_view, 3>{each.call, each.error, each.cause};
        };
        std::vector<std::string> clauses;
        std::vector<checkers::ClientError> errors = impact_.client_errors;
        sim::stable_sort(errors, {}, [](const checkers::ClientError& each) {
            return each.is_rejection ? INT64_MIN : -each.times;
        });
        for (const checkers::ClientError& first : errors) {
            // Other sentences already report failed sends, and failed authentication or
            // authorization. Skip such an error, unless it has a cause that has not been mentioned
            // yet.
            const bool is_covered = first.call == "send" || first.error.ends_with("TION_FAILED");
            if (first.cause.empty() ? is_covered : is_reported(first.cause)) continue;
            std::set<std::string> clients;
            std::int64_t times = 0;
            for (const checkers::ClientError& each : impact_.client_errors) {
                if (kind(each) != kind(first)) continue;
                clients.insert(each.client);
                times += each.times;
            }
            const std::string call = first.call + (first.call.ends_with('s') ? " call" : "");
            const std::string clause =
                fmt::format("{} of {} failed with {}{}{}", count_of(times, call),
                            clients.size() > 2 ? count_of(std::ssize(clients), "client")
                                               : listed({clients.begin(), clients.end()}),
                            first.error, first.cause.empty() ? "" : ", because ", first.cause);
            if (!sim::contains(clauses, clause)) clauses.push_back(clause);
        }
        for (std::size_t i = 0; i < std::min(clauses.size(), kMaxOfOneKind); ++i) add(clauses[i]);
        add_rest(clauses.size(), kMaxOfOneKind, "more error");
    }

    void add_summaries() {
        constexpr std::size_t kMaxSummaries = 8;
        std::vector<SummaryText> all = summaries_of(verdict_);
        if (verdict_.clients)
            std::ranges::move(in_words(*verdict_.clients),
                              inserter(all, all.begin() + std::ssize(verdict_.deliveries) +
                                                std::ssize(verdict_.results)));
        for (std::size_t i = 0; i < std::min(all.size(), kMaxSummaries); ++i) {
            add(all[i].text);
            const std::vector<std::string>& causes = all[i].causes;
            for (std::size_t j = 0; j < std::min(causes.size(), kMaxOfOneKind); ++j) add(causes[j]);
            add_rest(causes.size(), kMaxOfOneKind, "more cause");
        }
        add_rest(all.size(), kMaxSummaries, "more result");
    }

    void add_latency() {
        const auto& all = impact_.latency;
        const auto before = std::ranges::find(all, FaultPeriod::kBefore, &LatencySummary::period);
        const auto during = std::ranges::find(all, FaultPeriod::kDuring, &LatencySummary::period);
        if (before == all.end() || during == all.end() || during->p99 < before->p99 * 4) return;
        add(fmt::format("the p99 latency of a send rose from {} to {} during the faults",
                        short_duration(before->p99), short_duration(during->p99)));
    }

    void add_load() {
        const bool has_load = impact_.acknowledged >= kRecordsOfLoad;
        bool has_rebalanced = false;
        for (const auto& [group, count] : impact_.rebalances) {
            // A group's first assignment counts as a rebalance, so we mention only counts above 1.
            // If the run has worse problems to report, such as lost records, we mention only counts
            // of 5 or more.
            if (count < (impact_.impacts.empty() ? 2 : 5)) continue;
            // The sentence about a real group has this number too.
            const auto* real = verdict_.clients ? sim::find_by(verdict_.clients->groups, group,
                                                               &checkers::RealGroup::group)
                                                : nullptr;
            if (!real || real->max_members == 0)
                add(fmt::format("group {} had {} rebalances", group, count));
            has_rebalanced = true;
        }
        if ((has_load || has_rebalanced) && !impact_.end_to_end.empty()) {
            const LatencySummary worst =
                std::ranges::max(impact_.end_to_end, {}, &LatencySummary::p99);
            add(fmt::format("the time from a send to its {} had a median of {} and a p99 of {}{}",
                            verdict_.clients ? "first fetch" : "processing",
                            short_duration(worst.median), short_duration(worst.p99),
                            impact_.end_to_end.size() > 1
                                ? fmt::format(", for the records that were sent {} the faults",
                                              to_string(worst.period))
                                : ""));
        }
        if (has_load) {
            const checkers::Throughput& rates = impact_.throughput;
            add(fmt::format("each second, {} records were acknowledged and {} were processed",
                            grouped(std::llround(rates.acknowledged_per_second)),
                            grouped(std::llround(rates.processed_per_second))));
            if (rates.lag > 0)
                append("when the producers stopped, the lag was " + count_of(rates.lag, "record"));
        }
        if (impact_.throttled.empty()) return;
        add(in_words(impact_.throttled.front()));
        add_rest(impact_.throttled.size(), 1, "more throttled client");
    }

    const checkers::Verdict& verdict_;
    const RunImpact& impact_;
    std::string reported_;
    std::vector<std::string> paragraphs_;
};

}  // namespace

std::vector<std::string> seen_by_clients(const checkers::Verdict& verdict,
                                         std::string_view reported) {
    return ClientParagraphs(verdict, reported).all();
}

std::vector<std::string> main_errors(const checkers::Verdict& verdict) {
    std::vector<std::string> all = ClientParagraphs(verdict, "").errors();
    all.resize(std::min<std::size_t>(all.size(), 1));
    return all;
}

std::vector<const checkers::Outage*> waits_during(const RunImpact& run_impact,
                                                  const checkers::ClientOutage& outage) {
    using checkers::OutageKind;
    constexpr std::size_t kMaxWaits = 3;
    std::vector<const checkers::Outage*> waits;
    for (const checkers::Outage& each : run_impact.cluster_outages) {
        const bool overlaps =
            each.longest.from < outage.span.to && outage.span.from < each.longest.to;
        const bool concerns_partition =
            each.kind >= OutageKind::kNoLeader && each.kind <= OutageKind::kStalledIsr;
        // While a partition has no owner, its own state makes no difference.
        if (concerns_partition && each.longest.to + checkers::kOrdinaryFailover < outage.span.to &&
            (outage.kind == OutageKind::kDeadMember || outage.kind == OutageKind::kRebalance))
            continue;
        const bool is_relevant =
            concerns_partition ? each.subject == outage.partition
                               : each.kind == outage.kind || each.kind == OutageKind::kNoController;
        if (overlaps && is_relevant && waits.size() < kMaxWaits) waits.push_back(&each);
    }
    sim::stable_sort(waits, {}, [](const checkers::Outage* each) { return each->longest.from; });
    return waits;
}

std::string in_words(const checkers::ThrottledClient& client) {
    return fmt::format("the quota {} throttled client {} for {}", client.quota,
                       client.client_id.empty() ? client.user : client.client_id,
                       short_duration(client.total));
}

std::string in_words(const checkers::Outage& outage) {
    return as_sentence(fmt::format("{} for {}", outage.what, short_duration(outage.length()))) +
           (outage.cause.empty() ? "" : " " + facts_in_words(outage.cause));
}

std::string in_words(const checkers::ClientOutage& outage) {
    constexpr const char* kVerbs[] = {"could not write to", "received nothing from",
                                      "could not commit its offset of"};
    return fmt::format("{} {} {} for {}", outage.client,
                       kVerbs[static_cast<std::size_t>(outage.activity)], outage.partition,
                       short_duration(outage.length()));
}

std::string facts_in_words(const std::string& facts) {
    return facts.empty() ? "" : as_sentence("in that period, " + facts);
}

}  // namespace assize::reports
