#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checkers/verdict.h"

namespace assize::checkers {

/// The maximum number of steps in a witness that show causes. The other steps show the impact. A
/// witness is the list of events that shows how a violation happened.
inline constexpr std::size_t kMaxCauses = 4;

/// A short sequence of steps that often precedes a violation.
/// Invariant: `steps` has 1 to kMaxCauses elements, in chronological order.
struct CausalEvent {
    enum class Kind : std::uint8_t { kOther, kTruncation, kElectionAfterTruncation };

    std::vector<WitnessStep> steps;
    Kind kind = Kind::kOther;
    sim::EventId effect = steps.back().event;  // The event at which this cause changes the state.
};

/// Returns the steps of the last two causes up to the event `impact`. Causes of the kind
/// kTruncation are normally skipped, because all followers truncate after an election, and their
/// truncations would hide the real cause. A truncation is used only if it is the impact itself, or
/// if no other cause exists.
/// Requires: `causes` is sorted by `effect`.
std::vector<WitnessStep> causes_among(std::span<const CausalEvent> causes, sim::EventId impact);

}  // namespace assize::checkers
