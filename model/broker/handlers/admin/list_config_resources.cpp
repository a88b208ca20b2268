#include "model/broker/handlers/admin/list_config_resources.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>

#include "model/metadata/image.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using metadata::ConfigResourceType;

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

wire::ListConfigResourcesResponse on_list_config_resources(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ListConfigResourcesRequest& request) {
    wire::ListConfigResourcesResponse response;
    std::set<ConfigResourceType, std::greater<>> types;  // Groups come first, as in Kafka.
    if (context.header.api_version == 0) types = {ConfigResourceType::kClientMetrics};
    for (const std::int8_t number : request.resource_types) {
        if (std::ranges::find(kAllTypes, ConfigResourceType(number)) == std::end(kAllTypes)) {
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
