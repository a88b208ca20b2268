#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/service_limit.h"
#include "model/events/names.h"
#include "sim/trace.h"

namespace assize::checkers {

// The parts of a run's configuration that determine which guarantees Kafka gives. All values are
// the effective values, with defaults applied.

using model::kCommittedReader;

/// The name of the process that reads all partitions at the end of a run.
inline constexpr std::string_view kFinalReader = "reader-1";

struct TopicSetup {
    std::string name;
    std::int32_t partitions = 1;
    std::int32_t replication_factor = 3;
    std::int32_t min_insync_replicas = 1;
    bool unclean_leader_election = false;
    /// If unset, the operating system decides when to flush.
    std::optional<std::int64_t> flush_messages = std::nullopt;
    std::optional<std::int64_t> retention_ms = std::nullopt;     // Unlimited if unset.
    std::optional<std::int64_t> retention_bytes = std::nullopt;  // Unlimited if unset.
    bool deletes = true;  // True if cleanup.policy contains "delete".
    bool compacts = false;
    std::int32_t max_message_bytes = 1'048'588;                       // max.message.bytes
    sim::Duration delete_retention = sim::Duration::seconds(86'400);  // delete.retention.ms
    /// The other keys that decide whether a deletion is due (see DueDeletions).
    std::map<std::string, std::string, std::less<>> deletion_settings = {
        {"message.timestamp.type", "CreateTime"}, {"compression.type", "producer"}};
    std::set<std::string, std::less<>> own_keys = {};  // For these, no default of a broker applies.
    /// True if a real client has created the topic, so that only the cluster has named its
    /// settings.
    bool is_reported = false;

    bool operator==(const TopicSetup&) const = default;
};

struct ProducerSetup {
    std::string name;        // The name of the process, such as "producer-1".
    std::int32_t acks = -1;  // 0, 1 or -1. The value -1 means acks=all.
    std::int64_t retries = 2147483647;
    std::int32_t max_in_flight = 5;
    bool enable_idempotence = false;
    sim::Duration max_block = sim::Duration::seconds(60);
    sim::Duration delivery_timeout = sim::Duration::seconds(120);
    std::string transactional_id = {};  // Empty if the producer does not use transactions.
    sim::Duration transaction_timeout = sim::Duration::seconds(60);
    sim::Duration request_timeout = sim::Duration::seconds(30);
    sim::Duration linger = sim::Duration::milliseconds(5);
    std::int32_t max_request_size = 1'048'576;
    sim::Duration metadata_max_age = sim::Duration::seconds(300);  // metadata.max.age.ms
    /// The size in bytes of the largest record value that the application sends.
    std::int32_t largest_value = 0;
    /// True for a real client. Only acks, idempotence and the transactional id are known for a real
    /// client, because its requests do not show the other settings.
    bool is_real = false;
    /// A copy of the application, or a service, in which a real producer has run.
    struct Program {
        std::string name;
        sim::EventId after;  // The last event before the program's first request for this producer.
        bool operator==(const Program&) const = default;
    };
    std::vector<Program> programs = {};  // A transactional id can move to another program.

    bool operator==(const ProducerSetup&) const = default;
};

/// When a consumer's application commits the offset of a record.
enum class CommitTime : std::uint8_t {
    kNever,
    kBeforeProcessing,  // The application commits first, and then processes the record.
    kAfterProcessing,
    /// With enable.auto.commit, the consumer commits the offsets of the records that earlier calls
    /// to poll() returned.
    kAutomatic,
};

/// The settings of a consumer that is a member of a group.
struct MembershipSetup {
    std::string group;  // group.id
    CommitTime commits = CommitTime::kAfterProcessing;
    /// True if the application processes all records from one poll() before it calls poll() again.
    /// False if the application keeps polling while it processes records.
    bool processes_before_poll = true;
    sim::Duration session_timeout = sim::Duration::seconds(45);
    sim::Duration max_poll_interval = sim::Duration::seconds(300);
    /// The time to process one record, without faults.
    sim::Duration processing = sim::Duration::zero();
    /// The time to process max.poll.records records, without faults.
    sim::Duration longest_processing = sim::Duration::zero();
    sim::Duration metadata_max_age = sim::Duration::seconds(300);  // metadata.max.age.ms
    /// True if the session timeout is within the range that the brokers allow.
    bool is_session_timeout_valid = true;
    /// True if all assignors of the consumer are cooperative (KIP-429).
    bool is_cooperative = false;
    /// False if the application commits offsets without their leader epoch (KIP-320). For a
    /// pipeline, false also means that a worker does not save the leader epochs of its outputs. The
    /// next owner of the partition then restores its state without these epochs.
    bool commits_leader_epoch = true;
    bool offsets_in_zookeeper = false;  // offsets.storage
    bool is_classic = false;  // True if the member is known to use group.protocol=classic.

