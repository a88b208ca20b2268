#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/deployment.h"

namespace assize::scenarios::audit {

/// All nodes and partitions of the user's cluster at one moment.
struct ClusterState {
    struct Node {
        enum class Vote : std::uint8_t { kNone, kInSync, kOut, kUnknown };
        bool is_broker = true;
        bool is_running = true;
        std::optional<std::string> rack = std::nullopt;  // Empty if the node is known to have none.
        Vote vote = Vote::kNone;
    };
    struct Topic {
        std::string name;
        std::optional<std::int32_t> min_isr;
        bool is_unclean;
        std::uint32_t first_partition;  // An index in `partitions`.
        std::uint32_t partitions;
    };
    /// Invariant: A partition without a leader has an empty ISR.
    struct Partition : PartitionState {
        std::uint32_t topic = 0;  // An index in `topics`.
        std::optional<std::int64_t> bytes = std::nullopt;
    };

    std::map<std::int32_t, Node> nodes = {};
    std::vector<Topic> topics = {};  // Sorted by name.
    std::vector<Partition> partitions = {};
    std::optional<std::int32_t> active_controller = std::nullopt;
    bool knows_voters = false;  // True if it is known which brokers are voters.
    /// The topics that an input names, with a partition that no input describes.
    std::vector<std::string> topics_without_state = {};
    std::optional<KafkaVersion> release = std::nullopt;
    bool has_zookeeper = false;
    bool has_eligible_leaders = false;
    std::vector<std::string> assumed = {};  // Sentences about brokers that may run or not.

    /// Returns a name such as "orders-0".
    std::string name_of(std::uint32_t partition) const;
    std::optional<std::uint32_t> find_partition(std::string_view topic, std::int64_t number) const;
    /// Returns the size of the ISR that writes with acks=all need while the partition has this many
    /// replicas. If min.insync.replicas is unknown, returns 1, which every value needs.
    std::int32_t min_isr_of(const Partition& partition, std::size_t replicas) const;
    /// Returns the number of racks that brokers are known to be in.
    std::size_t count_racks() const;
};

/// Returns the ids of `all` that are not in `others`, in their order.
BrokerIds without(BrokerIds all, const BrokerIds& others);

/// Moves the partitions and their sizes out of Deployment::state, and joins them with the settings.
ClusterState take_cluster_state(Deployment& deployment);

}  // namespace assize::scenarios::audit
