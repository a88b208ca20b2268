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

#include "model/config/key_facts.h"
#include "model/config/values.h"

namespace assize::scenarios::audit {

enum class Format : std::uint8_t {
    kServerProperties,
    kCompose,
    kStrimzi,
    kHelmValues,         // Of Bitnami's chart.
    kTopicDescriptions,  // The output of `kafka-topics --describe`.
    kJavaClient,
    kLibrdkafka,
    kSpringBoot,
    kLiveCluster,
};

/// A file, or the bootstrap servers of a live cluster.
struct Source {
    std::string path;
    Format format;
};

/// A sentence about something that the audit assumed or ignored.
struct Note {
    /// The effect that it can have on the answer, the largest first.
    enum class Weight : std::uint8_t { kLoss, kOutage, kNone };
    Weight weight;
    std::string text;
    std::string path = {};  // Empty: of no file.
    int line = 0;           // From 1; 0: the whole file.
};

struct KafkaVersion {
    int major = 4;
    int minor = 4;
    auto operator<=>(const KafkaVersion&) const = default;
    std::string text() const { return std::to_string(major) + "." + std::to_string(minor); }
};

struct Node {
    std::int32_t id;
    model::config::ProcessRoles roles = model::config::ProcessRoles::kBroker;
    std::optional<std::string> rack = std::nullopt;
    bool has_volume = true;               // False: see Deployment::erased_by.
    model::config::Settings config = {};  // Only the keys that the user has set.

    bool is_broker() const { return roles != model::config::ProcessRoles::kController; }
    bool is_controller() const { return roles != model::config::ProcessRoles::kBroker; }
    bool is_combined() const { return is_broker() && is_controller(); }
};

struct Topic {
    std::string name;
    std::int32_t partitions = 1;
    std::int16_t replication_factor = 1;
    std::vector<std::vector<std::int32_t>> assignment = {};  // By partition. Empty: not known.
    model::config::Settings config = {};
};

/// A producer or a consumer.
struct Client {
    /// The one key of `config` that Java lacks. If it is "true", librdkafka stores the offset of a
    /// record before the application processes it, and an automatic commit can include it.
    static constexpr const char* kAutoOffsetStore = "enable.auto.offset.store";

    model::config::Scope scope;  // kProducer or kConsumer.
    std::size_t source;          // Index in Deployment::sources.
    /// Under the keys of the Java client, with those defaults of its own library that differ.
    model::config::Settings config = {};
};

/// A change in the syntax of a user's file.
struct Edit {
    enum class Kind : std::uint8_t {
        kReplace,  // `text` replaces `lines` lines, from `line` on.
        kInsert,   // `text` follows `line`.
        kManual,   // `text` is a command or an instruction, since no file has the setting.
    };
    Kind kind;
    std::string text;  // Whole lines with their indentation, without the last line feed.
    std::string path = {};
    int line = 0;
    int lines = 1;
    bool operator==(const Edit&) const = default;
};

/// An edit that waits for its setting. In its text, `{value}` stands for the value, `{key}` for the
/// key, `{KEY}` for the key as a part of a variable's name, and `{TOPIC=2}` for the replication
/// factor of that topic, which is 2 now.
struct Place {
    Edit edit;
    std::int32_t counted_elsewhere = 0;  // Is subtracted from a number of nodes.
    /// fingerprint_of() the lines that it replaces, whose text could have a secret.
    std::optional<std::size_t> replaced = std::nullopt;
};

/// The part of a file that configures some nodes, a topic or a client.
struct Section {
    model::config::Scope scope;
    std::string topic = {};                              // For kTopic.
    std::multimap<std::string, Place> places = {};       // By Change::key. All of a key are edited.
    std::optional<Place> for_other_keys = std::nullopt;  // Only for Kafka's keys.
};

/// The events that empty the disk of a node without a volume. Each includes the earlier ones.
enum class ErasedBy : std::uint8_t {
    kNewContainer,  // A container that is only restarted keeps its files.
    kLostHost,      // Kubernetes then replaces the pod, and with it its emptyDir.
    kEachRestart,   // The files are in memory.
};

/// A user's Kafka and its clients, as far as the sources tell. Invariant: it holds no secret.
struct Deployment {
    std::vector<Source> sources = {};
    std::optional<KafkaVersion> version = std::nullopt;  // None: no source tells.
    std::vector<Node> nodes = {};                        // Empty: only clients or topics are known.
    std::int32_t zookeepers = 0;                         // 0: KRaft.
    bool zookeepers_have_volumes = true;
    std::vector<Topic> topics = {};  // With the internal ones, if a source lists them.
    std::vector<Client> clients = {};
    std::vector<Note> assumed = {};
    std::vector<Note> ignored = {};
    std::vector<Section> sections = {};     // For edits_of().
    std::set<std::string> side_files = {};  // Were read because of a source, as .env is.
    /// The release whose metadata or protocol the cluster still uses, if a source pins it.
    std::optional<KafkaVersion> metadata_version = std::nullopt;
    ErasedBy erased_by = ErasedBy::kNewContainer;  // For the weakest node.
    bool has_known_defaults = true;  // False if the sources describe topics, but no broker.

    /// Returns the release whose features the cluster has.
    KafkaVersion feature_version() const {
        return std::min(version.value_or(KafkaVersion()),
                        metadata_version.value_or(KafkaVersion()));
    }
    /// Source: EligibleLeaderReplicasVersion; a new cluster has them from metadata version 4.1.
    bool has_eligible_leaders() const {
        return zookeepers == 0 && feature_version() >= KafkaVersion{4, 1};
    }
    bool has_only_combined_nodes() const {
        return !nodes.empty() && std::ranges::all_of(nodes, &Node::is_combined);
    }
    /// Returns the ids of the brokers that the assignments of the topics name.
    std::set<std::int32_t> brokers_with_replicas() const {
        std::set<std::int32_t> ids;
        for (const Topic& topic : topics) {
            for (const auto& replicas : topic.assignment)
                ids.insert(replicas.begin(), replicas.end());
        }
        return ids;
    }
};

/// A change of one setting of a deployment.
struct Change {
    /// Keys that are not Kafka's. The first has scope kTopic, the others kBroker.
    static constexpr const char* kReplicationFactor = "replication.factor";
    static constexpr const char* kVolumes = "volumes";  // "true" or "false"
    static constexpr const char* kBrokers = "brokers";  // Their number.
    static constexpr const char* kVoters = "voters";    // Controllers, or ZooKeeper servers.
    /// The number of racks that the nodes are spread over, or with kTopic the replicas.
    static constexpr const char* kRacks = "racks";

    model::config::Scope scope;  // kBroker, kTopic, kProducer or kConsumer.
    std::string key;             // Kafka's, and for a client that of Java.
    std::string present;
    std::string proposed;
    std::vector<std::string> topics = {};  // For kTopic.
    bool operator==(const Change&) const = default;
};

}  // namespace assize::scenarios::audit
