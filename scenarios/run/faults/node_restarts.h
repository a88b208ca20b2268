#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "scenarios/run/faults/triggers/down_counts.h"
#include "scenarios/run/target/world.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Restarts nodes that have exited by themselves. It also restarts brokers that have an offline log
/// directory, because Kafka uses a repaired directory only after a restart. The pause between
/// restarts of a node starts at 500 ms and doubles up to 16 s.
class NodeRestarts {
public:
    /// Requires: the arguments outlive this object.
    NodeRestarts(World& world, DownCounts& down_counts)
        : world_(world), down_counts_(down_counts) {}

    /// Called repeatedly while the cluster recovers. `living` names the nodes that must be running.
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
