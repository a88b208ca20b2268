#pragma once

#include <compare>
#include <cstdint>
#include <map>

#include "model/broker/broker_control_plane.h"
#include "model/log/manager/log_manager.h"
#include "model/metadata/delta.h"
#include "model/types.h"
#include "model/wire/messages/assign_replicas_to_dirs.h"
#include "sim/fiber.h"
#include "sim/sync/condition.h"

namespace assize::model::broker {

/// Reports the log directory of each replica of this broker to the controller, if it differs from
/// the metadata: otherwise the controller would not know which replicas are affected when a
/// directory fails (KIP-858).
/// Source: Kafka, AssignmentsManager.
class DirectoryAssignments {
public:
    DirectoryAssignments(BrokerId broker, const log::LogManager& logs)
        : broker_(broker), logs_(logs) {}

    /// Checks the replicas that a delta changed. Requires: their logs exist.
    void look_at(const metadata::MetadataDelta& delta);
    /// Sends reports until the fiber is killed.
    void run(sim::Fiber& fiber, BrokerControlPlane& controllers, BrokerEpoch broker_epoch);

private:
    struct Replica {
        Uuid topic_id;
        std::int32_t partition;

        auto operator<=>(const Replica&) const = default;
    };

    void look_at(const metadata::LocalPartition& local);
    wire::AssignReplicasToDirsRequest request(BrokerEpoch broker_epoch) const;

    const BrokerId broker_;
    const log::LogManager& logs_;
    std::map<Replica, Uuid> unreported_;  // Directories that the controller does not know yet.
    sim::Condition work_;
};

}  // namespace assize::model::broker
