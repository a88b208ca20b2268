#pragma once

// Contents of Kafka's znodes, most of them JSON. Any client of ZooKeeper can write them, so each
// decode function returns none for data that is null or damaged.
// Source: Kafka 3.9, ZkData. Departs: Kafka throws for some damaged data, which ends the event.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "model/metadata/registration.h"
#include "model/types.h"
#include "model/zookeeper/protocol.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::model::znodes {

using metadata::BrokerIds;
using zookeeper::Data;

/// Returns a new id for a topic or a cluster; never one that Kafka reserves.
Uuid random_uuid(sim::Random& random);

/// Decodes decimal text: /controller_epoch, a consumer's offset, or the name of a broker's znode.
std::optional<std::int64_t> decode_number(const Data& data);

/// /brokers/ids/<id>. All endpoints are PLAINTEXT. Invariant: there is at least one.
struct BrokerInfo {
    std::vector<metadata::Endpoint> endpoints;
    std::optional<std::string> rack = std::nullopt;

    bool operator==(const BrokerInfo&) const = default;
};
std::string encode_broker(const BrokerInfo& broker, sim::WallInstant now);
std::optional<BrokerInfo> decode_broker(const Data& data);

/// /controller.
std::string encode_controller(BrokerId controller, sim::WallInstant now);
std::optional<BrokerId> decode_controller(const Data& data);

/// /cluster/id.
std::string encode_cluster_id(const std::string& id);
std::optional<std::string> decode_cluster_id(const Data& data);

/// /feature: versioning is enabled, and no feature exists with ZooKeeper.
inline constexpr char kNoFeatures[] = R"({"features":{},"version":2,"status":1})";

/// The replicas of a partition. Invariant: `adding` and `removing` are subsets of `replicas`.
struct ReplicaAssignment {
    BrokerIds replicas = {};  // In order of preference; during a reassignment the target first.
    BrokerIds adding = {};
    BrokerIds removing = {};

    bool is_reassigning() const { return !adding.empty() || !removing.empty(); }
    BrokerIds origin() const { return metadata::without(replicas, adding); }
    BrokerIds target() const { return metadata::without(replicas, removing); }
    /// Returns the assignment during a move from origin() to `replicas_after`.
    ReplicaAssignment reassigned_to(const BrokerIds& replicas_after) const;
    bool operator==(const ReplicaAssignment&) const = default;
};
/// Returns true if the list is not empty, and has no negative or repeated id.
bool is_valid_replica_list(const BrokerIds& replicas);

/// /brokers/topics/<topic>.
struct TopicAssignment {
    std::optional<Uuid> id = std::nullopt;           // Tools before Kafka 2.8 write none.
    std::vector<ReplicaAssignment> partitions = {};  // By index, from 0.

    bool operator==(const TopicAssignment&) const = default;
};
std::string encode_topic(const TopicAssignment& topic);
/// Departs: a gap in the indexes, or an invalid list of replicas, counts as damage.
std::optional<TopicAssignment> decode_topic(const Data& data);

/// /brokers/topics/<topic>/partitions/<index>/state.
struct LeaderAndIsr {
    std::optional<BrokerId> leader = std::nullopt;
    LeaderEpoch leader_epoch{0};
    BrokerIds isr = {};
    metadata::LeaderRecoveryState recovery = metadata::LeaderRecoveryState::kRecovered;
    std::int32_t controller_epoch = 0;  // The writer's epoch.
    PartitionEpoch partition_epoch{0};  // The version of the znode; not part of its data.

    bool operator==(const LeaderAndIsr&) const = default;
};
std::string encode_state(const LeaderAndIsr& state);
std::optional<LeaderAndIsr> decode_state(const Data& data, std::int32_t version);

/// /config/<type>/<entity>.
std::string encode_config(const config::Settings& settings);
std::optional<config::Settings> decode_config(const Data& data);

/// A child of /config/changes: names the znode config_path(type, entity).
struct ConfigChange {
    std::string type;
    std::string entity;

    bool operator==(const ConfigChange&) const = default;
};
std::string encode_config_change(const ConfigChange& change);
std::optional<ConfigChange> decode_config_change(const Data& data);

/// A child of /log_dir_event_notification: a log directory of this broker failed.
std::string encode_log_dir_event(BrokerId broker);
std::optional<BrokerId> decode_log_dir_event(const Data& data);

/// Decodes /admin/preferred_replica_election, or a child of /isr_change_notification.
std::optional<std::vector<TopicPartition>> decode_partitions(const Data& data);

/// /admin/reassign_partitions: the target replicas.
using Reassignments = std::map<TopicPartition, BrokerIds>;
std::string encode_reassignments(const Reassignments& reassignments);
std::optional<Reassignments> decode_reassignments(const Data& data);

/// /latest_producer_id_block.
struct ProducerIdBlock {
    BrokerId broker;
    std::int64_t first;
    std::int64_t last;  // Inclusive, as in the znode.

    bool operator==(const ProducerIdBlock&) const = default;
};
std::string encode_producer_id_block(const ProducerIdBlock& block);
std::optional<ProducerIdBlock> decode_producer_id_block(const Data& data);

}  // namespace assize::model::znodes
