#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_cluster.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the brokers of the cluster from this broker's metadata, which may be stale.
wire::DescribeClusterResponse on_describe_cluster(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeClusterRequest& request);

}  // namespace assize::model::broker
