#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts.h"
#include "scenarios/target/world.h"

namespace assize::model::replication {
class Partition;
}

namespace assize::scenarios {

/// Checks whether the cluster has recovered after healing.
class RecoveryCheck {
public:
    /// `living`: the nodes that must run. Requires: `world` outlives this object.
    RecoveryCheck(const World& world, std::set<std::string> living);

    /// Returns true if there is a controller, all brokers in `living` run, and all partitions on
    /// them have a leader and are in sync. A replica that has stopped fetching is not in sync, even
    /// while it is still in the ISR.
    bool is_whole() const;
    /// Returns true if the leader of each partition of users knows that it leads, and has a high
    /// watermark at the end of its log, or too few replicas to raise it. Always true for real
    /// nodes. Requires: is_whole().
    bool is_all_readable() const;
    /// Returns the fact that says what has not recovered yet.
    model::HealingEnded result() const;

private:
    /// Describes the reassignments that cannot end because they add or keep nodes outside `living`.
    /// Empty if there are none. The cluster may have recovered all the same.
    std::string stuck_moves() const;
    bool must_be_alive(model::BrokerId broker) const;
    bool has_zookeeper() const { return !world_.zookeepers().empty(); }
    bool has_a_quorum() const;
    std::string_view missing_in_control_plane() const;
    std::string missing_in(const std::string& broker,
                           const model::metadata::MetadataImage& image) const;
    /// `name` stands for the partition in the text.
    std::string missing_in(const model::TopicPartition& partition, std::string_view name) const;
    /// Returns null unless the model has a broker that leads the partition in its current epoch.
    const model::replication::Partition* leader_of(const model::TopicPartition& partition) const;
    /// Returns a member of the ISR that has been behind its leader for longer than a fetch takes.
    std::optional<model::BrokerId> stalled_follower(const model::TopicPartition& partition) const;
    std::vector<std::string> names_of_dead(const model::metadata::BrokerIds& brokers) const;

    const World& world_;
    const std::set<std::string> living_;
    /// The partition that is_whole() found lacking last. It is checked before the list is built.
    mutable std::optional<model::TopicPartition> last_lack_;
};

}  // namespace assize::scenarios
