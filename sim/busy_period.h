#pragma once

#include <optional>

#include "sim/time.h"

namespace assize::sim {

/// Detects that a resource with a queue, such as a link or a disk, is saturated.
class BusyPeriod {
public:
    /// Adds a piece of work that takes `work` and ends at `end`. After every two seconds of work,
    /// returns the start of that work if the resource was busy for at least 90% of the time.
    std::optional<Instant> add(Duration work, Instant end) {
        // Too much idle time starts a new period, so that it cannot hide a later burst.
        const Duration idle = end - work - start_ - work_;
        if (work_ == Duration::zero() || idle > kWork / 9) {
            start_ = end - work;
            work_ = Duration::zero();
        }
        work_ += work;
        if (work_ < kWork) [[likely]]
            return std::nullopt;
        work_ = Duration::zero();
        return start_;
    }

private:
    static constexpr Duration kWork = Duration::seconds(2);

    Instant start_ = Instant::origin();
    Duration work_ = Duration::zero();
};

}  // namespace assize::sim
