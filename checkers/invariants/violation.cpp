#include "checkers/invariants/violation.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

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

ViolationAbout about_partition(std::string_view partition) {
    return {std::string(partition), std::string(partition)};
}

ViolationAbout about_replica(const std::string& partition, model::BrokerId broker) {
    return {fmt::format("{} at {}", partition, broker.value()), partition};
}

void Violations::add(Invariant invariant, ViolationAbout about, std::string expected,
                     std::string observed, std::vector<sim::EventId> witnesses,
                     std::vector<WitnessStep> causes) {
    const auto known = std::ranges::count_if(all_, [&](const InvariantViolation& each) {
        return each.invariant == invariant && each.partition == about.partition;
    });
    if (static_cast<std::size_t>(known) >= kMaxEach) return;
    std::erase_if(witnesses, [this](sim::EventId id) { return id.value() == 0 || id == event_; });
    std::ranges::sort(witnesses);
    witnesses.push_back(event_);
    all_.push_back({.invariant = invariant,
                    .about = std::move(about.text),
                    .expected = std::move(expected),
                    .observed = std::move(observed),
                    .witnesses = std::move(witnesses),
                    .seen_at = event_,
                    .causes = std::move(causes),
                    .partition = std::move(about.partition),
                    .producer_id = about.producer_id,
                    .group = std::move(about.group)});
    if (on_violation_) on_violation_(all_.back());
}

}  // namespace assize::checkers
