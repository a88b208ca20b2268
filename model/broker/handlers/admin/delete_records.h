#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/delete_records.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Advances the log start offsets, and waits until all live replicas have done the same.
wire::DeleteRecordsResponse on_delete_records(sim::Fiber& fiber, BrokerServices& broker,
                                              const rpc::RequestContext& context,
                                              const wire::DeleteRecordsRequest& request);

}  // namespace assize::model::broker
