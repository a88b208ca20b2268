#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/metadata/image.h"
#include "model/types.h"
#include "model/znodes/data.h"

namespace assize::model::zk_controller {

using metadata::BrokerIds;
using znodes::LeaderAndIsr;
using znodes::ReplicaAssignment;

using Partitions = std::vector<TopicPartition>;
/// Replicas, as the partitions of each broker.
using Replicas = std::map<BrokerId, Partitions>;

enum class PartitionState : std::uint8_t { kNonExistent, kNew, kOnline, kOffline };
enum class ReplicaState : std::uint8_t {
    kNonExistent,
    kNew,
    kOnline,
    kOffline,
    kDeletionStarted,
    kDeletionSuccessful,
    kDeletionIneligible,  // Its broker is down, or could not delete it.
};
bool is_valid_transition(PartitionState from, PartitionState to);
bool is_valid_transition(ReplicaState from, ReplicaState to);

struct ControlledPartition {
    ReplicaAssignment assignment;
    std::optional<LeaderAndIsr> leadership = std::nullopt;  // None until its state znode exists.
    PartitionState state = PartitionState::kNonExistent;
    std::map<BrokerId, ReplicaState> replica_states = {};
    std::set<BrokerId> on_failed_directory = {};

    ReplicaState state_of(BrokerId replica) const;
    std::optional<BrokerId> leader() const {
        return leadership ? leadership->leader : std::nullopt;
    }
};

struct Topic {
    Uuid id = {};  // Zero if its znode is damaged; then it has no partitions.
    std::vector<ControlledPartition> partitions = {};
};

struct LiveBroker {
    znodes::BrokerInfo info;
    BrokerEpoch epoch;
    bool shutting_down = false;
};

/// The cluster as the active controller knows it: a cache of the znodes, and the states of the two
/// state machines, which exist only here. Source: Kafka 3.9, ControllerContext.
struct Context {
    std::map<BrokerId, LiveBroker> brokers = {};
    std::map<std::string, Topic, std::less<>> topics = {};
    std::set<std::string, std::less<>> to_be_deleted = {};
    /// A subset of `to_be_deleted`: topics that wait for a broker, or for a reassignment.
    std::set<std::string> ineligible_for_deletion = {};

    /// Returns null if the partition does not exist.
    ControlledPartition* find(const TopicPartition& name);
    /// Requires: the partition exists.
    ControlledPartition& at(const TopicPartition& name);
    /// Returns null if no topic has that id.
    const std::string* topic_name(const Uuid& id) const;
    bool is_being_deleted(const TopicPartition& name) const {
        return to_be_deleted.contains(name.topic);
    }
    void remove_topic(const std::string& name);

    /// Returns the ids of the registered brokers, also of those that shut down.
    BrokerIds broker_ids() const;
    /// Returns true if the broker is registered and does not shut down.
    bool is_live(BrokerId broker) const;
    /// Returns true if the broker is live, and the replica's log directory has not failed.
    bool is_online(std::optional<BrokerId> replica, const ControlledPartition& partition) const;
    /// Returns those of `replicas` that are online, in order.
    BrokerIds online(const BrokerIds& replicas, const ControlledPartition& partition) const;

    Partitions partitions_where(
        const std::function<bool(const TopicPartition&, const ControlledPartition&)>& wanted) const;
    Partitions all_partitions() const;
    /// Returns none if the topic does not exist.
    Partitions partitions_of(std::string_view topic) const;
    /// Returns the wanted replicas of those partitions, or all. Requires: the partitions exist.
    Replicas replicas_of(
        const Partitions& partitions,
        const std::function<bool(BrokerId, const ControlledPartition&)>& wanted = {});
    Replicas replicas_on(const BrokerIds& ids);

    /// Returns the brokers, and the topics that have leaders and are not being deleted.
    metadata::MetadataImage image() const;
};

}  // namespace assize::model::zk_controller
