#pragma once

#include <cstdint>

#include "sim/latency.h"
#include "sim/time.h"

namespace assize::sim {

/// Properties of one direction between two hosts without faults, and the retransmission times of
/// its senders.
struct LinkProfile {
    LatencyDistribution latency = LatencyDistribution::uniform(100_us, 300_us);
    std::int64_t bytes_per_second = 1'250'000'000;
    /// Maximum number of unread bytes per direction of a connection, between sender and receiver; a
    /// sender waits above that.
    std::int64_t buffer_bytes = 256 * 1024;
    /// Retransmission of lost packets: the first interval, which doubles up to the second value;
    /// the sender gives up after the third.
    Duration retransmit_first = 200_ms;
    Duration max_retransmit = 120_s;
    Duration give_up_after = 900_s;

    bool operator==(const LinkProfile&) const = default;

    /// The link from a host to itself, unless set otherwise.
    static LinkProfile loopback() {
        return {.latency = LatencyDistribution::uniform(10_us, 30_us),
                .bytes_per_second = 10'000'000'000};
    }
};

}  // namespace assize::sim
