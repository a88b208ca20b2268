#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// A summary of a verdict in words.
struct SummaryText {
    std::string_view of;  // "delivery", "group", "pipeline" or "errors".
    std::string text;     // "billing: 812 records processed once, 14 duplicated, 0 skipped"
    std::vector<std::string> causes;  // "consumer-2 crashed ...: 8 records duplicated"
};

/// "orders to invoices: 2 953 records once, 0 duplicated, 47 lost"
SummaryText in_words(const checkers::DeliverySummary& summary);
SummaryText in_words(const checkers::GroupSummary& summary);
/// "enrich writes totals: 812 inputs took effect once, 3 duplicated, 0 lost"
SummaryText in_words(const checkers::PipelineSummary& summary);
/// "3 of 17 sends that failed with REQUEST_TIMED_OUT took effect"
SummaryText in_words(const checkers::ErrorSummary& summary);

/// Returns the summaries that a reader should see at once: those of groups and pipelines, and of
/// requests that were said to have failed, and took effect.
std::vector<SummaryText> summaries_of(const checkers::Verdict& verdict);

/// Returns summaries in at most so many lines of text, each with its causes below it. Summaries
/// come before causes that have no room; the last line then counts what is left out. The text of
/// each line begins in the column `indent`. Requires: lines_most >= 2.
std::vector<std::string> summaries_in_lines(const std::vector<SummaryText>& summaries,
                                            std::size_t indent, std::size_t columns,
                                            std::size_t lines_most);

}  // namespace assize::reports
