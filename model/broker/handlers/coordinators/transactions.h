#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/describe_transactions.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/list_transactions.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// Requests to transaction coordinators. Old versions do not know PRODUCER_FENCED: they get
// INVALID_PRODUCER_EPOCH instead.
// Source: Kafka 4.4, KafkaApis.

/// Starts a producer, with or without a transactional id.
wire::InitProducerIdResponse on_init_producer_id(sim::Fiber& fiber, BrokerServices& broker,
                                                 const rpc::RequestContext& context,
                                                 const wire::InitProducerIdRequest& request);
/// Adds partitions to a transaction. From version 4 on, leaders of partitions send it for
/// several transactions, and can also just verify partitions. Without a transaction there is no
/// response.
rpc::HandlerResult on_add_partitions_to_txn(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context, wire::Reader& body);
/// Adds the partition of __consumer_offsets with the group's offsets.
wire::AddOffsetsToTxnResponse on_add_offsets_to_txn(sim::Fiber& fiber, BrokerServices& broker,
                                                    const rpc::RequestContext& context,
                                                    const wire::AddOffsetsToTxnRequest& request);
wire::EndTxnResponse on_end_txn(sim::Fiber& fiber, BrokerServices& broker,
                                const rpc::RequestContext& context,
                                const wire::EndTxnRequest& request);
wire::DescribeTransactionsResponse on_describe_transactions(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeTransactionsRequest& request);
/// Lists the transactions that this broker coordinates.
wire::ListTransactionsResponse on_list_transactions(sim::Fiber& fiber, BrokerServices& broker,
                                                    const rpc::RequestContext& context,
                                                    const wire::ListTransactionsRequest& request);

}  // namespace assize::model::broker
