#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// Checks that a new leader has the configured min.insync.replicas. Other checks rely on it.
///
/// A leader may know of a change late, so the lowest value that the key has had counts.
/// Source: Kafka's documentation, "Topic-Level Configs" and "Updating Broker Configs".
class MinIsrChecker {
public:
    using Events = EventOf<model::ConfigChanged, model::BecameLeader>;

    MinIsrChecker(PartitionHistory& shadows, Violations& violations)
        : shadows_(shadows), violations_(violations) {}

    /// Without it nothing is checked. Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup) { setup_ = &setup; }
    void on_event(const Events& event);

private:
    PartitionHistory& shadows_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;
    std::map<std::string, std::int64_t> lowest_;  // Dynamic values by topic; "" for the brokers.
};

}  // namespace assize::checkers
