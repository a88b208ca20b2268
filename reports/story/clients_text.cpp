#include "reports/story/clients_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <functional>
#include <utility>

#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

constexpr std::size_t kRealGroupsShown = 3;
constexpr std::size_t kWarningsShown = 2;

constexpr std::pair<const char*, const char*> kOutcomeWords[] = {
    {"committed", "committed"}, {"aborted", "aborted by the client"},
    {"timed_out", "timed out"}, {"aborted_by_successor", "aborted by a successor"},
    {"open", "still open"},     {"commit_refused", "rejected at the commit"},
};

/// "12 committed (300 records), 1 timed out (47 records)"; empty without a transaction.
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
    if (group.members_most > 0) {
        words += fmt::format(" had {} ({} at the end) and {}. It",
                             count_of(group.members_most, "member"), group.members,
                             count_of(group.rebalances, "rebalance"));
    }
    if (group.committed.empty()) return words + " committed no offsets";
    const auto& [partition, offset] = *group.committed.begin();
    words += group.committed.size() == 1
                 ? fmt::format(" committed offset {} of {}", offset, partition)
                 : " committed offsets of " + count_of(std::ssize(group.committed), "partition");
    return words + ", and its lag is " + grouped(group.lag);
}

}  // namespace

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
