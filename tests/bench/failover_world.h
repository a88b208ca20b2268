#pragma once

#include <cstdint>

#include "model/cluster.h"
#include "sim/time.h"

namespace assize::bench {

/// Virtual times since the crash of a controller.
struct Failover {
    sim::Duration elected;  // Another node has won the election.
    sim::Duration active;   // It has the state of all partitions, and makes decisions.
    sim::Duration led;      // Each running broker knows a running leader of each partition.
};

/// Creates partitions with three replicas, and crashes the active controller.
/// Requires: all controllers are brokers, at least three; `partitions` is a multiple of 100.
Failover measure_failover(const model::ClusterConfig& config, std::int32_t partitions);

}  // namespace assize::bench
