#include "model/controller/config_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>

#include "model/config/key_text.h"
#include "model/config/parse.h"
#include "model/config/value.h"
#include "model/config/words.h"
#include "model/metadata/admin_rules.h"

namespace assize::model::controller {

namespace {

using config::Scope;
using config::Settings;
using metadata::ConfigResource;
using metadata::ConfigResourceType;

Decision<void> invalid_request(std::string message) {
    return refuse(ErrorCode::kInvalidRequest, std::move(message));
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
    return refuse(ErrorCode::kBrokerIdNotRegistered,
                  fmt::format("No broker with id {} found.", name));
}

bool is_match(std::string_view text) {
    constexpr std::array kNames = {
        std::string_view("client_instance_id"),    std::string_view("client_id"),
        std::string_view("client_software_name"),  std::string_view("client_software_version"),
        std::string_view("client_source_address"), std::string_view("client_source_port")};
    const auto equals = text.find('=');
    return equals != std::string_view::npos && equals + 1 < text.size() &&
           std::ranges::find(kNames, config::trimmed(text.substr(0, equals))) != kNames.end();
}

Decision<void> check_client_metrics(const std::string& name, const Settings& settings) {
    constexpr std::int64_t kIntervalLeast = 100;
    constexpr std::int64_t kIntervalMost = 3'600'000;
    if (name.empty()) return invalid_request("Subscription name can't be empty");
    const auto canonical = config::canonical_settings(Scope::kClientMetrics, settings);
    if (!canonical) return invalid_request(canonical.error().message);
    if (const auto interval = canonical->find("interval.ms"); interval != canonical->end()) {
        const std::int64_t number = config::read_number(interval->second).value_or(0);
        if (number < kIntervalLeast || number > kIntervalMost) {
            return invalid_request(
                fmt::format("Invalid value {} for interval.ms, interval must be between {} and {}",
                            number, kIntervalLeast, kIntervalMost));
        }
    }
    const auto match = canonical->find("match");
    if (match == canonical->end()) return {};
    for (const std::string_view each : config::Words(match->second, ',')) {
        if (is_match(each)) continue;
        return refuse(ErrorCode::kInvalidConfig,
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
    if (!canonical) return refuse(ErrorCode::kInvalidConfig, canonical.error().message);
    const config::BrokerSettings broker = metadata::broker_settings(view.image, view.config);
    for (const auto& [key, text] : *canonical) {
        const auto value = config::read_number(text);
        const auto least = limit_of(key, "min", broker);
        const auto most = limit_of(key, "max", broker);
        if (!value || ((!least || *value >= *least) && (!most || *value <= *most))) continue;
        return refuse(
            ErrorCode::kInvalidConfig,
            fmt::format("{} is {}: it must be within the limits of the broker", key, text));
    }
    return {};
}

}  // namespace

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

}  // namespace assize::model::controller
