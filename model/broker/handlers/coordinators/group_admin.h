#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/delete_groups.h"
#include "model/wire/messages/describe_groups.h"
#include "model/wire/messages/list_groups.h"
#include "sim/fiber.h"

namespace assize::model::broker {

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

}  // namespace assize::model::broker
