#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_producers.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the active producers of each partition that this broker leads (KIP-664).
wire::DescribeProducersResponse on_describe_producers(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeProducersRequest& request);

}  // namespace assize::model::broker
