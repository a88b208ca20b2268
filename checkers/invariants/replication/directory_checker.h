#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/log/log_damage.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks that a replica in a failed log directory neither leads nor follows until its broker
/// restarts.
/// Source: Kafka, ReplicaManager.handleLogDirFailure.
class DirectoryChecker {
public:
    using Events =
        EventOf<model::LogDirectoryFailed, model::BecameLeader, model::BecameFollower,
                model::FollowerStateUpdated, model::FollowerReadServed, model::IsrChangeProposed>;

    /// Requires: The arguments outlive this object.
    DirectoryChecker(PartitionHistory& shadows, const ProcessHistory& processes,
                     const LogDamage& damage, Violations& violations)
        : shadows_(shadows), processes_(processes), damage_(damage), violations_(violations) {}

    void on_event(const Events& event);

private:
    struct Failure {
        std::string directory;
        sim::EventId event;
        sim::Instant at;
    };

    void on_activity(const sim::Event& event, const PartitionShadow& partition,
                     model::BrokerId broker);

    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    const LogDamage& damage_;
    Violations& violations_;
    std::map<std::int32_t, std::vector<Failure>> failures_;  // By broker.
};

}  // namespace assize::checkers
