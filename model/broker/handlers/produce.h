#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Handles Produce: docs/kafka/rules.md#produce. With acks=0 there is
/// no response; an error closes the connection.
/// Source: Kafka 4.4, KafkaApis.handleProduceRequest. Departs: null
/// records are rejected like empty ones; Kafka fails without a
/// response.
rpc::HandlerResult on_produce(sim::Fiber& fiber, BrokerServices& broker,
                              const rpc::RequestContext& context, wire::Reader& body);

}  // namespace assize::model::broker
