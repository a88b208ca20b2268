#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/find_coordinator.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the broker that coordinates a group or a transactional id. Creates the internal topic of
/// these coordinators if it is missing, and returns COORDINATOR_NOT_AVAILABLE until it has a
/// leader.
/// Source: Kafka 4.4, KafkaApis.handleFindCoordinatorRequest. Departs: there are no share groups.
wire::FindCoordinatorResponse on_find_coordinator(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::FindCoordinatorRequest& request);

}  // namespace assize::model::broker
