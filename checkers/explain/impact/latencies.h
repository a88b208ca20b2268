#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Measures the time from each send to its acknowledgement.
/// Memory: 16 bytes an acknowledged send.
class Latencies {
public:
    using Events = EventOf<model::SendInvoked, model::SendEnded>;

    void on_event(const Events& event);

    /// Returns the exact percentiles of each period, by nearest rank.
    std::vector<LatencySummary> summarize(const FaultTimes& faults) const;

private:
    struct Acknowledged {
        sim::Instant sent;
        sim::Duration took;
    };

    /// The times of the sends in flight, by process and number.
    std::map<std::pair<sim::ProcessId, std::int64_t>, sim::Instant> open_;
    std::vector<Acknowledged> acknowledged_;
};

}  // namespace assize::checkers
