#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The most steps of a witness that show its causes. The others show the impact.
inline constexpr std::size_t kMaxCauses = 4;

/// A few steps that often precede a broken promise. Invariant: 1 to kMaxCauses steps, in order.
struct CausalEvent {
    enum class Kind : std::uint8_t { kOther, kTruncation, kElectionAfterTruncation };

    std::vector<WitnessStep> steps;
    Kind kind = Kind::kOther;
    sim::EventId effect = steps.back().event;  // The event at which it changes the state.
};

/// Returns the steps of the last two causes up to the impact. A truncation alone counts only if
/// it is the impact, or if there is nothing else: all followers make one after an election, which
/// would hide the cause. Requires: causes are sorted by their effects.
std::vector<WitnessStep> causes_among(std::span<const CausalEvent> causes, sim::EventId impact);

}  // namespace assize::checkers
