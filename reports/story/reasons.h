#pragma once

#include <string>
#include <vector>

#include "reports/story/headline.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// Returns the sentences below a headline: whether Kafka allows the result, its known cause, and
/// the other effects that a reader must not miss.
std::vector<std::string> reasons_for(const RunSummary& run, const Headline& headline);

/// Returns the sentence that gives the exit code and its reason. It is empty for a green result
/// with exit code 0, and if the run does not decide an exit code.
std::string exit_code_sentence(const RunSummary& run, const Headline& headline);

/// Returns one paragraph for each change that would have prevented the result, with its cost.
/// Returns nothing for a run in which nothing went wrong.
std::vector<std::string> advice_for(const checkers::Verdict& verdict, const Headline& headline);

}  // namespace assize::reports
