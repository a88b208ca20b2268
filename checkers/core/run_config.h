#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/service_limit.h"
#include "sim/trace.h"

namespace assize::checkers {

// The configuration of a run, as far as it determines which guarantees hold. All values are
// effective ones, with defaults applied.

/// The process of the final check.
inline constexpr std::string_view kFinalReader = "reader-1";
/// The process of the final check with isolation.level=read_committed, if there are transactions.
inline constexpr std::string_view kCommittedReader = "reader-2";

struct TopicSetup {
    std::string name;
    std::int32_t partitions = 1;
    std::int32_t replication_factor = 3;
    std::int32_t min_insync_replicas = 1;
    bool unclean_leader_election = false;
    std::optional<std::int64_t> flush_messages = std::nullopt;   // Unset: the OS decides.
    std::optional<std::int64_t> retention_ms = std::nullopt;     // Unset: unlimited.
    std::optional<std::int64_t> retention_bytes = std::nullopt;  // Unset: unlimited.
    bool deletes = true;                                         // cleanup.policy
    bool compacts = false;
    std::int32_t max_message_bytes = 1'048'588;                       // max.message.bytes
    sim::Duration delete_retention = sim::Duration::seconds(86'400);  // delete.retention.ms

    bool operator==(const TopicSetup&) const = default;
};

struct ProducerSetup {
    std::string name;        // Name of its process: "producer-1".
    std::int32_t acks = -1;  // 0, 1, or -1 for all.
    std::int64_t retries = 2147483647;
    std::int32_t max_in_flight = 5;
    bool enable_idempotence = false;
    sim::Duration max_block = sim::Duration::seconds(60);
    sim::Duration delivery_timeout = sim::Duration::seconds(120);
    std::string transactional_id = {};  // Empty: no transactions.
    sim::Duration transaction_timeout = sim::Duration::seconds(60);
    sim::Duration request_timeout = sim::Duration::seconds(30);
    sim::Duration linger = sim::Duration::milliseconds(5);
    std::int32_t max_request_size = 1'048'576;
    std::int32_t largest_value = 0;  // Of the application's records, in bytes.
    /// True for a real client. Its requests show only acks, idempotence and the transactional id.
    bool is_real = false;

    bool operator==(const ProducerSetup&) const = default;
};

/// The time at which the application of a group commits the offset of a record.
enum class CommitTime : std::uint8_t {
    kNever,
    kBeforeProcessing,  // Processes the record after the commit.
    kAfterProcessing,
    kAutomatic,  // enable.auto.commit: the consumer commits what poll() returned before.
};

/// The membership of a consumer in its group.
struct MembershipSetup {
    std::string group;  // group.id
    CommitTime commits = CommitTime::kAfterProcessing;
    /// True if the application processes all records of a poll() before the next poll(). Otherwise
    /// it polls while records are processed.
    bool processes_before_poll = true;
    sim::Duration session_timeout = sim::Duration::seconds(45);
    sim::Duration max_poll_interval = sim::Duration::seconds(300);
    sim::Duration processing = sim::Duration::zero();  // Of one record, without faults.
    /// The time that the application needs for max.poll.records records, without faults.
    sim::Duration longest_processing = sim::Duration::zero();
    sim::Duration metadata_max_age = sim::Duration::seconds(300);  // metadata.max.age.ms
    bool is_session_timeout_valid = true;  // Within the limits of the brokers.
    bool is_cooperative = false;           // All of its assignors are (KIP-429).
    /// False if the application commits offsets without their leader epoch (KIP-320). A worker of
    /// a pipeline then also keeps no leader epochs of its outputs for the next owner's restore.
    bool commits_leader_epoch = true;
    bool offsets_in_zookeeper = false;  // offsets.storage

    bool operator==(const MembershipSetup&) const = default;
};

struct ConsumerSetup {
    std::string name;  // Name of its process: "consumer-1".
    std::vector<std::string> topics = {};
    bool from_earliest = true;                                 // auto.offset.reset; false: latest.
    std::optional<MembershipSetup> membership = std::nullopt;  // Unset: it uses assign().
    bool reads_committed = false;                              // isolation.level
    bool rebootstraps = true;                                  // metadata.recovery.strategy
    std::string rack = {};                                     // client.rack
    /// metadata.recovery.rebootstrap.trigger.ms
    sim::Duration rebootstrap_trigger = sim::Duration::seconds(300);
    bool resets_by_duration = false;  // auto.offset.reset; `from_earliest` is false then.
    bool is_real = false;             // Its requests show only its isolation level.

    bool operator==(const ConsumerSetup&) const = default;
};

/// An application that consumes records, and writes an output for each. Each of its processes has a
/// ConsumerSetup and a ProducerSetup of the same name.
struct PipelineSetup {
    std::string group;                 // group.id of its consumers
    std::vector<std::string> workers;  // Names of its processes.
    std::vector<std::string> inputs;   // Topics.
    std::string output;                // Topic.
    /// False if the consumer commits the offsets, not the transaction with the output.
    bool offsets_in_transaction = true;
    /// False if offsets in a transaction are sent without the member of the group (KIP-447).
    bool names_member = true;