    bool operator==(const MembershipSetup&) const = default;
};

struct ConsumerSetup {
    std::string name;  // The name of the process, such as "consumer-1".
    std::vector<std::string> topics = {};
    bool from_earliest = true;  // True for auto.offset.reset=earliest, and false for latest.
    /// The consumer's group settings. std::nullopt if the consumer uses assign() instead of a
    /// group.
    std::optional<MembershipSetup> membership = std::nullopt;
    bool reads_committed = false;  // isolation.level
    bool rebootstraps = true;      // metadata.recovery.strategy
    std::string rack = {};         // client.rack
    /// metadata.recovery.rebootstrap.trigger.ms
    sim::Duration rebootstrap_trigger = sim::Duration::seconds(300);
    /// True if auto.offset.reset is a duration. `from_earliest` is then false.
    bool resets_by_duration = false;
    bool is_real = false;  // True for a real client, for which only the isolation level is known.
    /// The groups that the requests of a real client have named. Fetch requests name no group.
    std::set<std::string> real_groups = {};
    sim::Instant first_fetch = sim::Instant::never();  // Set only for a real client.

    bool operator==(const ConsumerSetup&) const = default;
};

/// An application that consumes records and writes one output record for each input record. Each of
/// its processes has a ConsumerSetup and a ProducerSetup with the same name.
struct PipelineSetup {
    std::string group;                 // The group.id of the pipeline's consumers.
    std::vector<std::string> workers;  // The names of the pipeline's processes.
    std::vector<std::string> inputs;   // The input topics.
    std::string output;                // The output topic.
    /// True if the offsets are committed in the same transaction as the output. False if the
    /// consumer commits them separately.
    bool offsets_in_transaction = true;
    /// True if the offsets in a transaction are sent with the identity of the group member
    /// (KIP-447).
    bool names_member = true;

    bool operator==(const PipelineSetup&) const = default;
};

/// The timeouts that a node has to enforce.
struct NodeTimeouts {
    sim::Duration replica_lag_time_max;
    sim::Duration broker_session_timeout;
    sim::Duration consumer_session_timeout;  // group.consumer.session.timeout.ms
    /// The interval between checks for transactions that have timed out.
    sim::Duration transaction_check_interval;
    /// The drift of the slower of the node's two clocks, in parts per billion. Never positive.
    std::int64_t slowest_drift_ppb = 0;
    /// The times for which the node must keep state that is not used.
    sim::Duration producer_id_expiration = sim::Duration::zero();
    sim::Duration transactional_id_expiration = sim::Duration::zero();
    sim::Duration offsets_retention = sim::Duration::zero();

    bool operator==(const NodeTimeouts&) const = default;
};

/// A node of the cluster.
struct NodeSetup {
    std::int32_t id;
    std::string name;  // The name of the process, such as "broker-1" or "controller-101".
    bool is_broker = true;
    bool is_voter = false;  // True if the node votes in the metadata quorum.
    /// The amount by which the node's wall clock is ahead at the start of the run, and the clock's
    /// drift in parts per billion.
    sim::Duration clock_ahead = sim::Duration::zero();
    std::int64_t clock_drift_ppb = 0;
    std::string rack = {};  // broker.rack
    /// The settings of each topic with this node's defaults applied. Empty if the node has no
    /// settings of its own.
    std::vector<TopicSetup> topics = {};
    /// The timeouts that the checkers expect the node to enforce without delay. std::nullopt if the
    /// scenario configures the speed of the node's disk or processor, because the node may then act
    /// arbitrarily late.
    std::optional<NodeTimeouts> timeouts = std::nullopt;

    bool operator==(const NodeSetup&) const = default;
};

/// A server of the ZooKeeper ensemble.
struct ZooKeeperSetup {
    std::int32_t id;
    std::string name;  // The name of the process, such as "zookeeper-1".
    /// False if the scenario configures the speed of the server's clock, disk or processor. The
    /// server may then expire sessions early or late.
    bool keeps_time = true;

    bool operator==(const ZooKeeperSetup&) const = default;
};

/// The configuration of all brokers and controllers.
struct ClusterSetup {
    sim::Duration heartbeat_interval = sim::Duration::seconds(2);  // broker.heartbeat.interval.ms
    sim::Duration session_timeout = sim::Duration::seconds(9);     // broker.session.timeout.ms
    sim::Duration replica_lag_time_max = sim::Duration::seconds(30);
    std::optional<std::int64_t> retention_ms = 604'800'000;      // log.retention.ms
    std::optional<std::int64_t> retention_bytes = std::nullopt;  // log.retention.bytes
    bool rebalances_leaders = true;                              // auto.leader.rebalance.enable
    sim::Duration imbalance_check_interval = sim::Duration::seconds(300);
    sim::Duration transaction_max_timeout = sim::Duration::seconds(900);
    sim::Duration offsets_retention = sim::Duration::seconds(604'800);
    sim::Duration zookeeper_tick = sim::Duration::seconds(2);  // tickTime
    /// False if unclean.leader.election.enable is off in the defaults of every node. The internal
    /// topics use these defaults.
    bool may_elect_uncleanly = true;
    bool downgrades_groups = true;  // group.consumer.migration.policy

    /// Returns true if a broker's session expires before the broker sends its next heartbeat.
    bool has_too_rare_heartbeats() const { return heartbeat_interval >= session_timeout; }

    bool operator==(const ClusterSetup&) const = default;
};

/// The kinds of components that a Kafka setting can belong to.
enum class KeyOwner : std::uint8_t { kBrokers, kTopic, kProducer, kConsumer };

/// An address that a broker advertises to a client, and at which that client cannot reach it.
struct WrongAddress {
    std::string client;  // The name of a process. It can be another broker.
    std::int32_t broker;
    std::string address;   // "localhost:9092"
    std::string proposed;  // The broker's advertised.listeners with the right addresses.

