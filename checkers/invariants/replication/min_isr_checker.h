#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks that a new leader uses the configured min.insync.replicas. Other checks rely on the value
/// that the leader reports.
///
/// A leader may learn of a change late, so the checker accepts the lowest value that the setting
/// has ever had.
/// Source: Kafka's documentation, "Topic-Level Configs" and "Updating Broker Configs".
class MinIsrChecker {
public:
    using Events = EventOf<model::ConfigChanged, model::BecameLeader>;

    MinIsrChecker(PartitionHistory& shadows, Violations& violations)
        : shadows_(shadows), violations_(violations) {}

    /// Sets the run's configuration. The checker does nothing until this function is called.
    /// Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup) { setup_ = &setup; }
    void on_event(const Events& event);

private:
    PartitionHistory& shadows_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;
    /// The lowest dynamic value for each topic. The key "" holds the value for the brokers.
    std::map<std::string, std::int64_t> lowest_;
};

}  // namespace assize::checkers
