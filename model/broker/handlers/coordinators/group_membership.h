#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/sync_group.h"
#include "sim/fiber.h"

namespace assize::model::broker {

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

}  // namespace assize::model::broker
