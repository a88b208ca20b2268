#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_configs.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the configuration of topics and brokers, with the source of each value.
wire::DescribeConfigsResponse on_describe_configs(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeConfigsRequest& request);

/// Describes one resource of a request, with the topics and the dynamic settings of `image`.
wire::DescribeConfigsResponse::Result describe_resource(
    const BrokerServices& broker, const metadata::MetadataImage& image,
    const wire::DescribeConfigsRequest& request,
    const wire::DescribeConfigsRequest::Resource& asked);

}  // namespace assize::model::broker
