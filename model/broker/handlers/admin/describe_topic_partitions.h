#pragma once

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/describe_topic_partitions.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the partitions of topics ordered by name, page by page (KIP-966).
/// Source: Kafka, DescribeTopicPartitionsRequestHandler.
wire::DescribeTopicPartitionsResponse on_describe_topic_partitions(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeTopicPartitionsRequest& request);

}  // namespace assize::model::broker
