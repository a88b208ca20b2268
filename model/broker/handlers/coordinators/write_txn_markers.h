#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/write_txn_markers.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Ends transactions in partitions that this broker leads. Source: Kafka,
/// KafkaApis.handleWriteTxnMarkersRequest; docs/kafka/rules.md#transaction-markers
wire::WriteTxnMarkersResponse on_write_txn_markers(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::WriteTxnMarkersRequest& request);

}  // namespace assize::model::broker
