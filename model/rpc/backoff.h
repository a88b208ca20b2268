#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::model::rpc {

/// Returns `first` doubled `times` times, but at most `most`.
constexpr sim::Duration doubled(sim::Duration first, std::uint32_t times, sim::Duration most) {
    for (; times > 0 && first < most; --times) first = first * 2;
    return std::min(first, most);
}

/// Returns the pause after a failure: `first`, doubled for each of the failures before, plus or
/// minus up to a fifth at random, and at most `most`. Draws no random number if `first` >= `most`.
/// Source: Kafka, ExponentialBackoff (KIP-580).
inline sim::Duration backoff(sim::Duration first, std::uint32_t failures_before, sim::Duration most,
                             sim::Random& random) {
    if (first >= most) return most;
    const sim::Duration middle =
        doubled(std::max(first, sim::Duration::zero()), failures_before, most);
    return std::min(random.between(middle * 4 / 5, middle * 6 / 5), most);
}

}  // namespace assize::model::rpc
