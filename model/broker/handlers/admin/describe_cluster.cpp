#include "model/broker/handlers/admin/handlers.h"

#include <cstdint>

#include "model/broker/handlers/broker_list.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

constexpr std::int8_t kBrokers = 1;
constexpr std::int8_t kControllers = 2;

}  // namespace

wire::DescribeClusterResponse on_describe_cluster(sim::Fiber&, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeClusterRequest& request) {
    wire::DescribeClusterResponse response{.endpoint_type = kBrokers};
    if (request.endpoint_type == kControllers) {
        response.error_code = wire::ErrorCode::kMismatchedEndpointType;
        response.error_message = "The request was sent to a broker, but asks for controllers.";
        return response;
    }
    if (request.endpoint_type != kBrokers) {
        response.error_code = wire::ErrorCode::kUnsupportedEndpointType;
        response.error_message = "Endpoint types are 1 for brokers and 2 for controllers.";
        return response;
    }
    response.cluster_id = broker.cluster_id;
    response.controller_id = controller_for_clients(broker);
    list_brokers(
        broker.image(), context.listener,
        request.include_fenced_brokers ? FencedBrokers::kInclude : FencedBrokers::kLeaveOut,
        response.brokers);
    if (request.include_cluster_authorized_operations) {
        response.cluster_authorized_operations = operations_on_cluster(broker.rights(context));
    }
    return response;
}

}  // namespace assize::model::broker
