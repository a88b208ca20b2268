#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/list_config_resources.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the names of all configurable resources of the requested types. Version 0 lists only the
/// subscriptions to client metrics.
wire::ListConfigResourcesResponse on_list_config_resources(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ListConfigResourcesRequest& request);

}  // namespace assize::model::broker
