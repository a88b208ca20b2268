#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/client/metadata.h"
#include "model/group/assignors/client_assignor.h"
#include "model/planted_bug.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/sync_group.h"
#include "sim/fiber.h"

namespace assize::model::client {

/// The work of a consumer that leads its classic group: it assigns the partitions, and checks the
/// topics of all members for changes that need another assignment. Source: Kafka,
/// ConsumerCoordinator.onLeaderElected.
class GroupLeader {
public:
    using Assignments = std::vector<wire::SyncGroupRequest::Assignment>;

    /// `bug`: kOwnedPartitionsWithoutGeneration lets members keep everything that they claim.
    GroupLeader(Metadata& metadata, std::optional<PlantedBug> bug)
        : metadata_(metadata), bug_(bug) {}

    /// Assigns the partitions of all topics that a member of the generation subscribes to. Waits
    /// for the metadata of unknown topics. Returns none if all members keep their assignment.
    /// Requires: the assignor that the coordinator selected exists.
    Assignments assign(sim::Fiber& fiber, const wire::JoinGroupResponse& generation);
    /// Returns true if this consumer is the leader, and a topic was created, deleted, or has more
    /// partitions than at the assignment.
    bool must_assign_again();
    /// Called when the generation ends.
    void resign() { assigned_.reset(); }

private:
    bool has_metadata() const;
    group::PartitionCounts partition_counts() const;

    Metadata& metadata_;
    const std::optional<PlantedBug> bug_;
    std::set<std::string> topics_;                    // Of all members.
    std::optional<group::PartitionCounts> assigned_;  // None if it is not the leader.
    std::uint64_t compared_version_ = 0;              // Metadata version of the last comparison.
};

}  // namespace assize::model::client
