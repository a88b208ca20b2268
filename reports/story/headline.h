#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "reports/document/document.h"

namespace assize::reports {

/// The first lines about a run: the worst that befell its users, promised or not.
struct Headline {
    Tone tone;
    std::string label;  // "VIOLATED", "LOST", "HELD", "VIOLATED, as expected, not promised" ...
    const checkers::PropertyVerdict* about;  // Explains it. Null if no property does.
    std::string sentence;  // "113 of 205 acknowledged records", "all 14 promised guarantees held"
    std::string detail = {};  // The first case: "record p1/41 of orders-0 was acknowledged and ..."
    /// Other findings that a reader must not miss: "LOST 2 of 205 acknowledged records".
    std::vector<std::string> also = {};
    bool has_impact = false;  // Then label and sentence are read together: "LOST 113 of 205 ...".

    /// Returns true if the run needs no explanation.
    bool needs_no_explanation() const { return !about && detail.empty() && also.empty(); }
};

/// Requires: the verdict outlives what is returned.
Headline headline_of(const checkers::Verdict& verdict);

/// Returns the outcome of all properties but the one that the headline is about, a phrase each:
/// "17 other promised guarantees held", "2 were never at risk", "also violated: order.key".
std::vector<std::string> rest_of(const checkers::Verdict& verdict,
                                 const checkers::PropertyVerdict* about);

}  // namespace assize::reports
