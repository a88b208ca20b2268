#pragma once

#include "model/broker/request_table.h"
#include "model/broker/services.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/create_topics.h"
#include "sim/fiber.h"

namespace assize::model::broker {

// The rows of the request table that differ in a cluster with ZooKeeper, besides those between the
// controller and the brokers. Nothing is forwarded. Requires, for their handlers:
// BrokerServices::zookeeper is set. Source: Kafka 3.9, KafkaApis and ZkAdminManager.

/// Returns the rows of CreateTopics, CreatePartitions, DeleteTopics, ElectLeaders and the two APIs
/// for reassignments. They get NOT_CONTROLLER unless this broker believes that it is the
/// controller. The first four wait until the broker's cache shows the change, and answer
/// REQUEST_TIMED_OUT after the timeout of the request, although the change is in ZooKeeper.
RequestTable<BrokerServices> zookeeper_topic_requests();

/// Returns the rows of DescribeConfigs, AlterConfigs and IncrementalAlterConfigs. They read and
/// write znodes at any broker, so a setting is described before the brokers apply it.
RequestTable<BrokerServices> zookeeper_config_requests();

/// Returns the rows of OffsetCommit and OffsetFetch. Version 0 uses the znodes in /consumers at any
/// broker, without a coordinator and without a generation; later versions use the coordinator.
/// Also returns the row of ListOffsets, whose version 0 returns the first offsets of segments.
RequestTable<BrokerServices> zookeeper_offset_requests();

/// Returns the rows of APIs that Kafka 3.9 lists, but refuses with ZooKeeper: those of KIP-848,
/// Envelope, and UpdateFeatures, since there are no features.
/// Departs: AlterClientQuotas and AlterUserScramCredentials get UNSUPPORTED_VERSION, too.
RequestTable<BrokerServices> zookeeper_rejected_requests();

/// Creates a topic that a client or a coordinator needs, at any broker. Returns its error in a
/// response to Metadata: kLeaderNotAvailable if it exists now.
/// Source: Kafka 3.9, DefaultAutoTopicCreationManager.createTopicsInZk.
wire::ErrorCode create_topic_in_zookeeper(sim::Fiber& fiber, BrokerServices& broker,
                                          const wire::CreateTopicsRequest::Topic& topic);

}  // namespace assize::model::broker
