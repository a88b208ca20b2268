#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/events.h"

namespace assize::checkers::app {

/// A node or a client.
struct ProcessStatus {
    std::string name;
    /// One of "up", "paused", "down" and "without_power". A broker can also be "starting" or
    /// "stopping".
    std::string_view state;
};

struct NodeStatus : ProcessStatus {
    std::optional<model::BrokerId> id = {};    // Empty for a ZooKeeper server.
    std::vector<std::string_view> roles = {};  // "broker", "controller", "zookeeper".
    std::optional<std::string> rack = {};
    std::optional<std::string> address = {};  // The address that real clients connect to.
    /// True if the broker is fenced or not registered. The value is std::nullopt if the node is not
    /// a broker, or if no metadata is available.
    std::optional<bool> fenced = {};
    bool is_active_controller = false;
    bool is_zookeeper_leader = false;
};

struct PartitionStatus {
    std::int32_t index;
    std::optional<model::BrokerId> leader;
    model::LeaderEpoch leader_epoch;
    std::vector<model::BrokerId> replicas;
    std::vector<model::BrokerId> isr;
    std::vector<model::BrokerId> elr;
    // The offsets of the leader's log. They are empty unless the leader is running and knows that
    // it is the leader.
    std::optional<model::Offset> log_start = {};
    std::optional<model::Offset> high_watermark = {};
    std::optional<model::Offset> last_stable_offset = {};
    /// The log end offset for each entry of `replicas`. An offset is empty if the broker is down or
    /// has no log for the partition.
    std::vector<std::optional<model::Offset>> log_ends = {};
};

struct TopicStatus {
    std::string name;
    /// Only the settings that are set on the topic itself.
    std::map<std::string, std::string, std::less<>> settings;
    /// The effective value, which may be inherited from the broker. It is read from a replica.
    std::optional<std::int32_t> min_insync_replicas = {};
    std::vector<PartitionStatus> partitions = {};
};

/// Returns the partitions of a topic, or no partitions if the topic does not exist.
/// Requires: `topics` is ordered by name.
inline std::span<const PartitionStatus> partitions_in(std::span<const TopicStatus> topics,
                                                      const std::string& topic) {
    const auto found = std::ranges::lower_bound(topics, topic, {}, &TopicStatus::name);
    if (found == topics.end() || found->name != topic) return {};
    return found->partitions;
}

struct MemberStatus {
    std::string id;
    std::string client_id;
    std::vector<model::TopicPartition> assignment = {};
    std::vector<std::string> topics = {};  // The subscription. Known if the group is stable.
};

struct GroupOffset {
    model::TopicPartition partition;
    model::Offset committed;
    /// The high watermark minus `committed`. The lag is negative if consumed records have been
    /// lost. It is not set if the high watermark is unknown, or if model::is_possible_offset()
    /// rejects `committed`.
    std::optional<std::int64_t> lag = {};
};

struct GroupStatus {
    std::string name;
    std::string protocol;  // "classic" or "consumer".
    std::string state;     // Kafka's name for the state, such as "Stable".
    model::BrokerId coordinator;
    std::vector<MemberStatus> members = {};
    std::vector<GroupOffset> offsets = {};  // Ordered by partition.
};

/// The state of the cluster at one time, as an operator could query it. Topics are ordered by name.
struct ObservedCluster {
    std::span<const NodeStatus> nodes;
    std::span<const TopicStatus> topics;
    std::span<const GroupStatus> groups;
    bool is_whole;   // True if the cluster has recovered from all faults.
    bool is_polled;  // True for real nodes, which emit no events about their logs and groups.
};

}  // namespace assize::checkers::app
