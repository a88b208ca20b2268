#include "reports/terminal/account_words.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/terminal/text_wrapper.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

namespace {

/// "14 records", "1 record"
std::string count_of(std::int64_t number, std::string_view things) {
    return fmt::format("{} {}{}", grouped(number), things, number == 1 ? "" : "s");
}

/// ", 3 not processed yet"; empty if there are none.
std::string and_some(std::int64_t number, std::string_view what) {
    return number == 0 ? "" : fmt::format(", {} {}", grouped(number), what);
}

/// Each with its number of records, or of what a pipeline calls so.
std::vector<std::string> causes_in_words(const std::vector<checkers::GroupCause>& causes,
                                         std::string_view things, std::string_view skipped) {
    std::vector<std::string> words;
    for (const checkers::GroupCause& cause : causes) {
        const bool is_repeat = cause.anomaly == checkers::GroupAnomaly::kRepeated;
        words.push_back(fmt::format("{}: {} {}", cause.cause, count_of(cause.records, things),
                                    is_repeat ? "duplicated" : skipped));
    }
    return words;
}

std::string_view requests_in_words(std::string_view request) {
    if (request == "send") return "sends";
    if (request == "commit_transaction") return "commits of transactions";
    if (request == "abort_transaction") return "aborts of transactions";
    return "commits of offsets";
}

}  // namespace

AccountWords in_words(const checkers::GroupAccount& account) {
    return {.of = "group",
            .account = fmt::format("{}: {} processed once, {} duplicated, {} skipped{}{}",
                                   account.group, count_of(account.processed_once, "record"),
                                   grouped(account.repeated), grouped(account.skipped),
                                   and_some(account.never_seen, "deleted before it read them"),
                                   and_some(account.behind, "not processed yet")),
            .causes = causes_in_words(account.causes, "record", "skipped")};
}

AccountWords in_words(const checkers::PipelineAccount& account) {
    std::string words = fmt::format(
        "{} writes {}: {} took effect once, {} duplicated, {} lost{}{}", account.group,
        account.output, count_of(account.processed_once, "input"), grouped(account.repeated),
        grouped(account.lost), and_some(account.behind, "not processed yet"),
        and_some(account.wrong_folds, "wrong results"));
    if (account.committed + account.aborted > 0) {
        words += fmt::format("; {} committed, {} aborted",
                             count_of(account.committed, "transaction"), grouped(account.aborted));
    }
    return {.of = "pipeline",
            .account = std::move(words),
            .causes = causes_in_words(account.causes, "input", "lost")};
}

AccountWords in_words(const checkers::ErrorAccount& account) {
    return {.of = "errors",
            .account =
                fmt::format("{} of {} {} that failed with {} took effect", grouped(account.applied),
                            grouped(account.applied + account.not_applied + account.undecided),
                            requests_in_words(account.request), account.error),
            .causes = {}};
}

std::vector<AccountWords> accounts_of(const checkers::Verdict& verdict) {
    std::vector<AccountWords> accounts;
    for (const checkers::GroupAccount& each : verdict.groups) accounts.push_back(in_words(each));
    for (const checkers::PipelineAccount& each : verdict.pipelines) {
        accounts.push_back(in_words(each));
    }
    for (const checkers::ErrorAccount& each : verdict.errors) {
        if (each.outcome == "fail" && each.applied > 0) accounts.push_back(in_words(each));
    }
    return accounts;
}

// --- Lines.

namespace {

// The number of causes that are shown of each account.
TextWrapper accounts_with_causes(const std::vector<AccountWords>& accounts, std::size_t indent,
                                 std::size_t columns, std::size_t causes_most) {
    TextWrapper paper(columns);
    std::size_t left_out = 0;
    const std::string margin(indent, ' ');
    for (const AccountWords& account : accounts) {
        paper.text(padded(account.of, indent), account.account);
        const std::size_t told = std::min(account.causes.size(), causes_most);
        for (std::size_t i = 0; i < told; ++i) paper.text(margin, account.causes[i]);
        left_out += account.causes.size() - told;
    }
    if (left_out > 0) {
        paper.line(fmt::format("{}and {}, in report.html", margin,
                               count_of(static_cast<std::int64_t>(left_out), "more cause")));
    }
    return paper;
}

}  // namespace

std::vector<std::string> accounts_in_lines(const std::vector<AccountWords>& accounts,
                                           std::size_t indent, std::size_t columns,
                                           std::size_t lines_most) {
    for (std::size_t causes = lines_most + 1; causes > 0; --causes) {
        const TextWrapper paper = accounts_with_causes(accounts, indent, columns, causes - 1);
        if (paper.lines().size() <= lines_most) return paper.lines();
    }
    TextWrapper paper = accounts_with_causes(accounts, indent, columns, 0);
    paper.lines().resize(lines_most - 1);
    paper.line(fmt::format("{}and more, in report.html", std::string(indent, ' ')));
    return paper.lines();
}

}  // namespace assize::reports
