#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "scenarios/faults/triggers/down_counts.h"
#include "scenarios/target/world.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Restarts nodes that ended by themselves, and brokers that run without one of their log
/// directories: Kafka only uses a repaired directory after a restart. The pause before each start
/// of a node doubles from 500 ms to 16 s.
class NodeRestarts {
public:
    /// Requires: the arguments outlive this object.
    NodeRestarts(World& world, DownCounts& down_counts)
        : world_(world), down_counts_(down_counts) {}

    /// Called repeatedly while the cluster recovers. `living`: the nodes that must run.
    void tend(const std::set<std::string>& living);
    /// Lets the next start of each node happen without a pause.
    void reset() { next_starts_.clear(); }

private:
    struct NextStart {
        sim::Instant at;  // Earliest time of the next start.
        sim::Duration pause;
    };

    bool needs_start(const std::string& name) const;

    World& world_;
    DownCounts& down_counts_;
    std::map<std::string, NextStart> next_starts_;
};

}  // namespace assize::scenarios
