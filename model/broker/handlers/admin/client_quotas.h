#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_client_quotas.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the quotas of the entities that match a filter (KIP-546).
wire::DescribeClientQuotasResponse on_describe_client_quotas(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeClientQuotasRequest& request);

}  // namespace assize::model::broker
