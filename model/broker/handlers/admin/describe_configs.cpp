#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/broker/handlers/admin/handlers.h"
#include "model/broker/request_needs.h"
#include "model/config/described_keys.h"
#include "model/config/value.h"
#include "model/metadata/image.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using config::DescribedKey;
using metadata::ConfigResourceType;
using Result = wire::DescribeConfigsResponse::Result;

void reject(Result& result, wire::ErrorCode error, std::string_view message) {
    result.error_code = error;
    result.error_message.emplace(message);
}

bool has_known_type(const wire::DescribeConfigsRequest::Resource& asked) {
    using enum ConfigResourceType;
    const auto type = ConfigResourceType(asked.resource_type);
    return type == kTopic || type == kBroker || type == kBrokerLogger || type == kClientMetrics ||
           type == kGroup;
}

wire::ErrorCode denial_of_description(const Rights& rights,
                                      const wire::DescribeConfigsRequest::Resource& asked) {
    constexpr AclOperation kOperation = AclOperation::kDescribeConfigs;
    switch (ConfigResourceType(asked.resource_type)) {
        case ConfigResourceType::kTopic:
            return denial_of(rights, kOperation, ResourceType::kTopic, asked.resource_name);
        case ConfigResourceType::kGroup:
            return denial_of(rights, kOperation, ResourceType::kGroup, asked.resource_name);
        case ConfigResourceType::kBroker:
        case ConfigResourceType::kBrokerLogger:
        case ConfigResourceType::kClientMetrics:
            return denial_of(rights, kOperation, ResourceType::kCluster);
    }
    return wire::ErrorCode::kNone;  // An unknown type is an invalid request.
}

/// Returns true if the request lists the key, or lists no keys at all.
bool is_asked_for(const wire::DescribeConfigsRequest::Resource& asked, std::string_view key) {
    const auto& keys = asked.configuration_keys;
    return !keys || keys->empty() || std::ranges::find(*keys, key) != keys->end();
}

Result::Config described(const DescribedKey& key, const wire::DescribeConfigsRequest& request,
                         ConfigResourceType type) {
    Result::Config entry;
    entry.name = key.name;
    entry.value = key.value;
    entry.read_only = type == ConfigResourceType::kBroker && key.is_read_only();
    entry.is_default = key.source == config::Source::kDefault;
    entry.config_source = static_cast<std::int8_t>(key.source);
    entry.is_sensitive = key.is_sensitive();
    entry.config_type =
        key.definition ? static_cast<std::int8_t>(key.definition->type) : std::int8_t{0};
    entry.documentation = std::nullopt;
    if (request.include_documentation && key.definition) {
        entry.documentation.emplace(key.definition->documentation);
    }
    if (!request.include_synonyms) return entry;
    for (const DescribedKey::Synonym& each : key.synonyms) {
        auto& synonym = entry.synonyms.emplace_back();
        synonym.name = each.name;
        synonym.value = each.value;
        synonym.source = static_cast<std::int8_t>(each.source);
    }
    return entry;
}

/// Describes one resource of a request.
class Description {
public:
    Description(const BrokerServices& broker, const metadata::MetadataImage& image,
                const wire::DescribeConfigsRequest& request,
                const wire::DescribeConfigsRequest::Resource& asked, Result& result)
        : broker_(broker), image_(image), request_(request), asked_(asked), result_(result) {}

    void write() {
        const auto type = ConfigResourceType(asked_.resource_type);
        switch (type) {
            case ConfigResourceType::kTopic: return write_topic();
            case ConfigResourceType::kBroker: return write_broker();
            case ConfigResourceType::kBrokerLogger: return write_loggers();
            case ConfigResourceType::kClientMetrics:
            case ConfigResourceType::kGroup: return write_named(type);
        }
        reject(result_, wire::ErrorCode::kInvalidRequest, "Unsupported resource type");
    }

private:
    void add(const std::vector<DescribedKey>& keys) {
        for (const DescribedKey& key : keys) {
            if (!is_asked_for(asked_, key.name)) continue;
            result_.configs.push_back(
                described(key, request_, ConfigResourceType(asked_.resource_type)));
        }
    }

    void write_topic() {
        const std::string& name = asked_.resource_name;
        if (!metadata::is_valid_topic_name(name)) {
            return reject(result_, wire::ErrorCode::kInvalidTopicException,
                          "No topic has such a name.");
        }
        if (!image_.topics.find(name)) {
            return reject(result_, wire::ErrorCode::kUnknownTopicOrPartition,
                          "There is no such topic.");
        }
        add(describe_topic(image_.configs_of({ConfigResourceType::kTopic, name}),
                           broker_settings(image_, broker_.config)));
    }

    void write_broker() {
        if (asked_.resource_name.empty()) {
            return add(
                config::describe_all_brokers(broker_settings(image_, broker_.config).of_all));
        }
        if (auto error = check_is_self(broker_, asked_.resource_name)) {
            return reject(result_, wire::ErrorCode::kInvalidRequest, *error);
        }
        add(describe_broker(broker_settings(image_, broker_.config)));
    }

