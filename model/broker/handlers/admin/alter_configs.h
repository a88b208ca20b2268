#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// Both check everything that depends on this broker's own configuration, and forward the rest to
// the controller.
// Source: ConfigAdminManager.preprocess.

/// Changes single keys of topics, brokers, groups and subscriptions to client metrics.
wire::IncrementalAlterConfigsResponse on_incremental_alter_configs(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::IncrementalAlterConfigsRequest& request);

/// Like on_incremental_alter_configs(), but removes the keys that the request does not list.
wire::AlterConfigsResponse on_alter_configs(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::AlterConfigsRequest& request);

/// A handler for the resources that the checks of this broker leave open.
template <class Request>
using AlterResources = typename Request::Response (*)(sim::Fiber&, BrokerServices&,
                                                      const rpc::RequestContext&, const Request&);
/// Like the handlers above, with `decide` in place of the controller. Request: either of the two.
template <class Request>
typename Request::Response check_and_alter(sim::Fiber& fiber, BrokerServices& broker,
                                           const rpc::RequestContext& context,
                                           const Request& request, AlterResources<Request> decide);

}  // namespace assize::model::broker
