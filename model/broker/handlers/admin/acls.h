#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// ACLs. A broker describes those that it has applied, and forwards changes to the controller.
// Without an authorizer, each of these returns SECURITY_DISABLED. A request with an unknown (0)
// type of resource, pattern, operation or permission closes the connection.

rpc::HandlerResult on_describe_acls(sim::Fiber& fiber, BrokerServices& broker,
                                    const rpc::RequestContext& context, wire::Reader& body);
rpc::HandlerResult on_create_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body);
rpc::HandlerResult on_delete_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body);

}  // namespace assize::model::broker
