#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// An account of a verdict in words.
struct AccountWords {
    std::string_view of;  // "group", "pipeline" or "errors".
    std::string account;  // "billing: 812 records processed once, 14 duplicated, 0 skipped"
    std::vector<std::string> causes;  // "consumer-2 crashed ...: 8 records duplicated"
};

AccountWords in_words(const checkers::GroupAccount& account);
/// "enrich writes totals: 812 inputs took effect once, 3 duplicated, 0 lost"
AccountWords in_words(const checkers::PipelineAccount& account);
/// "3 of 17 sends that failed with REQUEST_TIMED_OUT took effect"
AccountWords in_words(const checkers::ErrorAccount& account);

/// Returns the accounts that a reader should see at once: those of groups and pipelines, and of
/// requests that were said to have failed, and took effect.
std::vector<AccountWords> accounts_of(const checkers::Verdict& verdict);

/// Returns accounts in at most so many lines of text, each with its causes below it. Accounts come
/// before causes that have no room; the last line then counts what is left out. The text of each
/// line begins in the column `indent`. Requires: lines_most >= 2.
std::vector<std::string> accounts_in_lines(const std::vector<AccountWords>& accounts,
                                           std::size_t indent, std::size_t columns,
                                           std::size_t lines_most);

}  // namespace assize::reports
