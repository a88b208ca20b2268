
#include "model/broker/handlers/admin/handlers.h"
#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/broker/zookeeper/handlers/admin_zk_client.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/topic_name.h"

namespace assize::model::broker {

namespace {

using metadata::ConfigResourceType;

/// Returns true if the settings of the resource can be in a znode.
bool has_znode(const metadata::ConfigResource& resource) {
    return resource.type == ConfigResourceType::kBroker ||
           (resource.type == ConfigResourceType::kTopic &&
            metadata::is_valid_topic_name(resource.name));
}

// A broker describes its own settings as it has applied them; all others come from ZooKeeper.
wire::DescribeConfigsResponse describe_znodes(sim::Fiber& fiber, BrokerServices& broker,
                                              const rpc::RequestContext&,
                                              const wire::DescribeConfigsRequest& request) {
    wire::DescribeConfigsResponse response;
    for (const auto& asked : request.resources) {
        const metadata::ConfigResource resource{ConfigResourceType(asked.resource_type),
                                                asked.resource_name};
        metadata::MetadataImage image = broker.image();
        const bool is_read = resource.type == ConfigResourceType::kTopic
                                 ? image.topics.find(resource.name) != nullptr
                                 : resource.name.empty();
        metadata::Decision<config::Settings> settings = image.configs_of(resource);
        if (is_read && has_znode(resource))
            settings = AdminZkClient(fiber, broker).read_settings(resource);
        if (resource.type == ConfigResourceType::kClientMetrics ||
            resource.type == ConfigResourceType::kGroup) {
            settings =
                metadata::reject(wire::ErrorCode::kInvalidRequest, "The resource needs KRaft.");
        }
        if (settings) image.configs.edit()[resource] = *settings;
        auto& result =
            response.results.emplace_back(describe_resource(broker, image, request, asked));
        if (settings) continue;
        result.error_code = settings.error().code;
        result.error_message = settings.error().message;
        result.configs.clear();
    }
    return response;
}

template <class Resource>
metadata::Decision<void> alter_znode(sim::Fiber& fiber, BrokerServices& broker,
                                     const Resource& change, bool validate_only) {
    const metadata::ConfigResource resource{ConfigResourceType(change.resource_type),
                                            change.resource_name};
    const bool is_topic = resource.type == ConfigResourceType::kTopic;
    if (!is_topic && resource.type != ConfigResourceType::kBroker) {
        return metadata::reject(wire::ErrorCode::kInvalidRequest, "The resource needs KRaft.");
    }
    AdminZkClient admin(fiber, broker);
    metadata::Decision<config::Settings> settings = config::Settings();
    if (has_znode(resource)) settings = admin.read_settings(resource);
    if (settings) settings = metadata::settings_after(*settings, change);
    if (!settings) return sim::Failure(settings.error());
    if (is_topic) TRY(check_topic_change(broker.image(), broker.config, resource.name, *settings));
    if (validate_only) return {};
    return admin.write_settings(resource, *settings);
}

template <class Request>
typename Request::Response alter_znodes(sim::Fiber& fiber, BrokerServices& broker,
                                        const rpc::RequestContext&, const Request& request) {
    typename Request::Response response;
    for (const auto& change : request.resources) {
        const auto altered = alter_znode(fiber, broker, change, request.validate_only);
        auto& reply = response.responses.emplace_back();
        reply.error_code = altered ? wire::ErrorCode::kNone : altered.error().code;
        reply.error_message = altered ? std::nullopt : std::optional(altered.error().message);
        reply.resource_type = change.resource_type;
        reply.resource_name = change.resource_name;
    }
    return response;
}

template <class Request>
typename Request::Response check_and_alter_znodes(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const Request& request) {
    return check_and_alter(fiber, broker, context, request, &alter_znodes<Request>);
}

template <class Request>
RequestRow<BrokerServices> alter_row(std::int16_t max) {
    return row<BrokerServices, Request, &check_and_alter_znodes<Request>>(0, max);
}

}  // namespace

RequestTable<BrokerServices> zookeeper_config_requests() {
    return {
        row<BrokerServices, wire::DescribeConfigsRequest, &describe_znodes>(0, 4),
        alter_row<wire::AlterConfigsRequest>(2),
        alter_row<wire::IncrementalAlterConfigsRequest>(1),
    };
}

}  // namespace assize::model::broker
