#pragma once

#include <cstdint>

#include "sim/time.h"

namespace assize::os {

/// Measures real time. The result may be shown to the user, but must not affect anything else.
class Stopwatch {
public:
    /// A coarse reading can be some milliseconds old, but needs no rdtsc (see InstructionTraps).
    enum Resolution : bool { kFine, kCoarse };

    Stopwatch() : Stopwatch(kFine) {}
    explicit Stopwatch(Resolution resolution);
    std::int64_t elapsed_ns() const;

private:
    Resolution resolution_;
    std::int64_t begun_ns_;
};

/// Returns the CPU time that this process has used, excluding its child processes.
std::int64_t own_cpu_ns();

/// Returns the time from sim::kWallEpoch to now, in whole milliseconds.
sim::Duration date_shift_of_now();

/// Returns a seed for a hunt, derived from the current time. The seed is short because it is shown
/// to the user.
std::uint64_t seed_of_now();

}  // namespace assize::os
