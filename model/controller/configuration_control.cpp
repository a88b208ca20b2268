#include "model/controller/decisions.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "model/controller/config_rules.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

using metadata::ConfigResource;
using metadata::ConfigResourceType;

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
        const bool is_of_brokers =
            ConfigResourceType(record.resource_type) == ConfigResourceType::kBroker;
        if (record.name != kMinInsyncReplicas || !is_of_brokers) continue;
        if (!record.resource_name.empty()) {
            return refuse(
                ErrorCode::kInvalidConfig,
                "Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
        }
        if (record.resource_name.empty() && !record.value) {
            return refuse(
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
        auto& answer = result.response.responses.emplace_back();
        answer.resource_type = resource.resource_type;
        answer.resource_name = resource.resource_name;
        answer.error_message.reset();
        const ConfigResource name{ConfigResourceType(resource.resource_type),
                                  resource.resource_name};
        const Decision<std::vector<wire::ConfigRecord>> records =
            seen.insert(name).second
                ? alter_resource(view, name, resource)
                : refuse(ErrorCode::kInvalidRequest, "Each resource must appear at most once.");
        if (!records) {
            answer.error_code = records.error().code;
            answer.error_message = records.error().message;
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
