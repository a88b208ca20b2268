#pragma once

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/values.h"
#include "scenarios/audit/reported_state.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::audit {

inline constexpr sim::Duration kOneSecond = sim::Duration::seconds(1);

enum class Format : std::uint8_t {
    kServerProperties,
    kCompose,
    kStrimzi,
    kHelmValues,         // The values of Bitnami's Helm chart.
    kTopicDescriptions,  // The output of `kafka-topics --describe`.
    kJavaClient,
    kLibrdkafka,
    kSpringBoot,
    kLiveCluster,
    kKubernetes,
    kTerraform,  // Amazon MSK in the output of `terraform show -json`.
    kLogDirs,    // The output of `kafka-log-dirs --describe`.
    kBrokerList,
    kQuorum,  // The output of `kafka-metadata-quorum describe`.
};

/// An input of the audit: a file, or the bootstrap servers of a live cluster.
struct Source {
    std::string path;
    Format format;
};

/// A sentence about something that the audit assumed or ignored.
struct Note {
    /// Says which results of the audit the assumed or ignored event could change: data loss,
    /// outages, or no result. The most serious value comes first.
    enum class Weight : std::uint8_t { kLoss, kOutage, kNone };
    Weight weight;
    std::string text;
    std::string path = {};  // Empty if the note is not about a file.
    int line = 0;           // Lines count from 1. The value 0 means the whole file.
    /// True if the inputs may not describe one cluster. The audit then cannot pass.
    bool doubts_cluster = false;
    /// The part of the cluster's state that the note makes up, so that the table can be simulated.
    enum class Guess : std::uint8_t { kNone, kBrokers, kRacks, kHealth };
    Guess guess = Guess::kNone;
};

struct KafkaVersion {
    int major = 4;
    int minor = 4;
    auto operator<=>(const KafkaVersion&) const = default;
    std::string text() const { return std::to_string(major) + "." + std::to_string(minor); }
};

/// The first release in which a new cluster has eligible leader replicas (ELR).
/// Source: EligibleLeaderReplicasVersion.
inline constexpr KafkaVersion kFirstWithEligibleLeaders{4, 1};

/// Says when a node without a persistent volume loses its files. Each value also includes the
/// values above it. For example, with kLostHost the files are also lost when the container is
/// replaced.
enum class ErasedBy : std::uint8_t {
    kNewContainer,  // When the container is replaced. A restarted container keeps its files.
    kLostHost,      // When the host is lost. Kubernetes then replaces the pod and its emptyDir.
    kEachRestart,   // At every restart, as for a tmpfs or the file system of a pod's container.
};

struct Node {
    std::int32_t id;
    model::config::ProcessRoles roles = model::config::ProcessRoles::kBroker;
    std::optional<std::string> rack = std::nullopt;
    bool has_volume = true;  // If false, `erased_by` says when the node loses its files.
    model::config::Settings config = {};  // Only the keys that the user has set.
    ErasedBy erased_by = ErasedBy::kNewContainer;
    /// The id in the node's settings. It differs from `id` if the node stands for another one.
    std::optional<std::int32_t> given_id = std::nullopt;

    bool is_broker() const { return roles != model::config::ProcessRoles::kController; }
    bool is_controller() const { return roles != model::config::ProcessRoles::kBroker; }
    bool is_combined() const { return is_broker() && is_controller(); }
};

struct Topic {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = 1;
    /// The broker ids of each partition's replicas. Empty if the assignment is unknown.
    std::vector<std::vector<std::int32_t>> assignment = {};
    model::config::Settings config = {};
    std::string path = {};  // The file that defines the topic. Empty for a live cluster.
    int line = 0;
};

/// A producer or a consumer.
struct Client {
    /// If this librdkafka setting is "true", librdkafka stores the offset of a record before the
    /// application processes the record. An automatic commit can then include an unprocessed
    /// record. This is the only key in `config` that the Java client does not have.
    static constexpr const char* kAutoOffsetStore = "enable.auto.offset.store";

    model::config::Scope scope;  // kProducer or kConsumer.
    std::size_t source;          // Index in Deployment::sources.
    /// The settings, under the key names of the Java client. They include the defaults of the
    /// client's own library where these differ from the Java defaults.
    model::config::Settings config = {};
};

/// A configuration change, written in the syntax of one of the user's files.
struct Edit {
    enum class Kind : std::uint8_t {
        kReplace,  // `text` replaces `lines` lines, starting at `line`.
        kInsert,   // `text` is inserted after `line`.
        kManual,   // `text` is a command or an instruction, because no file contains the setting.
    };
    Kind kind;
    std::string text;  // Complete lines with their indentation. The last line has no line feed.
    std::string path = {};
    int line = 0;
    int lines = 1;
    bool operator==(const Edit&) const = default;
};

