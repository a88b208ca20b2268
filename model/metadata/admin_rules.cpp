#include "model/metadata/admin_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "model/config/dynamic_settings.h"
#include "model/config/key_text.h"
#include "model/config/parse.h"
#include "model/config/ranges.h"
#include "model/config/release.h"
#include "model/metadata/replica_placer.h"
#include "model/metadata/topic_name.h"

namespace assize::model::metadata {

namespace {

using config::Operation;
using config::Scope;
using config::Settings;
using wire::ErrorCode;

constexpr std::size_t kTopicNameMax = 249;
constexpr std::int32_t kAsConfigured = -1;

std::int32_t partitions_to_place(std::int64_t wanted) {
    return static_cast<std::int32_t>(std::min<std::int64_t>(wanted, kNewPartitionsMax + 1));
}

Decision<std::vector<BrokerIds>> manual_placement(const MetadataImage& image,
                                                  const wire::CreateTopicsRequest::Topic& topic,
                                                  UnknownBrokers unknown) {
    if (topic.num_partitions != kAsConfigured || topic.replication_factor != kAsConfigured) {
        return reject(ErrorCode::kInvalidRequest,
                      "A manual partition assignment was specified, but numPartitions or "
                      "replicationFactor was not set to -1.");
    }
    std::map<std::int32_t, BrokerIds> placed;
    for (const auto& assignment : topic.assignments) {
        const BrokerIds replicas = to_broker_ids(assignment.broker_ids);
        std::optional<std::size_t> factor;
        if (!placed.empty()) factor = placed.begin()->second.size();
        TRY(check_assignment(image, replicas, factor, unknown));
        if (!placed.emplace(assignment.partition_index, replicas).second) {
            return reject(ErrorCode::kInvalidReplicaAssignment,
                          fmt::format("Found multiple manual partition assignments for partition "
                                      "{}",
                                      assignment.partition_index));
        }
    }
    if (placed.begin()->first != 0 || placed.rbegin()->first != std::ssize(placed) - 1) {
        return reject(ErrorCode::kInvalidReplicaAssignment,
                      "partitions should be a consecutive 0-based integer sequence");
    }
    std::vector<BrokerIds> placement;
    for (auto& [index, replicas] : placed) placement.push_back(std::move(replicas));
    return placement;
}

/// Departs: remote.log.storage.system.enable has no effect, so no broker has tiered storage.
bool wants_tiered_storage(const Settings& settings) {
    const auto enable = settings.find("remote.storage.enable");
    if (enable == settings.end()) return false;
    const config::KeyDefinition* key = config::find_key(Scope::kTopic, enable->first);
    return config::canonical_text(*key, enable->second) == "true";
}

Decision<void> check_topic_settings(const MetadataImage& image, const config::BrokerConfig& file,
                                    const Settings& settings) {
    const auto valid = config::canonical_settings(file.release, Scope::kTopic, settings);
    if (!valid) return reject(ErrorCode::kInvalidConfig, valid.error().message);
    for (const auto& [name, value] : settings) {
        if (!config::find_key(file.release, Scope::kTopic, name))
            return reject(ErrorCode::kInvalidConfig, "Unknown topic config name: " + name);
    }
    const auto defaults = config::topic_defaults(broker_config(image, file));
    const auto parsed = config::parse_onto(defaults, settings);
    if (!parsed) return reject(ErrorCode::kInvalidConfig, parsed.error().message);
    if (wants_tiered_storage(settings)) {
        return reject(ErrorCode::kInvalidConfig,
                      "Tiered Storage functionality is disabled in the broker. Topic cannot be "
                      "configured with remote log storage.");
    }
    return {};
}

config::Scope scope_of(ConfigResourceType type) {
    switch (type) {
        case ConfigResourceType::kTopic: return config::Scope::kTopic;
        case ConfigResourceType::kClientMetrics: return config::Scope::kClientMetrics;
        case ConfigResourceType::kGroup: return config::Scope::kGroup;
        case ConfigResourceType::kBroker:
        case ConfigResourceType::kBrokerLogger: break;
    }
    return config::Scope::kBroker;
}

Decision<void> apply_change(config::Scope scope,
                            const wire::IncrementalAlterConfigsRequest::Resource::Config& change,
                            config::Settings& settings) {
    const auto operation = config::operation_of(change.config_operation);
    if (!operation) {
        return reject(
            ErrorCode::kUnknownServerError,
            fmt::format("Unknown operation {} on {}", change.config_operation, change.name));
    }
    if (!change.value && operation != Operation::kDelete) {
        return reject(ErrorCode::kInvalidRequest,
                      fmt::format("Null value not supported for : {}", change.name));
    }
    if (apply(scope, *operation, change.name, change.value.value_or(""), settings)) return {};
    return reject(
        ErrorCode::kInvalidConfig,
        fmt::format("Can't {} to key {} because its type is not LIST.",
                    operation == Operation::kAppend ? "APPEND" : "SUBTRACT", change.name));
}

/// Applies the rule of the cluster's kind of controller.
Decision<std::vector<BrokerIds>> place(const MetadataImage& image, const config::BrokerConfig& file,
                                       std::int32_t partitions, std::int32_t factor,
                                       sim::Random& random,
                                       std::optional<ExistingPartitions> existing = std::nullopt) {
    if (file.release == config::Release::k3_9 && !file.places_in_order)
        return place_round_robin(usable_brokers(image), partitions, factor, random, existing);
    return place_replicas(usable_brokers(image), partitions, factor, random,
                          file.places_in_order ? Shuffle::kNo : Shuffle::kYes);
}

}  // namespace

Decision<void> check_topic_name(std::string_view name) {
    const auto invalid = [](std::string why) {
        return reject(ErrorCode::kInvalidTopicException, std::move(why));
    };
    if (name.empty()) return invalid("Topic name is invalid: the empty string is not allowed");
    if (name == "." || name == "..") {
        return invalid(fmt::format("Topic name is invalid: '{}' is not allowed", name));
    }
    if (name.size() > kTopicNameMax) {
        return invalid(
            fmt::format("Topic name is invalid: the length of '{}' is longer than the "
                        "max allowed length {}",
                        name, kTopicNameMax));
    }
    if (is_valid_topic_name(name)) return {};
    return invalid(
        fmt::format("Topic name is invalid: '{}' contains one or more characters other "
                    "than ASCII alphanumerics, '.', '_' and '-'",
                    name));
}

bool names_collide(std::string_view one, std::string_view other) {
    const auto without_dot = [](char c) { return c == '.' ? '_' : c; };
    return std::ranges::equal(one, other, {}, without_dot, without_dot);
}

Decision<void> check_assignment(const MetadataImage& image, const BrokerIds& replicas,
                                std::optional<std::size_t> replication_factor,
                                UnknownBrokers unknown) {
    const auto invalid = [](std::string why) {
        return reject(ErrorCode::kInvalidReplicaAssignment, std::move(why));
    };
    if (replicas.empty()) {
        return invalid("The manual partition assignment includes an empty replica list.");
    }
    if (has_duplicates(replicas)) {
        return invalid("The manual partition assignment includes a broker more than once.");
    }
    for (BrokerId broker : replicas) {
        if (unknown == UnknownBrokers::kAllowed || image.broker(broker)) continue;
        return invalid(
            fmt::format("The manual partition assignment includes broker {}, but no "
                        "such broker is registered.",
                        broker.value()));
    }
    if (replication_factor && replicas.size() != *replication_factor) {
        return invalid(
            fmt::format("The manual partition assignment includes a partition with {} "
                        "replica(s), but this is not consistent with previous "
                        "partitions, which have {} replica(s).",
                        replicas.size(), *replication_factor));
    }
    return {};
}

Decision<std::vector<BrokerIds>> place_new_topic(const MetadataImage& image,
                                                 const config::BrokerConfig& file,
                                                 const wire::CreateTopicsRequest::Topic& topic,
                                                 UnknownBrokers unknown, sim::Random& random) {
    if (!topic.assignments.empty()) return manual_placement(image, topic, unknown);
    if (topic.replication_factor < kAsConfigured || topic.replication_factor == 0) {
        return reject(ErrorCode::kInvalidReplicationFactor,
                      "Replication factor must be larger than 0, or -1 to use the default value.");
    }
    if (topic.num_partitions < kAsConfigured || topic.num_partitions == 0) {
        return reject(ErrorCode::kInvalidPartitions,
                      "Number of partitions was set to an invalid non-positive value.");
    }
    const std::int32_t partitions =
        topic.num_partitions == kAsConfigured ? file.num_partitions : topic.num_partitions;
    const std::int32_t factor = topic.replication_factor == kAsConfigured
                                    ? file.default_replication_factor
                                    : topic.replication_factor;
    return place(image, file, partitions_to_place(partitions), factor, random);
}

Decision<std::vector<BrokerIds>> place_more_partitions(
    const MetadataImage& image, const config::BrokerConfig& file, TopicSize size,
    const wire::CreatePartitionsRequest::Topic& wanted, sim::Random& random) {
    const auto now = static_cast<std::int64_t>(size.partitions);
    if (wanted.count == now) {
        return reject(ErrorCode::kInvalidPartitions,
                      fmt::format("Topic already has {} partition(s).", now));
    }
    if (wanted.count < now) {
        return reject(ErrorCode::kInvalidPartitions,
                      fmt::format("The topic {} currently has {} partition(s); {} would not be an "
                                  "increase.",
                                  wanted.name, now, wanted.count));
    }
    const auto more = wanted.count - now;
    const std::size_t factor = size.replication_factor;
    if (!wanted.assignments) {
        return place(image, file, partitions_to_place(more), static_cast<std::int32_t>(factor),
                     random, ExistingPartitions{size.partitions, size.first_replica});
    }
    if (std::ssize(*wanted.assignments) != more) {
        return reject(ErrorCode::kInvalidReplicaAssignment,
                      fmt::format("Attempted to add {} additional partition(s), but only {} "
                                  "assignment(s) were specified.",
                                  more, wanted.assignments->size()));
    }
    std::vector<BrokerIds> placement;
    for (const auto& assignment : *wanted.assignments) {
        placement.push_back(to_broker_ids(assignment.broker_ids));
        TRY(check_assignment(image, placement.back(), factor));
    }
    return placement;
}

Decision<Settings> settings_of_new_topic(const MetadataImage& image,
                                         const config::BrokerConfig& file,
                                         const wire::CreateTopicsRequest::Topic& topic) {
    Settings settings;
    for (const auto& each : topic.configs) {
        if (!each.value) {
            return reject(ErrorCode::kInvalidConfig,
                          fmt::format("Null value not supported for topic configs: {}", each.name));
        }
        settings.insert_or_assign(each.name, *each.value);
    }
    TRY(check_topic_settings(image, file, settings));
    return settings;
}

std::vector<wire::CreateTopicsResponse::Topic::Config> describe_new_topic(
    const MetadataImage& image, const config::BrokerConfig& file, const Settings& own) {
    std::vector<wire::CreateTopicsResponse::Topic::Config> keys;
    for (const config::DescribedKey& key :
         config::describe_new_topic(own, broker_settings(image, file))) {
        auto& described = keys.emplace_back();
        described.name = key.name;
        described.value = key.value;
        described.config_source = static_cast<std::int8_t>(key.source);
    }
    return keys;
}

Decision<config::Settings> settings_after(
    config::Settings settings, const wire::IncrementalAlterConfigsRequest::Resource& resource) {
    const config::Scope scope = scope_of(ConfigResourceType(resource.resource_type));
    std::set<std::string> names;
    for (const auto& change : resource.configs) {
        if (!names.insert(change.name).second) {
            return reject(ErrorCode::kInvalidRequest,
                          fmt::format("Error due to duplicate config keys: {}", change.name));
        }
        TRY(apply_change(scope, change, settings));
    }
    return settings;
}

Decision<config::Settings> settings_after(const config::Settings&,
                                          const wire::AlterConfigsRequest::Resource& resource) {
    config::Settings settings;
    for (const auto& each : resource.configs) {
        if (!each.value) {
            return reject(ErrorCode::kInvalidRequest,
                          fmt::format("Null value not supported for : {}", each.name));
        }
        settings.insert_or_assign(each.name, *each.value);
    }
    return settings;
}

Decision<void> check_topic_change(const MetadataImage& image, const config::BrokerConfig& file,
                                  const std::string& name, const Settings& settings) {
    if (name.empty())
        return reject(ErrorCode::kInvalidRequest, "Default topic resources are not allowed.");
    TRY(check_topic_name(name));
    if (auto valid = check_topic_settings(image, file, settings); !valid) return valid;
    if (image.topics.find(std::string_view(name))) return {};
    return reject(ErrorCode::kUnknownTopicOrPartition,
                  fmt::format("The topic '{}' does not exist.", name));
}

}  // namespace assize::model::metadata
