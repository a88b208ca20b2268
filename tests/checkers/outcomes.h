#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/check.h"

namespace assize::checkers {

/// Returns the status, a star if the property is promised, and the caveat of the worst violation:
/// "held*", "violated unclean-leader-election". "violated*" has no known cause.
inline std::string in_short(const PropertyVerdict& verdict) {
    return fmt::format("{}{}{}{}", to_string(verdict.status),
                       verdict.guaranteed == Guaranteed::kYes ? "*" : "", verdict.caveat ? " " : "",
                       verdict.caveat ? verdict.caveat->id : "");
}

/// Returns the ids of the caveats that would explain a violation now, sorted and separated by
/// spaces. The answer does not depend on earlier questions.
inline std::string caveats_for(const CheckerSet& checkers, Anomaly anomaly, Scope scope,
                               sim::EventId at = kEndOfRun) {
    Attribution now = checkers.attribution();
    now.observe({anomaly});
    const Violation violation{anomaly, std::move(scope), at, nullptr};
    std::set<std::string_view> ids;
    for (const Occurrence& each : now.occurrences()) {
        if (explains(each, violation)) ids.insert(each.caveat->id);
    }
    return fmt::format("{}", fmt::join(ids, " "));
}

}  // namespace assize::checkers
