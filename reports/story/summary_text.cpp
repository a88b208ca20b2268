#include "reports/story/summary_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <functional>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

/// Returns "3 records were duplicated".
std::string were(std::int64_t number, std::string_view thing, std::string_view what) {
    return fmt::format("{} {} {}", count_of(number, thing), number == 1 ? "was" : "were", what);
}

struct Outcome {
    std::int64_t number;
    std::string_view what;
};

/// Returns text to append to a sentence, such as ". 3 records were duplicated". The text lists the
/// outcomes with a nonzero count, and is empty if all counts are zero.
std::string other_outcomes(std::string_view thing, std::initializer_list<Outcome> outcomes) {
    std::vector<std::string> clauses;
    for (const Outcome& each : outcomes) {
        if (each.number > 0) clauses.push_back(were(each.number, thing, each.what));
    }
    return clauses.empty() ? "" : ". " + listed(clauses);
}

std::vector<std::string> causes_in_words(const std::vector<checkers::GroupCause>& causes,
                                         std::string_view thing, std::string_view skipped) {
    std::vector<std::string> words;
    for (const checkers::GroupCause& cause : causes) {
        // `cause.cause` describes only the first anomaly of its kind. `cause.records` counts the
        // records of all anomalies of this kind.
        const bool is_repeat = cause.anomaly == checkers::GroupAnomaly::kRepeated;
        words.push_back(
            fmt::format("{}. In all, {} in this way", cause.cause,
                        were(cause.records, thing, is_repeat ? "duplicated" : skipped)));
    }
    return words;
}

/// Returns true if the reader got nothing wrong, and has processed all records that were due.
bool is_exactly_once(const checkers::ReaderAccount& account) {
    using enum checkers::RecordClass;
    return account.repeated == 0 && account.aborted_reads == 0 &&
           account[kProcessed] + account[kBeforeStart] + account[kAborted] == account.acknowledged;
}

std::string retention_in_words(const checkers::Backlog& backlog) {
    if (backlog.retention.empty()) return "";
    if (backlog.is_overtaken) return ". " + backlog.retention + " would delete records first";
    std::string words = ". It would catch up before " + backlog.retention + " deletes any record";
    if (backlog.retention_after == sim::Duration::zero()) return words;
    return words + ", unless this load lasts for " + short_duration(backlog.retention_after);
}

/// Returns sentences about a group that lags behind but is still making progress. Returns an empty
/// string if the group needs no more time to catch up.
std::string backlog_in_words(const checkers::Backlog& backlog) {
    if (backlog.needs == sim::Duration::zero()) return "";
    const auto rate = [](double number) {
        return number < 10 ? fmt::format("{:.2g}", number) : grouped(std::llround(number));
    };
    const std::int64_t seconds = (backlog.needs.nanoseconds() + 999'999'999) / 1'000'000'000;
    return fmt::format(
        ". The group is slow, not stuck: it needs {} s more. It processes {} records a second, "
        "while {} are written{}",
        grouped(seconds), rate(backlog.processed_per_second), rate(backlog.written_per_second),
        retention_in_words(backlog));
}

std::string_view requests_in_words(std::string_view request) {
    if (request == "send") return "sends";
    if (request == "commit_transaction") return "transaction commits";
    if (request == "abort_transaction") return "transaction aborts";
    return "offset commits";
}

constexpr std::size_t kRealGroupsShown = 3;
constexpr std::size_t kWarningsShown = 2;

constexpr std::pair<const char*, const char*> kOutcomeWords[] = {
    {"committed", "committed"}, {"aborted", "aborted by the client"},
    {"timed_out", "timed out"}, {"aborted_by_successor", "aborted by a successor"},
    {"open", "still open"},     {"commit_refused", "rejected at the commit"},
};

