#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "sim/ranges.h"

namespace assize::checkers::app {

// A Fetch request names no group. If a program uses one client id for several groups, its fetches
// can only be counted: a record that two groups have committed must have been fetched twice.

/// The fetches of one client id from one partition.
struct CountedFetches {
    /// Requires: `offsets` is not empty.
    void add(std::uint32_t socket, sim::Ranges::Range offsets);

    /// The amount by which the number of fetches changes at an offset. It is never 0.
    std::map<std::int64_t, std::int64_t> steps = {};
    /// The range from the lowest to the highest offset that was fetched, by socket.
    std::map<std::uint32_t, sim::Ranges::Range> spans = {};
};

/// The offsets of one partition that the members of one group have committed past.
struct PassedOffsets {
    /// Set if a member made the group's first commit.
    std::optional<std::int64_t> first_commit = std::nullopt;
    sim::Ranges after_first = {};
};

/// Returns the offsets that were fetched, but less often than the groups have committed past them.
sim::Ranges fetched_too_rarely(const std::vector<const PassedOffsets*>& groups,
                               const std::vector<const CountedFetches*>& readers);

}  // namespace assize::checkers::app