    /// Returns "broker-1, which advertises ...".
    std::string broker_in_words() const;
};

/// A request of the scenario's operator or of a real client that can make a deletion due.
struct AdminRequest {
    enum class Kind : std::uint8_t { kDeleteRecords, kDeleteTopic, kSetTopicKey, kSetBrokerKey };
    Kind kind;
    std::string name;  // The partition, the topic, or the id of a broker. Empty for all brokers.
    std::string key = {};                             // Empty for all keys.
    std::optional<std::string> value = std::nullopt;  // The default if unset.
    std::int64_t before = -1;  // The first offset to keep, or -1 for the high watermark.
    sim::Instant began = sim::Instant::origin();
    sim::Instant ended = sim::Instant::never();
    bool has_succeeded = false;  // If false, the request may still take effect at any time.
};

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
    /// The name of the consumer that reads all partitions at the end of the run.
    std::string reader = std::string(kFinalReader);
    /// The calendar date at which the run starts, as the time since 1 January 2026.
    sim::Duration date_shift = sim::Duration::zero();
    bool has_real_clients = false;  // Real clients emit no events about their groups.
    /// A member of a group that belongs to a process of the application or to a service.
    struct RealMember {
        std::string group;
        std::string process;
        sim::Instant since;  // The time of its first request.
    };
    std::map<std::string, RealMember> real_members = {};  // By member id.
    /// A commit of a real client that has succeeded, with the last events before its request and
    /// before its response.
    struct RealCommit {
        std::int64_t offset;
        sim::EventId began, acknowledged;
        /// If true, `acknowledged` belongs to the EndTxn request, whose markers can come later.
        bool is_transactional = false;
    };
    /// The last one for each group and partition.
    std::map<std::pair<std::string, std::string>, RealCommit> real_commits = {};
    /// False if the checkers may use only the events that can be observed on real nodes. See
    /// without_nodes.h.
    bool sees_nodes = true;
    /// True if the network, the disks, the processors and the starts of nodes are so fast that only
    /// faults and timeouts can make a client wait for a second.
    bool is_timing_known = false;
    /// The ZooKeeper servers. Empty in KRaft mode. In ZooKeeper mode, the brokers behave as in
    /// Kafka 3.9, and no node is a voter.
    std::vector<ZooKeeperSetup> zookeepers = {};
    std::uint16_t controller_port = 0;  // The port on which each voter serves as a controller.
    /// True if some of the nodes with `is_voter` can be observers (KIP-853).
    bool has_dynamic_quorum = false;
    std::vector<ServiceLimit> limits = {};
    std::vector<WrongAddress> wrong_addresses = {};
    /// The settings of a topic without keys of its own, on each broker.
    std::vector<TopicSetup> topic_defaults = {};
    std::vector<AdminRequest> admin_requests = {};  // In the order in which they began.
    /// Returns the value of any setting as it would appear in a properties file, or an empty string
    /// if the setting has no value. `name` is the name of the topic or client.
    std::function<std::string(KeyOwner owner, std::string_view name, std::string_view key)>
        value_of = [](KeyOwner, std::string_view, std::string_view) { return std::string(); };

    bool has_zookeeper() const { return !zookeepers.empty(); }
    /// Returns false for a history that was not made from a plan, and has no `admin_requests`.
    bool knows_requests() const { return !topic_defaults.empty(); }

    /// Returns null if the name is unknown.
    const TopicSetup* topic(std::string_view name) const;
    const TopicSetup* topic_at(std::int32_t node, std::string_view name) const;
    const ProducerSetup* producer(std::string_view name) const;
    const ConsumerSetup* consumer(std::string_view name) const;
    /// Returns null if no pipeline uses this group.
    const PipelineSetup* pipeline(std::string_view group) const;
    /// Returns true if a member of the group uses isolation.level=read_committed.
    bool group_reads_committed(std::string_view group) const;

    /// Returns null if the client can reach the broker at its advertised address.
    const WrongAddress* wrong_address(std::string_view client, std::int32_t broker) const;

    /// Returns true if the process is a broker, a controller or a ZooKeeper server.
    bool is_node(std::string_view process) const;

    /// Returns the partition names of a topic: "orders-0", "orders-1" and so on. The result is
    /// empty for an unknown topic.
    std::vector<std::string> partitions_of(std::string_view name) const;
    /// Returns the process name of a node. For an unknown node, returns a name such as "broker-7".
    std::string node_name(std::int32_t id) const;
};

}  // namespace assize::checkers