/// Returns text such as "12 committed (300 records), 1 timed out (47 records)". The text is empty
/// if there were no transactions.
std::string outcomes_in_words(const std::vector<checkers::RealTransactions>& all) {
    std::vector<std::string> phrases;
    for (const auto& [outcome, words] : kOutcomeWords) {
        checkers::TransactionCount sum;
        for (const checkers::RealTransactions& each : all) {
            const auto found = each.outcomes.find(outcome);
            if (found == each.outcomes.end()) continue;
            sum.transactions += found->second.transactions;
            sum.records += found->second.records;
        }
        if (sum.transactions == 0) continue;
        phrases.push_back(fmt::format("{} {} ({})", grouped(sum.transactions), words,
                                      count_of(sum.records, "record")));
    }
    return fmt::format("{}", fmt::join(phrases, ", "));
}

std::string real_group_in_words(const checkers::RealGroup& group) {
    std::string words = "group " + group.group;
    if (group.max_members > 0) {
        words +=
            fmt::format(" had {} ({} at the end) and {}. It", count_of(group.max_members, "member"),
                        group.members, count_of(group.rebalances, "rebalance"));
    }
    if (group.committed.empty()) return words + " committed no offsets";
    const auto& [partition, offset] = *group.committed.begin();
    words += group.committed.size() == 1
                 ? fmt::format(" committed offset {} of {}", offset, partition)
                 : " committed offsets of " + count_of(std::ssize(group.committed), "partition");
    return words + ", and its lag is " + grouped(group.lag);
}

}  // namespace

SummaryText in_words(const checkers::DeliverySummary& summary) {
    const bool concerns_group = summary.to.empty();
    std::string words = fmt::format(
        "{}{} reached {} exactly once{}", count_of(summary.once, "record"),
        summary.from.empty() ? "" : " from " + summary.from,
        concerns_group ? "group " + summary.group : summary.to,
        other_outcomes("record", {{summary.repeated, "duplicated"},
                                  {summary.lost, concerns_group ? "skipped" : "lost"},
                                  {summary.behind, "not delivered yet"},
                                  {summary.unchecked, "not checked"},
                                  {summary.without_input, "written without an input"}}));
    if (summary.without_identity > 0)
        words += fmt::format(". Assize found no identity in {}",
                             count_of(summary.without_identity, "record"));
    if (summary.extra_copies > summary.repeated)
        words += fmt::format(". There are {} extra copies", grouped(summary.extra_copies));
    if (summary.lost_by_cluster > 0)
        words += fmt::format(". The cluster itself lost {}", grouped(summary.lost_by_cluster));
    return {.text = std::move(words), .causes = summary.causes};
}

SummaryText in_words(const checkers::ReaderAccount& account, const checkers::GroupSummary& group,
                     bool is_input_sound) {
    using enum checkers::RecordClass;
    // The counts of the group also include the records whose send has failed.
    const bool is_flawless = is_input_sound && !account.is_real && is_exactly_once(account) &&
                             group.repeated + group.skipped == 0;
    const char* noun =
        group.processed_once > account[kProcessed] ? "acknowledged record" : "record";
    const std::string processed = is_flawless && account[kProcessed] > 0
                                      ? count_of(account[kProcessed], noun) + " exactly once"
                                      : grouped(account[kProcessed]) + " of " +
                                            count_of(account.acknowledged, "acknowledged record");
    const std::string others = other_outcomes(
        "record", {{account.repeated, "duplicated"},
                   {account.aborted_reads, "read from aborted transactions"},
                   {account[kSkipped], "skipped"},
                   {account[kLost], "lost"},
                   {account[kDeleted], "deleted before it got there"},
                   {account[kPending], account.is_real ? "not fetched" : "not processed yet"},
                   {account[kUnchecked], "not checked"},
                   {account[kAborted], "aborted"},
                   {account[kBeforeStart], "written before it started"}});
    return {.text = fmt::format("{} {} {}{}{}", name_of_reader(account),
                                account.is_real ? "fetched" : "processed", processed, others,
                                backlog_in_words(group.backlog)),
            .causes = causes_in_words(group.causes, "record", "skipped")};
}

