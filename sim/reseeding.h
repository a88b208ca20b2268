#pragma once

#include <cstdint>

#include "sim/non_copyable.h"

namespace assize::sim {

/// While it exists, all streams of this thread draw other numbers. So a run can have many futures:
/// it is the same until this object is made, and then depends on `seed`.
///
/// Numbers from Random::next() stay the same, which are those of ids.
class Reseeding : NonCopyable {
public:
    /// Requires: no other one exists in this thread.
    explicit Reseeding(std::uint64_t seed);
    ~Reseeding();
};

/// Suspends a Reseeding while it exists, for draws that are part of a plan and not of its run.
/// Requires: no fiber waits while it exists.
class WithoutReseeding : NonCopyable {
public:
    WithoutReseeding();
    ~WithoutReseeding();

private:
    const std::uint64_t salt_;
};

}  // namespace assize::sim
