#pragma once

#include <cstdint>
#include <functional>

#include "model/controller/cluster_view.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_topics.h"
#include "sim/random.h"

namespace assize::model::controller {

/// Charges the partitions of one topic to the client, and returns false if its quota refuses them:
/// the topic gets kThrottlingQuotaExceeded (KIP-599). Empty: there are no quotas.
using MutationQuota = std::function<bool(std::int64_t partitions)>;

// A topic that a request lists more than once gets one answer, kInvalidRequest, and is not changed.

/// Creates the valid topics, with one result for each.
/// Source: ReplicationControlManager.createTopics. Departs: no policies.
/// Codes: kInvalidTopicException, kTopicAlreadyExists, kInvalidPartitions,
/// kInvalidReplicationFactor, kInvalidReplicaAssignment, kInvalidConfig, kInvalidRequest.
/// Fails: kPolicyViolation if the request needs more than 10,000 records.
Decision<ControllerResult<wire::CreateTopicsResponse>> create_topics(
    const ClusterView& view, const wire::CreateTopicsRequest& request, sim::Random& random,
    const MutationQuota& quota = {});

/// Codes: kUnknownTopicOrPartition, kUnknownTopicId, kInvalidRequest.
/// Fails: kTopicDeletionDisabled.
Decision<ControllerResult<wire::DeleteTopicsResponse>> delete_topics(
    const ClusterView& view, const wire::DeleteTopicsRequest& request,
    const MutationQuota& quota = {});

/// Codes: kUnknownTopicOrPartition, kInvalidPartitions, kInvalidReplicaAssignment,
/// kInvalidReplicationFactor, kInvalidRequest. Fails: as create_topics().
Decision<ControllerResult<wire::CreatePartitionsResponse>> create_partitions(
    const ClusterView& view, const wire::CreatePartitionsRequest& request, sim::Random& random,
    const MutationQuota& quota = {});

}  // namespace assize::model::controller
