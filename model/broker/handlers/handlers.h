#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_for_leader_epoch.h"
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

/// Handles a Fetch of a consumer or a follower. For partitions that other brokers lead, the
/// response has the leader and its address.
wire::FetchResponse on_fetch(sim::Fiber& fiber, BrokerServices& broker,
                             const rpc::RequestContext& context, const wire::FetchRequest& request);

/// Returns the offset of a timestamp, or the start or end of the log, for each partition.
wire::ListOffsetsResponse on_list_offsets(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::ListOffsetsRequest& request);

/// Returns the end offset of a leader epoch in the log of each partition.
wire::OffsetForLeaderEpochResponse on_offset_for_leader_epoch(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::OffsetForLeaderEpochRequest& request);

/// Returns brokers, topics and leaders from this broker's metadata, which may be stale.
/// Departs: the controller id is always this broker's id; Kafka returns a random one. All
/// brokers forward requests for the controller.
wire::MetadataResponse on_metadata(sim::Fiber& fiber, BrokerServices& broker,
                                   const rpc::RequestContext& context,
                                   const wire::MetadataRequest& request);

/// Returns the APIs of a broker with their versions, and the features of the cluster.
wire::ApiVersionsResponse on_api_versions(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::ApiVersionsRequest& request);

}  // namespace assize::model::broker
