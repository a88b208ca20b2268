#pragma once

#include <cstdint>

#include "sim/latency.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim {

/// Properties of a disk without faults, and its behaviour when power is lost.
struct DiskProfile {
    std::int64_t capacity_bytes = 64ll << 30;
    LatencyDistribution read_latency =
        LatencyDistribution::uniform(80_us, 150_us);  // For uncached pages.
    LatencyDistribution sync_latency = LatencyDistribution::uniform(300_us, 1_ms);
    std::int64_t bytes_per_second = 500'000'000;  // At most 9 000 000 000.
    /// Power loss: the chance that no unsynced data on the whole disk survives, and that all does.
    /// Otherwise chance decides for each page; these two cover the extremes.
    Chance nothing_unsynced_survives = Chance::percent(15);
    Chance everything_unsynced_survives = Chance::percent(15);
    /// Chance that one unsynced page survives, wholly or in part. Otherwise it is lost.
    Chance unsynced_page_survives = Chance::percent(40);
    Chance unsynced_page_is_torn = Chance::percent(20);

    bool operator==(const DiskProfile&) const = default;
};

}  // namespace assize::sim
