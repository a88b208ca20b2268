#pragma once

#include <cstdint>
#include <span>

namespace assize::bench {

struct Pace {
    double runs_per_s;
    double virtual_s_per_wall_s;
};

/// Runs these seeds of the default swarm with so many workers.
Pace pace_of_swarm(std::span<const std::uint64_t> seeds, int workers);

}  // namespace assize::bench
