#include "model/broker/handlers/handlers.h"

#include "model/broker/api_versions_response.h"

namespace assize::model::broker {

wire::ApiVersionsResponse on_api_versions(sim::Fiber&, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::ApiVersionsRequest& request) {
    return api_versions_response_to(
        request, context.header.api_version,
        {.cluster_id = broker.cluster_id, .node = broker.broker, .release = broker.config.release},
        broker.offered, broker.image());
}

}  // namespace assize::model::broker
