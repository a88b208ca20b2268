#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/alter_replica_log_dirs.h"
#include "model/wire/messages/describe_log_dirs.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the log directories of this broker with the sizes of the replicas in them.
wire::DescribeLogDirsResponse on_describe_log_dirs(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::DescribeLogDirsRequest& request);

/// Departs: replicas cannot be moved. A move to another online directory fails with
/// KAFKA_STORAGE_ERROR.
wire::AlterReplicaLogDirsResponse on_alter_replica_log_dirs(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::AlterReplicaLogDirsRequest& request);

}  // namespace assize::model::broker
