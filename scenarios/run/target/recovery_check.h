#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/events.h"
#include "scenarios/run/target/world.h"

namespace assize::scenarios {

/// Returns all nodes, unless the plan heals only a subset (the core).
/// Fails: A target of the core selects no process.
sim::Result<std::set<std::string>, std::string> nodes_after_healing(const World& world);

/// Checks whether the cluster has recovered after healing.
class RecoveryCheck {
public:
    /// `living` names the nodes that must be running.
    /// Requires: `world` must outlive this object.
    RecoveryCheck(const World& world, std::set<std::string> living);

    void set_living(const std::set<std::string>& living) { living_ = living; }

    /// Returns true if the cluster has recovered. That means that a controller is active, all
    /// brokers in `living` are running, and all their partitions have a leader and are in sync. A
    /// replica that has stopped fetching does not count as in sync, even if it is still in the ISR.
    bool is_whole() const;
    /// Returns true if all user partitions can be read completely. The leader of each partition
    /// must know that it is the leader. Its high watermark must be at the log end offset, unless
    /// there are too few replicas to advance the high watermark. Always returns true for real
    /// nodes.
    /// Requires: is_whole() is true.
    bool is_all_readable() const;
    /// Returns true if a partition cannot be read to its end with the brokers in `living`. Either
    /// none of them may be elected, or they are too few to advance the high watermark.
    bool lacks_candidate() const;
    /// Returns an event that describes what has not recovered yet.
    model::HealingEnded result() const;

private:
    /// Describes the reassignments that cannot finish because one of their brokers is not in
    /// `living`. Returns an empty string if there are no such reassignments. The cluster can count
    /// as recovered even if a reassignment is stuck.
    std::string stuck_moves() const;
    bool must_be_alive(model::BrokerId broker) const;
    bool has_zookeeper() const { return !world_.zookeepers().empty(); }
    bool has_a_quorum() const;
    std::string_view missing_in_control_plane() const;
    std::string missing_in(const std::string& broker,
                           const model::metadata::MetadataImage& image) const;
    /// Describes what has not recovered in the partition. The text calls the partition `name`.
    std::string missing_in(const model::TopicPartition& partition, std::string_view name) const;
    /// Returns the leader's replica. Returns null if no simulated broker leads the partition in the
    /// current leader epoch.
    const model::replication::Partition* leader_of(const model::TopicPartition& partition) const;
    /// Returns an ISR member that has lagged behind the leader for longer than a fetch takes.
    std::optional<model::BrokerId> stalled_follower(const model::TopicPartition& partition) const;
    /// Returns the brokers outside `living` for which the reassignment of a partition may wait.
    std::vector<std::string> dead_awaited_by(
        const model::metadata::PartitionRegistration& moved) const;

    const World& world_;
    std::set<std::string> living_;
    /// The partition that had not recovered at the last call of is_whole(). The next call checks
    /// this partition first, before it builds the list of all partitions.
    mutable std::optional<model::TopicPartition> last_lack_;
};

}  // namespace assize::scenarios
