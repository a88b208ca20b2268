#pragma once

#include "model/broker/services.h"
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

namespace assize::model::broker {

/// Returns the broker that coordinates a group or a transactional id. Creates the internal topic of
/// these coordinators if it is missing, and returns COORDINATOR_NOT_AVAILABLE until it has a
/// leader.
/// Source: Kafka 4.4, KafkaApis.handleFindCoordinatorRequest. Departs: there are no share groups.
HandlerOf<wire::FindCoordinatorRequest> on_find_coordinator;

// Requests of group members: docs/internals/rules.md#classic-groups. An empty group id results in
// INVALID_GROUP_ID.
// Source: Kafka 4.4, KafkaApis and GroupCoordinatorService.

/// Waits until all members have joined.
HandlerOf<wire::JoinGroupRequest> on_join_group;
/// Waits until the leader of the group has sent the assignment.
HandlerOf<wire::SyncGroupRequest> on_sync_group;
HandlerOf<wire::HeartbeatRequest> on_heartbeat;
HandlerOf<wire::LeaveGroupRequest> on_leave_group;
/// The only request of members of the new protocol:
/// docs/internals/rules.md#groups-of-the-new-protocol.
HandlerOf<wire::ConsumerGroupHeartbeatRequest> on_consumer_group_heartbeat;

// Committed offsets of groups: docs/internals/rules.md#committed-offsets, and in transactions:
// docs/internals/rules.md#offsets-in-transactions. Each broker handles missing partitions itself;
// the group's coordinator handles the others. Source: Kafka 4.4, KafkaApis.

HandlerOf<wire::OffsetCommitRequest> on_offset_commit;
HandlerOf<wire::TxnOffsetCommitRequest> on_txn_offset_commit;
HandlerOf<wire::OffsetFetchRequest> on_offset_fetch;
HandlerOf<wire::OffsetDeleteRequest> on_offset_delete;

/// Describes classic groups. Up to version 5 a missing group is Dead, without an error. Groups of
/// the new protocol count as missing.
HandlerOf<wire::DescribeGroupsRequest> on_describe_groups;
/// Describes groups of the new protocol. Classic groups count as missing.
HandlerOf<wire::ConsumerGroupDescribeRequest> on_consumer_group_describe;
/// Lists the groups that this broker coordinates.
HandlerOf<wire::ListGroupsRequest> on_list_groups;
/// Deletes groups without members, and their offsets.
HandlerOf<wire::DeleteGroupsRequest> on_delete_groups;

// Requests to transaction coordinators. Old versions do not know PRODUCER_FENCED: they get
// INVALID_PRODUCER_EPOCH instead.
// Source: Kafka 4.4, KafkaApis.

/// Starts a producer, with or without a transactional id.
HandlerOf<wire::InitProducerIdRequest> on_init_producer_id;
/// Adds partitions to a transaction. From version 4 on, leaders of partitions send it for
/// several transactions, and can also just verify partitions. Without a transaction there is no
/// response.
RawHandler on_add_partitions_to_txn;
/// Adds the partition of __consumer_offsets with the group's offsets.
HandlerOf<wire::AddOffsetsToTxnRequest> on_add_offsets_to_txn;
HandlerOf<wire::EndTxnRequest> on_end_txn;
HandlerOf<wire::DescribeTransactionsRequest> on_describe_transactions;
/// Lists the transactions that this broker coordinates.
HandlerOf<wire::ListTransactionsRequest> on_list_transactions;

/// Ends transactions in partitions that this broker leads. Source: Kafka,
/// KafkaApis.handleWriteTxnMarkersRequest; docs/internals/rules.md#transaction-markers
HandlerOf<wire::WriteTxnMarkersRequest> on_write_txn_markers;

}  // namespace assize::model::broker
