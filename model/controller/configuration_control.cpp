#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <limits>
#include <set>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/parse.h"
#include "model/config/value.h"
#include "model/config/words.h"
#include "model/controller/cluster_view.h"
#include "model/controller/decisions.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

using config::Scope;
using config::Settings;
using metadata::ConfigResource;
using metadata::ConfigResourceType;

Decision<void> invalid_request(std::string message) {
    return reject(ErrorCode::kInvalidRequest, std::move(message));
}

/// The broker that forwards the request has checked the settings against its own file.
Decision<void> check_broker(const ClusterView& view, const std::string& name) {
    if (name.empty()) return {};
    const auto id = config::read_number(name);
    if (!id || *id < 0 || *id > std::numeric_limits<std::int32_t>::max()) {
        return invalid_request(fmt::format("Invalid broker name {}", name));
    }
    const BrokerId broker(static_cast<std::int32_t>(*id));
    if (view.image.broker(broker) || view.image.controllers->contains(broker)) return {};
    return reject(ErrorCode::kBrokerIdNotRegistered,
                  fmt::format("No broker with id {} found.", name));
}

bool is_match(std::string_view text) {
    constexpr std::array kNames = {
        std::string_view("client_instance_id"),    std::string_view("client_id"),
        std::string_view("client_software_name"),  std::string_view("client_software_version"),
        std::string_view("client_source_address"), std::string_view("client_source_port")};
    const auto equals = text.find('=');
    return equals != std::string_view::npos && equals + 1 < text.size() &&
           sim::contains(kNames, config::trimmed(text.substr(0, equals)));
}

Decision<void> check_client_metrics(const std::string& name, const Settings& settings) {
    constexpr std::int64_t kMinInterval = 100;
    constexpr std::int64_t kMaxInterval = 3'600'000;
    if (name.empty()) return invalid_request("Subscription name can't be empty");
    const auto canonical = config::canonical_settings(Scope::kClientMetrics, settings);
    if (!canonical) return invalid_request(canonical.error().message);
    if (const auto interval = canonical->find("interval.ms"); interval != canonical->end()) {
        const std::int64_t number = config::read_number(interval->second).value_or(0);
        if (number < kMinInterval || number > kMaxInterval) {
            return invalid_request(
                fmt::format("Invalid value {} for interval.ms, interval must be between {} and {}",
                            number, kMinInterval, kMaxInterval));
        }
    }
    const auto match = canonical->find("match");
    if (match == canonical->end()) return {};
    for (const std::string_view each : config::Words(match->second, ',')) {
        if (is_match(each)) continue;
        return reject(ErrorCode::kInvalidConfig,
                      fmt::format("Illegal client matching pattern: {}", each));
    }
    return {};
}

/// Returns the broker's limit for a key of groups. `limit` is "min" or "max": that for
/// "consumer.session.timeout.ms" is in "group.consumer.max.session.timeout.ms".
std::optional<std::int64_t> limit_of(std::string_view key, std::string_view limit,
                                     const config::BrokerSettings& broker) {
    const auto dot = key.find('.');
    const std::string name =
        fmt::format("group.{}.{}.{}", key.substr(0, dot), limit, key.substr(dot + 1));
    return config::read_number(config::value_at_broker(name, broker).value_or(""));
}

Decision<void> check_group(const ClusterView& view, const std::string& name,
                           const Settings& settings) {
    if (name.empty()) return invalid_request("Group name can't be empty");
    const auto canonical = config::canonical_settings(Scope::kGroup, settings);
    if (!canonical) return reject(ErrorCode::kInvalidConfig, canonical.error().message);
    const config::BrokerSettings broker = metadata::broker_settings(view.image, view.config);
    for (const auto& [key, text] : *canonical) {
        const auto value = config::read_number(text);
        const auto least = limit_of(key, "min", broker);
        const auto most = limit_of(key, "max", broker);
        if (!value || ((!least || *value >= *least) && (!most || *value <= *most))) continue;
        return reject(
            ErrorCode::kInvalidConfig,
            fmt::format("{} is {}: it must be within the limits of the broker", key, text));
    }
    return {};
}

/// Checks that a resource exists and can have these settings.
/// Source: ControllerConfigurationValidator, QuorumController.ConfigResourceExistenceChecker.
/// Fails: kInvalidRequest, kInvalidTopicException, kInvalidConfig, kUnknownTopicOrPartition,
/// kBrokerIdNotRegistered.
Decision<void> check_settings(const ClusterView& view, const ConfigResource& resource,
                              const Settings& settings) {
    switch (resource.type) {
        case ConfigResourceType::kTopic:
            return check_topic_change(view.image, view.config, resource.name, settings);
        case ConfigResourceType::kBroker: return check_broker(view, resource.name);
        case ConfigResourceType::kClientMetrics:
            return check_client_metrics(resource.name, settings);
        case ConfigResourceType::kGroup: return check_group(view, resource.name, settings);
        case ConfigResourceType::kBrokerLogger: break;
    }
    return invalid_request(
        fmt::format("Unknown resource type {}", static_cast<int>(resource.type)));
}

