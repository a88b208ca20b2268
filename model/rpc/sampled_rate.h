#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/time.h"

namespace assize::model::rpc {

/// Counts the bytes of the last windows, for replication throttles and client quotas.
/// Source: Kafka, SampledStat.
class SampledRate {
public:
    struct Windows {
        std::int32_t count;
        sim::Duration size;
    };
    struct Measure {
        std::int64_t bytes;
        sim::Duration time;  // Since the oldest sample began.
    };

    explicit SampledRate(Windows windows) : windows_(windows) {}

    const Windows& windows() const { return windows_; }
    /// Adds bytes to the current sample. A negative number takes them back.
    void record(sim::MonotonicInstant now, std::int64_t bytes);
    /// Drops the samples that were not used for all windows, and sums up the others.
    Measure measure(sim::MonotonicInstant now);

private:
    struct Sample {
        sim::MonotonicInstant begins;
        sim::MonotonicInstant last;
        std::int64_t bytes = 0;
    };

    const Windows windows_;
    std::vector<Sample> samples_;  // A ring buffer of at most windows_.count + 1.
    std::size_t current_ = 0;
};

}  // namespace assize::model::rpc
