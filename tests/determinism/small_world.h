#pragma once

#include <cstdint>

namespace assize {

/// The result of a run: equal for equal runs, on each machine, compiler and build.
struct WorldOutcome {
    std::uint64_t trace_hash;
    std::uint64_t emitted;
    std::uint64_t events;

    bool operator==(const WorldOutcome&) const = default;
};

/// Runs a few seconds of a small simulation that uses all of `sim`: hosts with drifting clocks,
/// servers that write received data to disk, and every type of fault, all drawn from the seed.
WorldOutcome run_small_world(std::uint64_t seed);

}  // namespace assize
