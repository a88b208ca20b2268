#pragma once

#include <cstdint>

#include "sim/busy_period.h"
#include "sim/disk/profile.h"
#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim {

class Simulation;

/// The device of a disk. It handles one request at a time; later ones wait in a queue.
class Device {
public:
    /// Requires: `profile` outlives it.
    Device(Simulation& simulation, HostId host, const DiskProfile& profile, Random random);

    /// Queues a request. Returns the time of its completion.
    Instant read(std::int64_t bytes) { return work(profile_.read_latency, bytes); }
    Instant sync(std::int64_t bytes) { return work(profile_.sync_latency, bytes); }
    /// Drops all queued requests.
    void lose_power();

    Instant now() const;
    /// Waits until `instant`, in virtual time.
    void wait_until(Fiber& fiber, Instant instant);

private:
    Instant work(const LatencyDistribution& latency, std::int64_t bytes);

    Simulation& simulation_;
    const HostId host_;
    const DiskProfile& profile_;
    Random random_;
    Instant busy_until_ = Instant::origin();
    BusyPeriod load_;
};

}  // namespace assize::sim