SummaryText in_words(const checkers::PipelineSummary& summary) {
    std::string words =
        fmt::format("the pipeline {} processed {} once, with its results in topic {}{}",
                    summary.group, count_of(summary.processed_once, "input"), summary.output,
                    other_outcomes("input", {{summary.repeated, "duplicated"},
                                             {summary.lost, "lost"},
                                             {summary.behind, "not processed yet"}}));
    words += other_outcomes("result", {{summary.wrong_folds, "wrong"}});
    if (summary.wrong_folds > 0)
        words += ", because each result depends on all earlier inputs with its key";
    words += other_outcomes("transaction",
                            {{summary.committed, "committed"}, {summary.aborted, "aborted"}});
    return {.text = words + backlog_in_words(summary.backlog),
            .causes = causes_in_words(summary.causes, "input", "lost")};
}

std::vector<SummaryText> summaries_of(const checkers::Verdict& verdict) {
    std::vector<SummaryText> summaries;
    for (const auto& each : verdict.deliveries) summaries.push_back(in_words(each));
    for (const checkers::ResultSummary& each : verdict.results) {
        if (!each.table.empty()) {
            summaries.push_back({fmt::format("the rows in {} {} {} ({})", each.of,
                                             each.differing == 0 ? "agree with" : "differ from",
                                             each.table, count_of(each.records, "row")),
                                 each.examples});
            continue;
        }
        summaries.push_back({fmt::format("the result of {} {} the run without faults ({})", each.of,
                                         each.differing == 0 ? "is the same as in" : "differs from",
                                         count_of(each.records, "record")),
                             each.examples});
    }
    for (const auto& each : verdict.pipelines) summaries.push_back(in_words(each));
    for (const checkers::ErrorSummary& each : verdict.errors) {
        if (each.outcome != "fail" || each.applied == 0) continue;
        summaries.push_back(
            {fmt::format("{} of {} {} that failed with {} took effect", grouped(each.applied),
                         grouped(each.applied + each.not_applied + each.undecided),
                         requests_in_words(each.request), each.error)});
    }
    const auto* atomicity = verdict.find(checkers::Property::kAtomicity);
    // A record that the application has sent again is in the log twice, as two different sends.
    const auto* once = verdict.find(checkers::Property::kAtMostOnce);
    const bool is_input_sound =
        (!atomicity || !atomicity->has_violation()) &&
        (!once || sim::value_or(once->exposure, std::string("written_twice_for_that"), 0) == 0);
    std::vector<checkers::ReaderAccount> readers = sum_over_topics(verdict.readers);
    sim::stable_sort(readers, {}, is_exactly_once);  // The terminal shows only the first ones.
    for (const checkers::ReaderAccount& each : readers) {
        using enum checkers::ReaderKind;
        const auto* group = each.kind == kGroup ? sim::find_by(verdict.groups, each.reader,
                                                               &checkers::GroupSummary::group)
                                                : nullptr;
        const bool has_all = each[checkers::RecordClass::kProcessed] == each.acknowledged;
        if (each.kind == kPipeline && has_all && each.aborted_reads == 0)
            continue;  // Its own summary is complete.
        summaries.push_back(
            in_words(each, group ? *group : checkers::GroupSummary(), is_input_sound));
    }
    return summaries;
}

std::vector<SummaryText> in_words(const checkers::ClientsSummary& clients) {
    std::vector<SummaryText> lines;
    if (std::string outcomes = outcomes_in_words(clients.transactions); !outcomes.empty()) {
        lines.push_back({"the transactions ended as follows: " + outcomes});
    }
    const auto add_some = [&](std::string_view of, const auto& all, std::size_t most, auto words) {
        for (std::size_t i = 0; i < all.size() && i < most; ++i) {
            lines.push_back({std::invoke(words, all[i])});
        }
        if (all.size() <= most) return;
        lines.push_back(
            {"report.html lists " + count_of(static_cast<std::int64_t>(all.size() - most), of)});
    };
    add_some("more warning", clients.warnings, kWarningsShown, &checkers::ClientWarning::text);
    std::vector<checkers::RealGroup> groups = clients.groups;
    sim::stable_sort(groups, std::greater(), &checkers::RealGroup::lag);
    add_some("more group", groups, kRealGroupsShown, real_group_in_words);
    return lines;
}

}  // namespace assize::reports