/// A template for an edit, which is filled in when a setting changes. Its text can contain these
/// placeholders:
/// - `{value}` is the new value.
/// - `{key}` is the key.
/// - `{KEY}` is the key as it is spelled in the name of an environment variable.
/// - `{TOPIC=2}` is the replication factor of the topic TOPIC, which is currently 2.
struct Place {
    Edit edit;
    /// For an edit that sets a node count, the number of nodes that are defined elsewhere, for
    /// example in other node pools. The edit writes the new total minus this number.
    std::int32_t counted_elsewhere = 0;
    /// A hash of the lines that the edit replaces, from fingerprint_of(). The lines themselves are
    /// not stored, because they could contain a secret.
    std::optional<std::size_t> replaced = std::nullopt;
    bool operator==(const Place&) const = default;

    /// Returns this place with `{value}` filled in.
    Place with(const std::string& value) const {
        Place filled = *this;
        filled.edit.text.replace(edit.text.find("{value}"), 7, value);
        return filled;
    }
};

/// The part of a file that configures some nodes, a topic or a client.
struct Section {
    model::config::Scope scope;
    std::string topic = {};  // Set only if `scope` is kTopic.
    /// The places to edit, by Change::key. A change edits all places that have its key.
    std::multimap<std::string, Place> places = {};
    /// The place at which to add a Kafka setting whose key is not in `places`.
    std::optional<Place> for_other_keys = std::nullopt;
};

/// A value, and the place to change it. If the value is a default, the edit adds it to the file.
template <class T>
struct Placed {
    T value = {};
    Place place = {{Edit::Kind::kManual, ""}};
    bool operator==(const Placed&) const = default;
};

/// The kind of address that a broker advertises to its clients. Later values are worse.
enum class Advertised : std::uint8_t {
    kUnknown,     // A script or an unresolved variable determines the address.
    kOwnName,     // A name or a fixed address that belongs to one broker.
    kPodAddress,  // The IP address of the pod or container, which changes when it is replaced.
    kShared,      // Several brokers advertise the same host and port.
    kLoopback,    // An address that works only on the broker's host, such as localhost.
};

/// Describes how the brokers of one StatefulSet or Compose service are started, stopped and
/// reached. Their volumes are described by Node::has_volume and
/// Deployment::zookeepers_have_volumes.
struct Orchestration {
    std::string name = {};
    bool is_kubernetes = false;  // If false, there are no probes and no minReadySeconds.
    /// A probe is listed only if it fails until the broker has opened its port.
    std::optional<ProbePlan> liveness_probe = std::nullopt;
    std::optional<ProbePlan> startup_probe = std::nullopt;
    bool has_readiness_probe = false;
    Placed<std::int32_t> min_ready_seconds = {};
    Placed<std::int32_t> grace_period_seconds = {};  // The time between SIGTERM and SIGKILL.
    Placed<Advertised> advertised = {};
    bool has_one_listener = true;  // True if the brokers also use `advertised` to reach each other.
    bool has_rolling_update = false;  // True if a StatefulSet replaces several pods in turn.
    bool has_remote_clients = false;  // True if clients run in other containers.
    /// Sets the failureThreshold of the startup probe, and adds the probe if it is missing.
    Place startup_threshold = {};
    bool operator==(const Orchestration&) const = default;

    /// Returns the time after which a probe kills a broker that has not opened its port.
    std::int64_t seconds_to_start() const {
        const auto& probe = startup_probe ? startup_probe : liveness_probe;
        if (!probe) return INT32_MAX;
        return (probe->initial_delay + probe->period * (probe->failure_threshold - 1)) / kOneSecond;
    }
    /// Returns true if the advertised address can fail. A loopback address works for clients on the
    /// same host, and the other clients can use a second listener.
    bool has_weak_address() const {
        if (advertised.value == Advertised::kLoopback)
            return has_one_listener && has_remote_clients;
        return advertised.value > Advertised::kOwnName;
    }
};

