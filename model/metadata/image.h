#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/described_keys.h"
#include "model/config/parse.h"
#include "model/metadata/features.h"
#include "model/metadata/registration.h"
#include "model/metadata/shared.h"
#include "model/security/authorizer.h"
#include "model/security/scram.h"
#include "model/types.h"
#include "model/wire/float64.h"

namespace assize::model::metadata {

/// The order in which Kafka lists entity types: "client-id", "user", "ip".
struct EntityTypeOrder {
    bool operator()(std::string_view a, std::string_view b) const {
        return std::pair(a == "ip", a) < std::pair(b == "ip", b);
    }
};

/// The clients of a quota: a name for each entity type. No name means the default entity.
using QuotaEntity = std::map<std::string, std::optional<std::string>, EntityTypeOrder>;

/// Returns a text such as "user alice and default client-id".
std::string to_string(const QuotaEntity& entity);

/// The quotas of each entity by their key.
using ClientQuotas = std::map<QuotaEntity, std::map<std::string, wire::Float64>>;

/// A user with one of its SCRAM mechanisms, by Kafka's number.
using ScramCredentialKey = std::pair<std::string, std::int8_t>;

using ScramCredentials = std::map<ScramCredentialKey, security::ScramCredential>;

struct TopicImage {
    std::string name;
    Uuid id;
    std::vector<Shared<PartitionRegistration>> partitions = {};  // By partition id, from 0.

    /// Returns null if the partition does not exist.
    const PartitionRegistration* partition(std::int32_t id_of_partition) const;
    bool operator==(const TopicImage&) const = default;
};

/// All topics, indexed by name and by id.
class TopicsImage {
public:
    /// Returns null if the topic does not exist.
    const TopicImage* find(std::string_view name) const;
    const TopicImage* find(const Uuid& id) const;
    const PartitionRegistration* find(const TopicPartition& partition) const;
    const PartitionRegistration* find(const Uuid& topic, std::int32_t partition) const;

    /// Returns the ids, ordered by name.
    const std::map<std::string, Uuid, std::less<>>& ids_by_name() const { return *ids_; }
    const std::map<Uuid, Shared<TopicImage>>& by_id() const { return *topics_; }
    std::size_t size() const { return topics_->size(); }

    /// Requires: neither name nor id exists.
    void add(TopicImage topic);
    /// Requires: the topic exists.
    TopicImage& edit(const Uuid& id);
    void remove(const Uuid& id);

    std::uint64_t digest() const;
    bool operator==(const TopicsImage&) const = default;

private:
    Shared<std::map<std::string, Uuid, std::less<>>> ids_;
    Shared<std::map<Uuid, Shared<TopicImage>>> topics_;
};

/// Type of a configured resource, as numbered on the wire.
enum class ConfigResourceType : std::int8_t {
    kTopic = 2,
    kBroker = 4,  // An empty name means all brokers.
    kBrokerLogger = 8,
    kClientMetrics = 16,
    kGroup = 32,
};
std::string_view to_string(ConfigResourceType type);

struct ConfigResource {
    ConfigResourceType type;
    std::string name;

    auto operator<=>(const ConfigResource&) const = default;
};

/// The state of the cluster at an offset of the metadata log. A value type: copies are cheap
/// because they share unchanged parts, and a copy never changes.
/// Invariant: images of the same prefix of the log are equal on all nodes
/// (`metadata_images_match`).
struct MetadataImage {
    std::optional<LogPosition> applied = std::nullopt;  // The last applied record.
    Shared<std::map<BrokerId, BrokerRegistration>> brokers = {};
    Shared<std::map<BrokerId, ControllerRegistration>> controllers = {};
    TopicsImage topics = {};
    Shared<std::map<ConfigResource, config::Settings>> configs = {};
    Shared<FeatureLevels> features = {};
    Shared<ClientQuotas> client_quotas = {};
    Shared<ScramCredentials> scram_users = {};
    Shared<security::AclSet> acls = {};
    std::int64_t next_producer_id = 0;

    /// Returns the offset after the last applied record.
    Offset end_offset() const;
    /// Returns null if the broker is not registered.
    const BrokerRegistration* broker(BrokerId id) const;
    bool is_active(BrokerId id) const;
    /// Returns the finalized level of a feature, or 0 if it has none.
    std::int16_t feature_level(std::string_view name) const;
    /// Returns the dynamic settings of a resource; empty if there are none.
    const config::Settings& configs_of(const ConfigResource& resource) const;

    bool operator==(const MetadataImage&) const = default;
};

/// Returns the places where the keys of a node are set: its file, and the dynamic settings of all
/// brokers and of its own. They refer to `image` and `file`.
config::BrokerSettings broker_settings(const MetadataImage& image,
                                       const config::BrokerConfig& file);

/// Returns the effective config of a node: `file`, overridden by the dynamic settings of all
/// brokers, and these by its own.
config::BrokerConfig broker_config(const MetadataImage& image, config::BrokerConfig file);

/// Returns the effective config of a topic: broker_config(), overridden by the topic's settings.
config::TopicConfig topic_config(const MetadataImage& image, std::string_view topic,
                                 const config::BrokerConfig& file);

/// Returns a hash of the contents, without the offset. Only parts that changed since the last image
/// are hashed again.
std::uint64_t digest(const MetadataImage& image);

}  // namespace assize::model::metadata
