#pragma once

#include <cstdint>

namespace assize::sim {

/// While it exists, all streams of this thread draw other numbers. So a run can have many futures:
/// it is the same until this object is made, and then depends on `seed`.
///
/// Numbers from Random::next() stay the same, which are those of ids.
class Reseeding {
public:
    /// Requires: no other one exists in this thread.
    explicit Reseeding(std::uint64_t seed);
    ~Reseeding();
    Reseeding(const Reseeding&) = delete;
    Reseeding& operator=(const Reseeding&) = delete;
};

/// Suspends a Reseeding while it exists, for draws that are part of a plan and not of its run.
/// Requires: no fiber waits while it exists.
class WithoutReseeding {
public:
    WithoutReseeding();
    ~WithoutReseeding();
    WithoutReseeding(const WithoutReseeding&) = delete;
    WithoutReseeding& operator=(const WithoutReseeding&) = delete;

private:
    const std::uint64_t salt_;
};

}  // namespace assize::sim
