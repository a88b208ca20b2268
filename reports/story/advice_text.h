#pragma once

#include <string>
#include <vector>

#include "reports/document/document.h"
#include "reports/story/headline.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// One fix, or a remark about the fixes.
struct AdviceText {
    std::string change;          // The changes and their costs.
    std::string result = {};     // What the test of the fix has shown. Empty for a remark.
    std::string arguments = {};  // The options of `assize run` that make the changes, if any.
};

inline constexpr char kNotTested[] = "This advice was not tested.";

/// Returns the tested fixes, then the other advice, and then a remark on what did not help.
std::vector<AdviceText> advice_in_words(const RunSummary& run, const Headline& headline);

void add_advice(Document& document, const std::vector<AdviceText>& advice);

}  // namespace assize::reports
