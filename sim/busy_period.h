#pragma once

#include <optional>
#include <utility>

#include "sim/time.h"

namespace assize::sim {

/// Detects that a resource with a queue, such as a link or a disk, is saturated.
class BusyPeriod {
public:
    /// Adds a piece of work that takes `work` and ends at `end`. After every two seconds of work,
    /// returns the start of that work if the resource was busy for at least 90% of the time.
    std::optional<Instant> add(Duration work, Instant end) {
        if (work_ == Duration::zero()) start_ = end - work;
        work_ += work;
        if (work_ < Duration::seconds(2)) [[likely]]
            return std::nullopt;
        const Duration busy = std::exchange(work_, Duration::zero());
        return busy * 10 >= (end - start_) * 9 ? std::optional(start_) : std::nullopt;
    }

private:
    Instant start_ = Instant::origin();
    Duration work_ = Duration::zero();
};

}  // namespace assize::sim
