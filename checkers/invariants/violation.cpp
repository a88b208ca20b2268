#include "checkers/invariants/violation.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

std::string to_string(const InvariantViolation& violation) {
    std::string events;
    for (const sim::EventId id : violation.witnesses) {
        events += fmt::format("{}{}", events.empty() ? "" : ", ", id.value());
    }
    return fmt::format("{} of {}: {}: expected {}, observed {} (events {})",
                       to_string(violation.invariant), violation.about,
                       row_of(violation.invariant).meaning, violation.expected, violation.observed,
                       events);
}

void Violations::add(Invariant invariant, Finding finding) {
    const auto known = std::ranges::count_if(all_, [&](const InvariantViolation& each) {
        return each.invariant == invariant && each.partition == finding.partition;
    });
    if (static_cast<std::size_t>(known) >= kMaxEach) return;
    std::erase_if(finding.witnesses,
                  [this](sim::EventId id) { return id.value() == 0 || id == event_; });
    std::ranges::sort(finding.witnesses);
    finding.witnesses.push_back(event_);
    all_.push_back({.invariant = invariant,
                    .about = std::move(finding.about),
                    .expected = std::move(finding.expected),
                    .observed = std::move(finding.observed),
                    .witnesses = std::move(finding.witnesses),
                    .seen_at = event_,
                    .causes = std::move(finding.causes),
                    .partition = std::move(finding.partition),
                    .producer_id = finding.producer_id});
    if (on_violation_) on_violation_(all_.back());
}

}  // namespace assize::checkers