    bool operator==(const PipelineSetup&) const = default;
};

/// The timeouts that a node has to enforce.
struct NodeTimeouts {
    sim::Duration replica_lag_time_max;
    sim::Duration broker_session_timeout;
    sim::Duration consumer_session_timeout;    // group.consumer.session.timeout.ms
    sim::Duration transaction_check_interval;  // Between searches for transactions to abort.
    std::int64_t slowest_drift_ppb = 0;        // Of its two clocks; at most 0.

    bool operator==(const NodeTimeouts&) const = default;
};

/// A node of the cluster.
struct NodeSetup {
    std::int32_t id;
    std::string name;  // Name of its process: "broker-1", "controller-101".
    bool is_broker = true;
    bool is_voter = false;  // Of the metadata quorum.
    /// The error of its wall clock at the start of the run, and its drift in parts per billion.
    sim::Duration clock_ahead = sim::Duration::zero();
    std::int64_t clock_drift_ppb = 0;
    std::string rack = {};  // broker.rack
    /// The topics with the defaults of this node. Empty if it has no settings of its own.
    std::vector<TopicSetup> topics = {};
    /// Unset if the speed of its disk or processor is configured: it may then be late by any time.
    std::optional<NodeTimeouts> timeouts = std::nullopt;

    bool operator==(const NodeSetup&) const = default;
};

/// A server of the ZooKeeper ensemble.
struct ZooKeeperSetup {
    std::int32_t id;
    std::string name;  // Name of its process: "zookeeper-1".
    /// False if the speed of its clock, disk or processor is configured: it may then expire
    /// sessions early or late.
    bool keeps_time = true;

    bool operator==(const ZooKeeperSetup&) const = default;
};

/// The configuration of all brokers and controllers.
struct ClusterSetup {
    sim::Duration heartbeat_interval = sim::Duration::seconds(2);  // broker.heartbeat.interval.ms
    sim::Duration session_timeout = sim::Duration::seconds(9);     // broker.session.timeout.ms
    sim::Duration replica_lag_time_max = sim::Duration::seconds(30);
    sim::Duration retention_check_interval = sim::Duration::seconds(300);
    std::optional<std::int64_t> retention_ms = 604'800'000;      // log.retention.ms
    std::optional<std::int64_t> retention_bytes = std::nullopt;  // log.retention.bytes
    bool rebalances_leaders = true;                              // auto.leader.rebalance.enable
    sim::Duration imbalance_check_interval = sim::Duration::seconds(300);
    sim::Duration transaction_max_timeout = sim::Duration::seconds(900);
    sim::Duration offsets_retention = sim::Duration::seconds(604'800);
    sim::Duration zookeeper_tick = sim::Duration::seconds(2);  // tickTime

    /// Returns true if the session of a broker expires between two of its heartbeats.
    bool has_too_rare_heartbeats() const { return heartbeat_interval >= session_timeout; }

    bool operator==(const ClusterSetup&) const = default;
};

/// The kinds of things that have keys of Kafka.
enum class KeyOwner : std::uint8_t { kBrokers, kTopic, kProducer, kConsumer };

struct RunConfig {
    ClusterSetup cluster = {};
    std::vector<TopicSetup> topics = {};
    std::vector<ProducerSetup> producers = {};
    std::vector<ConsumerSetup> consumers = {};
    std::vector<PipelineSetup> pipelines = {};
    std::vector<NodeSetup> nodes = {};
    bool elr = true;                       // eligible.leader.replicas.version >= 1 (KIP-966)
    std::int32_t transaction_version = 2;  // transaction.version
    bool verifies_transactions = true;     // transaction.partition.verification.enable
    std::string reader = std::string(kFinalReader);    // The consumer of the final check.
    sim::Duration date_shift = sim::Duration::zero();  // From 1 January 2026 to the start.
    bool has_real_clients = false;                     // They emit no facts about their groups.
    /// False if only the facts count that real nodes show: see without_nodes.h.
    bool sees_nodes = true;
    /// Empty with KRaft. Otherwise the brokers are those of Kafka 3.9, and none is a voter.
    std::vector<ZooKeeperSetup> zookeepers = {};
    std::vector<ServiceLimit> limits = {};
    /// Returns the value of any key as in a file of properties, or an empty text if it has none.
    /// `name` is that of the topic or client. For explanations only: no verdict depends on it.
    std::function<std::string(KeyOwner owner, std::string_view name, std::string_view key)>
        value_of = [](KeyOwner, std::string_view, std::string_view) { return std::string(); };

    bool has_zookeeper() const { return !zookeepers.empty(); }

    /// Returns null if the name is unknown.
    const TopicSetup* topic(std::string_view name) const;
    const TopicSetup* topic_at(std::int32_t node, std::string_view name) const;
    const ProducerSetup* producer(std::string_view name) const;
    const ConsumerSetup* consumer(std::string_view name) const;
    /// Returns null if no pipeline has this group.
    const PipelineSetup* pipeline(std::string_view group) const;

    /// Returns true for a broker, a controller or a server of ZooKeeper.
    bool is_node(std::string_view process) const;

    /// Returns "orders-0", "orders-1" and so on; nothing for an unknown topic.
    std::vector<std::string> partitions_of(std::string_view name) const;
    /// Returns the name of its process, or "broker-7" for an unknown node.
    std::string node_name(std::int32_t id) const;
};

}  // namespace assize::checkers
