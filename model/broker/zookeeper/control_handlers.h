#pragma once

#include "model/broker/request_table.h"
#include "model/broker/services.h"

namespace assize::model::broker {

/// Returns the rows of the requests between the controller and the brokers of a cluster with
/// ZooKeeper: LeaderAndIsr, StopReplica, UpdateMetadata, ControlledShutdown, AlterPartition and
/// AllocateProducerIds. Requires, for their handlers: BrokerServices::zookeeper is set.
RequestTable<BrokerServices> zookeeper_control_requests();

}  // namespace assize::model::broker
