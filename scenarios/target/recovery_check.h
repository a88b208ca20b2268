#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/target/world.h"

namespace assize::scenarios {

/// Checks whether the cluster has recovered after healing.
class RecoveryCheck {
public:
    /// `living`: the nodes that must run. Requires: `world` outlives this object.
    RecoveryCheck(const World& world, std::set<std::string> living);

    /// Returns true if there is a controller, all brokers in `living` run, and all partitions on
    /// them have a leader and are in sync.
    bool is_whole() const;
    /// Returns true if the cluster cannot recover without nodes outside `living`: a majority of the
    /// controllers, or all members of the ISR and ELR of a partition.
    bool is_excused() const;
    /// Describes what has not recovered yet. Empty if is_whole().
    std::string missing() const;
    /// Describes the reassignments that cannot end because they add or keep nodes outside `living`.
    /// Empty if there are none. The cluster may have recovered all the same.
    std::string stuck_moves() const;

private:
    bool must_be_alive(model::BrokerId broker) const;
    bool has_a_quorum() const;
    std::vector<std::string> brokers_missing(const model::metadata::MetadataImage& image) const;
    std::string missing_in(const model::TopicPartition& partition) const;
    std::vector<std::string> names_of_dead(const model::metadata::BrokerIds& brokers) const;
    bool cannot_be_led(const model::TopicPartition& partition) const;

    const World& world_;
    const std::set<std::string> living_;
};

}  // namespace assize::scenarios