    void write_loggers() {
        if (auto error = check_is_self(broker_, asked_.resource_name)) {
            return reject(result_, wire::ErrorCode::kInvalidRequest, *error);
        }
        for (const std::string& name : Loggers::names()) {
            if (!is_asked_for(asked_, name)) continue;
            auto& logger = result_.configs.emplace_back();
            logger.name = name;
            logger.value = broker_.loggers.level_of(name);
            logger.config_source = static_cast<std::int8_t>(config::Source::kBrokerLogger);
        }
    }

    /// Describes a group or a subscription to client metrics, which need not exist.
    void write_named(ConfigResourceType type) {
        const std::string& name = asked_.resource_name;
        if (name.empty()) {
            return reject(result_, wire::ErrorCode::kInvalidRequest, "The name must not be empty");
        }
        const config::Settings& own = image_.configs_of({type, name});
        add(type == ConfigResourceType::kGroup
                ? describe_group(own, broker_settings(image_, broker_.config))
                : config::describe_client_metrics(own));
    }

    const BrokerServices& broker_;
    const metadata::MetadataImage& image_;
    const wire::DescribeConfigsRequest& request_;
    const wire::DescribeConfigsRequest::Resource& asked_;
    Result& result_;
};

constexpr ConfigResourceType kAllTypes[] = {
    ConfigResourceType::kTopic, ConfigResourceType::kBroker, ConfigResourceType::kBrokerLogger,
    ConfigResourceType::kClientMetrics, ConfigResourceType::kGroup};

std::set<std::string> names_of(const metadata::MetadataImage& image, ConfigResourceType type) {
    std::set<std::string> names;
    switch (type) {
        case ConfigResourceType::kTopic:
            for (const auto& [id, topic] : image.topics.by_id()) names.insert(topic->name);
            return names;
        case ConfigResourceType::kBroker:
        case ConfigResourceType::kBrokerLogger:
            for (const auto& [id, registration] : *image.brokers) {
                names.insert(std::to_string(id.value()));
            }
            return names;
        case ConfigResourceType::kClientMetrics:
        case ConfigResourceType::kGroup: break;
    }
    for (const auto& [resource, settings] : *image.configs) {
        if (resource.type == type) names.insert(resource.name);
    }
    return names;
}

}  // namespace

Result describe_resource(const BrokerServices& broker, const metadata::MetadataImage& image,
                         const wire::DescribeConfigsRequest& request,
                         const wire::DescribeConfigsRequest::Resource& asked) {
    Result result;
    result.error_message = std::nullopt;
    result.resource_type = asked.resource_type;
    result.resource_name = asked.resource_name;
    Description(broker, image, request, asked, result).write();
    return result;
}

wire::DescribeConfigsResponse on_describe_configs(sim::Fiber&, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeConfigsRequest& request) {
    // One resource of an unknown type fails the whole request.
    const bool is_invalid = !std::ranges::all_of(request.resources, has_known_type);
    wire::DescribeConfigsResponse response;
    for (const auto& asked : request.resources) {
        const wire::ErrorCode denial = is_invalid
                                           ? wire::ErrorCode::kInvalidRequest
                                           : denial_of_description(broker.rights(context), asked);
        if (denial == wire::ErrorCode::kNone) {
            response.results.push_back(describe_resource(broker, broker.image(), request, asked));
            continue;
        }
        response.results.push_back({.error_code = denial,
                                    .error_message = std::string(to_string(denial)),
                                    .resource_type = asked.resource_type,
                                    .resource_name = asked.resource_name});
    }
    return response;
}

std::optional<std::string> check_is_self(const BrokerServices& broker, std::string_view name) {
    const auto id = config::read_number(name);
    if (!id || !std::in_range<std::int32_t>(*id)) {
        return fmt::format("Node id must be an integer, but it is: {}", name);
    }
    if (*id == broker.broker.value()) return std::nullopt;
    return fmt::format("Unexpected broker id, expected {}, but received {}", broker.broker.value(),
                       name);
}

wire::ListConfigResourcesResponse on_list_config_resources(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ListConfigResourcesRequest& request) {
    wire::ListConfigResourcesResponse response;
    std::set<ConfigResourceType, std::greater<>> types;  // Groups come first, as in Kafka.
    if (context.header.api_version == 0) types = {ConfigResourceType::kClientMetrics};
    for (const std::int8_t number : request.resource_types) {
        if (!sim::contains(kAllTypes, ConfigResourceType(number))) {
            response.error_code = wire::ErrorCode::kUnsupportedVersion;
            return response;
        }
        types.insert(ConfigResourceType(number));
    }
    if (types.empty()) types.insert(std::begin(kAllTypes), std::end(kAllTypes));
    for (const ConfigResourceType type : types) {
        for (const std::string& name : names_of(broker.image(), type)) {
            auto& resource = response.config_resources.emplace_back();
            resource.resource_name = name;
            resource.resource_type = static_cast<std::int8_t>(type);
        }
    }
    return response;
}

}  // namespace assize::model::broker
