#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace assize::scenarios::audit {

using BrokerIds = std::vector<std::int32_t>;

/// The replicas of a partition at one moment.
struct PartitionState {
    std::optional<std::int32_t> leader = std::nullopt;
    BrokerIds replicas = {};  // During a reassignment, these are the old and the new replicas.
    BrokerIds isr = {};
    BrokerIds elr = {};
    BrokerIds adding = {};
    BrokerIds removing = {};

    bool operator==(const PartitionState&) const = default;
};

/// The state of a cluster, as far as Kafka's tools, a live cluster or --racks report it. Nothing in
/// it is assumed.
struct ReportedState {
    struct Broker {
        std::optional<std::string> rack = std::nullopt;  // Empty if the broker has no rack.
        std::optional<bool> is_running = std::nullopt;   // According to a list of brokers.
        /// False if all its log directories have failed, which stops a broker.
        std::optional<bool> has_log_directory = std::nullopt;
    };
    struct ReplicaSize {
        std::int32_t partition;
        std::int32_t broker;
        std::int64_t bytes;
    };

    std::map<std::int32_t, Broker> brokers = {};
    bool lists_all_running_brokers = false;
    /// True if kafka-topics has printed "Elr: N/A", which it does if the brokers do not support
    /// DescribeTopicPartitions.
    bool cannot_describe_elrs = false;
    /// The voters of the KRaft quorum. The value is true if a voter is in sync with its leader.
    std::map<std::int32_t, std::optional<bool>> voters = {};
    std::set<std::int32_t> observers = {};
    std::optional<std::int32_t> active_controller = std::nullopt;
    /// The partitions of each topic, in the order of their numbers.
    std::map<std::string, std::vector<PartitionState>> partitions = {};
    std::map<std::string, std::vector<ReplicaSize>, std::less<>> sizes = {};  // By topic.
};

/// A voter is in sync if it has caught up within this time. This is the default of
/// controller.quorum.fetch.timeout.ms.
inline constexpr std::int64_t kLongestLagOfVoterMs = 2000;

}  // namespace assize::scenarios::audit
