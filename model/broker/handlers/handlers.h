#pragma once

#include "model/broker/services.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/fetch.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/offset_for_leader_epoch.h"

namespace assize::model::broker {

/// Handles Produce: docs/internals/rules.md#produce. With acks=0 there is
/// no response; an error closes the connection.
/// Source: Kafka 4.4, KafkaApis.handleProduceRequest. Departs: null
/// records are rejected like empty ones; Kafka fails without a
/// response.
RawHandler on_produce;

/// Handles a Fetch of a consumer or a follower. For partitions that other brokers lead, the
/// response has the leader and its address.
HandlerOf<wire::FetchRequest> on_fetch;

/// Returns the offset of a timestamp, or the start or end of the log, for each partition.
HandlerOf<wire::ListOffsetsRequest> on_list_offsets;

/// Returns the end offset of a leader epoch in the log of each partition.
HandlerOf<wire::OffsetForLeaderEpochRequest> on_offset_for_leader_epoch;

/// Returns brokers, topics and leaders from this broker's metadata, which may be stale.
/// Departs: the controller id is always this broker's id; Kafka returns a random one. All
/// brokers forward requests for the controller.
HandlerOf<wire::MetadataRequest> on_metadata;

/// Returns the APIs of a broker with their versions, and the features of the cluster.
HandlerOf<wire::ApiVersionsRequest> on_api_versions;

}  // namespace assize::model::broker