/// The user's Kafka cluster and its clients, as far as the audit's inputs describe them.
/// Invariant: a deployment contains no secrets.
struct Deployment {
    std::vector<Source> sources = {};
    /// The Kafka release, or std::nullopt if no input specifies the release.
    std::optional<KafkaVersion> version = std::nullopt;
    /// The brokers and controllers. The list is empty if the inputs describe only clients or
    /// topics.
    std::vector<Node> nodes = {};
    std::int32_t zookeepers = 0;  // The number of ZooKeeper servers. It is 0 in KRaft mode.
    bool zookeepers_have_volumes = true;
    std::vector<Topic> topics = {};  // Includes the internal topics if an input lists them.
    std::vector<Client> clients = {};
    std::vector<Note> assumed = {};
    std::vector<Note> ignored = {};
    std::vector<Section> sections = {};  // The editable parts of the files, which edits_of() uses.
    /// Files that were read because an input depends on them, such as .env.
    std::set<std::string> side_files = {};
    /// The metadata version or inter-broker protocol version, if an input pins it to a release.
    std::optional<KafkaVersion> metadata_version = std::nullopt;
    /// Says when a ZooKeeper server without a volume loses its files. If the servers differ, this
    /// field holds the worst case.
    ErasedBy zookeepers_erased_by = ErasedBy::kNewContainer;
    /// The values that the user has set, by their key in [cluster.zookeeper]. Times are in ms.
    std::map<std::string, std::int64_t> zookeeper_config = {};
    bool has_known_defaults = true;  // False if the sources describe topics, but no broker.
    std::vector<Orchestration> orchestrations = {};  // Only Kubernetes and Compose provide them.
    std::optional<std::int32_t> stated_brokers = std::nullopt;  // The value of --brokers.
    bool has_assumed_racks = false;  // True if some Node::rack is a guess.
    /// Requests for the values that were assumed to be safe, although an unsafe value is usual too.
    /// Each request names the file or the option that gives the value. While a request is open, the
    /// audit cannot pass.
    std::set<std::string> questions = {};
    ReportedState state = {};

    /// Returns the release that determines which features are enabled. This is the older of
    /// `version` and `metadata_version`.
    KafkaVersion feature_version() const {
        return std::min(version.value_or(KafkaVersion()),
                        metadata_version.value_or(KafkaVersion()));
    }
    /// Returns true if the cluster uses eligible leader replicas (ELR).
    bool has_eligible_leaders() const {
        return zookeepers == 0 && feature_version() >= kFirstWithEligibleLeaders;
    }
    bool has_only_combined_nodes() const {
        return !nodes.empty() && std::ranges::all_of(nodes, &Node::is_combined);
    }
    /// Returns the ids of all brokers that appear in the replica assignments of the topics.
    std::set<std::int32_t> brokers_with_replicas() const {
        std::set<std::int32_t> ids;
        for (const Topic& topic : topics) {
            for (const auto& replicas : topic.assignment)
                ids.insert(replicas.begin(), replicas.end());
        }
        return ids;
    }
    /// Returns brokers_with_replicas() and the brokers of `state`.
    std::set<std::int32_t> named_brokers() const {
        std::set<std::int32_t> ids = brokers_with_replicas();
        for (const auto& [id, broker] : state.brokers) {
            if (broker.is_running || !state.voters.contains(id)) ids.insert(id);
        }
        return ids;
    }
};

/// A change of one setting of a deployment.
struct Change {
    /// The following constants are values for `key` that are not real Kafka settings.
    /// kReplicationFactor has the scope kTopic, and the other constants have the scope kBroker.
    static constexpr const char* kReplicationFactor = "replication.factor";
    /// Whether the nodes have persistent volumes. The value is "true" or "false".
    static constexpr const char* kVolumes = "volumes";
    static constexpr const char* kBrokers = "brokers";  // The number of brokers.
    /// The number of controllers or ZooKeeper servers.
    static constexpr const char* kVoters = "voters";
    /// The number of racks that the nodes are spread over. With the scope kTopic, the number of
    /// racks that the replicas are spread over.
    static constexpr const char* kRacks = "racks";
    /// The release whose features the cluster has. The changed cluster always uses KRaft.
    static constexpr const char* kRelease = "release";
    /// The following keys change an Orchestration. Times are in seconds.
    static constexpr const char* kGracePeriod = "grace.period";
    static constexpr const char* kMinReady = "minReadySeconds";
    static constexpr const char* kStartupProbe = "startupProbe";  // The time that it allows.
    static constexpr const char* kAdvertised = "advertised.address";

    model::config::Scope scope;  // kBroker, kTopic, kProducer or kConsumer.
    /// The name of the setting in Kafka. A client setting uses the name from the Java client.
    std::string key;
    std::string present;
    std::string proposed;
    std::vector<std::string> topics = {};  // The topics to change, if `scope` is kTopic.
    bool operator==(const Change&) const = default;
};

}  // namespace assize::scenarios::audit