constexpr std::string_view kMinInsyncReplicas = "min.insync.replicas";

/// Returns the keys that are written again even if their values stay: those of brokers, so that
/// they reload what the values name (KAFKA-14136).
template <class Resource>
std::set<std::string_view> rewritten_keys(const ConfigResource& name, const Resource& resource) {
    std::set<std::string_view> keys;
    if (name.type != ConfigResourceType::kBroker) return keys;
    for (const auto& change : resource.configs) keys.insert(change.name);
    return keys;
}

std::vector<wire::ConfigRecord> differences(const ConfigResource& resource,
                                            const config::Settings& before,
                                            const config::Settings& after,
                                            const std::set<std::string_view>& rewritten) {
    std::vector<wire::ConfigRecord> records;
    std::set<std::string_view> removed = rewritten;
    for (const auto& [key, value] : before) removed.insert(key);
    for (const std::string_view key : removed) {
        if (after.contains(key)) continue;
        records.push_back(to_record(resource, std::string(key), std::nullopt));
    }
    for (const auto& [key, value] : after) {
        const auto old = before.find(key);
        const bool is_unchanged = old != before.end() && old->second == value;
        if (is_unchanged && !rewritten.contains(key)) continue;
        records.push_back(to_record(resource, key, value));
    }
    return records;
}

/// Refuses changes of min.insync.replicas that eligible leader replicas do not allow: the cluster
/// must have a value, and brokers cannot override it.
Decision<void> check_min_insync_replicas(const ClusterView& view,
                                         const std::vector<wire::ConfigRecord>& records) {
    if (!view.elr_enabled()) return {};
    for (const wire::ConfigRecord& record : records) {
        const bool concerns_brokers =
            ConfigResourceType(record.resource_type) == ConfigResourceType::kBroker;
        if (record.name != kMinInsyncReplicas || !concerns_brokers) continue;
        if (!record.resource_name.empty()) {
            return reject(
                ErrorCode::kInvalidConfig,
                "Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
        }
        if (record.resource_name.empty() && !record.value) {
            return reject(
                ErrorCode::kInvalidConfig,
                "Cluster-level min.insync.replicas cannot be removed while ELR is enabled.");
        }
    }
    return {};
}

/// Returns the records that change one resource.
template <class Resource>
Decision<std::vector<wire::ConfigRecord>> alter_resource(const ClusterView& view,
                                                         const ConfigResource& name,
                                                         const Resource& resource) {
    const config::Settings& before = view.image.configs_of(name);
    const auto after = TRY(metadata::settings_after(before, resource));
    auto records = differences(name, before, after, rewritten_keys(name, resource));
    TRY(check_min_insync_replicas(view, records));
    TRY(check_settings(view, name, after));
    return records;
}

/// Clears the eligible leader replicas where min.insync.replicas changes: they depend on the old
/// value.
/// Source: ConfigurationControlManager.createClearElrRecordsAsNeeded.
void clear_eligible_replicas(const ClusterView& view, std::vector<MetadataRecord>& records) {
    if (!view.elr_enabled()) return;
    std::vector<MetadataRecord> cleared;
    for (const MetadataRecord& record : records) {
        const auto* config = std::get_if<wire::ConfigRecord>(&record);
        if (!config || config->name != kMinInsyncReplicas) continue;
        wire::ClearElrRecord clear;  // An empty name means all topics.
        const bool is_topic =
            ConfigResourceType(config->resource_type) == ConfigResourceType::kTopic;
        if (is_topic) clear.topic_name = config->resource_name;
        cleared.emplace_back(clear);
    }
    std::ranges::move(cleared, std::back_inserter(records));
}

template <class Request>
ControllerResult<typename Request::Response> alter_all(const ClusterView& view,
                                                       const Request& request) {
    ControllerResult<typename Request::Response> result;
    std::set<ConfigResource> seen;
    for (const auto& resource : request.resources) {
        auto& response = result.response.responses.emplace_back();
        response.resource_type = resource.resource_type;
        response.resource_name = resource.resource_name;
        response.error_message.reset();
        const ConfigResource name{ConfigResourceType(resource.resource_type),
                                  resource.resource_name};
        const Decision<std::vector<wire::ConfigRecord>> records =
            seen.insert(name).second
                ? alter_resource(view, name, resource)
                : reject(ErrorCode::kInvalidRequest, "Each resource must appear at most once.");
        if (!records) {
            response.error_code = records.error().code;
            response.error_message = records.error().message;
            continue;
        }
        std::ranges::copy(*records, std::back_inserter(result.records));
    }
    if (request.validate_only) result.records.clear();
    if (!result.records.empty()) clear_eligible_replicas(view, result.records);
    return result;
}

}  // namespace

ControllerResult<wire::IncrementalAlterConfigsResponse> incremental_alter_configs(
    const ClusterView& view, const wire::IncrementalAlterConfigsRequest& request) {
    return alter_all(view, request);
}

ControllerResult<wire::AlterConfigsResponse> alter_configs(
    const ClusterView& view, const wire::AlterConfigsRequest& request) {
    return alter_all(view, request);
}

}  // namespace assize::model::controller
