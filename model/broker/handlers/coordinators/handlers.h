#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/delete_groups.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/describe_transactions.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/list_groups.h"
#include "model/wire/messages/list_transactions.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_delete.h"
#include "model/wire/messages/offset_fetch.h"
#include "model/wire/messages/sync_group.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "model/wire/messages/write_txn_markers.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the broker that coordinates a group or a transactional id. Creates the internal topic of
/// these coordinators if it is missing, and returns COORDINATOR_NOT_AVAILABLE until it has a
/// leader.
/// Source: Kafka 4.4, KafkaApis.handleFindCoordinatorRequest. Departs: there are no share groups.
wire::FindCoordinatorResponse on_find_coordinator(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::FindCoordinatorRequest& request);

// Requests of group members: docs/kafka/rules.md#classic-groups. An empty group id results in
// INVALID_GROUP_ID.
// Source: Kafka 4.4, KafkaApis and GroupCoordinatorService.

/// Waits until all members have joined.
wire::JoinGroupResponse on_join_group(sim::Fiber& fiber, BrokerServices& broker,
                                      const rpc::RequestContext& context,
                                      const wire::JoinGroupRequest& request);
/// Waits until the leader of the group has sent the assignment.
wire::SyncGroupResponse on_sync_group(sim::Fiber& fiber, BrokerServices& broker,
                                      const rpc::RequestContext& context,
                                      const wire::SyncGroupRequest& request);
wire::HeartbeatResponse on_heartbeat(sim::Fiber& fiber, BrokerServices& broker,
                                     const rpc::RequestContext& context,
                                     const wire::HeartbeatRequest& request);
wire::LeaveGroupResponse on_leave_group(sim::Fiber& fiber, BrokerServices& broker,
                                        const rpc::RequestContext& context,
                                        const wire::LeaveGroupRequest& request);
/// The only request of members of the new protocol: docs/kafka/rules.md#groups-of-the-new-protocol.
wire::ConsumerGroupHeartbeatResponse on_consumer_group_heartbeat(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ConsumerGroupHeartbeatRequest& request);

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

/// Describes classic groups. Up to version 5 a missing group is Dead, without an error. Groups of
/// the new protocol count as missing.
wire::DescribeGroupsResponse on_describe_groups(sim::Fiber& fiber, BrokerServices& broker,
                                                const rpc::RequestContext& context,
                                                const wire::DescribeGroupsRequest& request);
/// Describes groups of the new protocol. Classic groups count as missing.
wire::ConsumerGroupDescribeResponse on_consumer_group_describe(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ConsumerGroupDescribeRequest& request);
/// Lists the groups that this broker coordinates.
wire::ListGroupsResponse on_list_groups(sim::Fiber& fiber, BrokerServices& broker,
                                        const rpc::RequestContext& context,
                                        const wire::ListGroupsRequest& request);
/// Deletes groups without members, and their offsets.
wire::DeleteGroupsResponse on_delete_groups(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::DeleteGroupsRequest& request);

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

/// Ends transactions in partitions that this broker leads. Source: Kafka,
/// KafkaApis.handleWriteTxnMarkersRequest; docs/kafka/rules.md#transaction-markers
wire::WriteTxnMarkersResponse on_write_txn_markers(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::WriteTxnMarkersRequest& request);

}  // namespace assize::model::broker
