#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_delete.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// Committed offsets of groups: docs/kafka/rules.md#committed-offsets, and in transactions:
// docs/kafka/rules.md#offsets-in-transactions. Each broker handles missing partitions itself; the
// group's coordinator handles the others.
// Source: Kafka 4.4, KafkaApis.

wire::OffsetCommitResponse on_offset_commit(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::OffsetCommitRequest& request);
wire::TxnOffsetCommitResponse on_txn_offset_commit(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::TxnOffsetCommitRequest& request);
wire::OffsetFetchResponse on_offset_fetch(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::OffsetFetchRequest& request);
wire::OffsetDeleteResponse on_offset_delete(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::OffsetDeleteRequest& request);

}  // namespace assize::model::broker
