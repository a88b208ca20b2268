#pragma once

// The checks of admin requests that are the same in KRaft's controller and in a broker with
// ZooKeeper. `file` is the static configuration of the node that decides.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/broker_config.h"
#include "model/metadata/image.h"
#include "model/metadata/rejection.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "sim/random.h"

namespace assize::model::metadata {

/// Returns the names that a request lists more than once.
template <class Topics>
std::set<std::string> repeated_names(const Topics& topics) {
    std::set<std::string> seen;
    std::set<std::string> repeated;
    for (const auto& topic : topics) {
        if (!seen.insert(topic.name).second) repeated.insert(topic.name);
    }
    return repeated;
}

/// Checks the name of a topic: 1 to 249 letters, digits, '.', '_' or '-', but not "." or "..".
/// Fails: kInvalidTopicException.
Decision<void> check_topic_name(std::string_view name);

/// Returns true if the names are equal once '.' is replaced by '_', as metrics once did.
bool names_collide(std::string_view one, std::string_view other);

// --- Replicas.

/// The functions below place at most one partition more than this. Callers refuse that many.
inline constexpr std::size_t kNewPartitionsMax = 10'000;

/// The treatment of replicas on brokers that are not registered.
enum class UnknownBrokers : std::uint8_t { kRefused, kAllowed };

/// Checks a list of replicas in a request.
/// Fails: kInvalidReplicaAssignment if it is empty, contains duplicates or unknown brokers, or
/// does not have `replication_factor` elements.
Decision<void> check_assignment(const MetadataImage& image, const BrokerIds& replicas,
                                std::optional<std::size_t> replication_factor,
                                UnknownBrokers unknown = UnknownBrokers::kRefused);

/// Returns the replicas of each partition: those in the request, or else from place_replicas(), or
/// with ZooKeeper from place_round_robin().
/// Fails: kInvalidRequest, kInvalidPartitions, kInvalidReplicationFactor,
/// kInvalidReplicaAssignment.
Decision<std::vector<BrokerIds>> place_new_topic(const MetadataImage& image,
                                                 const config::BrokerConfig& file,
                                                 const wire::CreateTopicsRequest::Topic& topic,
                                                 UnknownBrokers unknown, sim::Random& random);

struct TopicSize {
    std::size_t partitions;
    std::size_t replication_factor;  // Partition 0 decides it.
    /// Only with ZooKeeper, where the placement continues from the first replica of partition 0.
    BrokerId first_replica = BrokerId(0);
};
/// Returns the replicas of each partition that is added to a topic.
/// Fails: kInvalidPartitions, kInvalidReplicationFactor, kInvalidReplicaAssignment.
Decision<std::vector<BrokerIds>> place_more_partitions(
    const MetadataImage& image, const config::BrokerConfig& file, TopicSize size,
    const wire::CreatePartitionsRequest::Topic& wanted, sim::Random& random);

// --- Settings.

/// Returns the settings in the request. Fails: kInvalidConfig.
Decision<config::Settings> settings_of_new_topic(const MetadataImage& image,
                                                 const config::BrokerConfig& file,
                                                 const wire::CreateTopicsRequest::Topic& topic);

/// Returns all keys of a new topic with the settings `own`, for the response to CreateTopics.
std::vector<wire::CreateTopicsResponse::Topic::Config> describe_new_topic(
    const MetadataImage& image, const config::BrokerConfig& file, const config::Settings& own);

/// Returns the settings of a resource after its changes. Values are not checked.
/// Fails: kInvalidRequest, kInvalidConfig; kUnknownServerError for an unknown operation.
Decision<config::Settings> settings_after(
    config::Settings settings, const wire::IncrementalAlterConfigsRequest::Resource& resource);
/// Like above for AlterConfigs, which replaces all settings of the resource.
Decision<config::Settings> settings_after(const config::Settings&,
                                          const wire::AlterConfigsRequest::Resource& resource);

/// Checks that a topic exists and can have these settings.
/// Fails: kInvalidRequest, kInvalidTopicException, kInvalidConfig, kUnknownTopicOrPartition.
Decision<void> check_topic_change(const MetadataImage& image, const config::BrokerConfig& file,
                                  const std::string& name, const config::Settings& settings);

}  // namespace assize::model::metadata
