#pragma once

#include "model/controller/cluster_view.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "model/wire/messages/update_features.h"
#include "sim/random.h"

namespace assize::model::controller {

// ACLs. Source: AclControlManager. Both functions fail with kSecurityDisabled if there is no
// authorizer, and with kPolicyViolation if they need more than 10,000 records.

/// Adds the valid ACLs that do not exist yet, with one result for each.
/// Codes: kInvalidRequest. Fails: kUnknownServerError, see metadata::check_new_acl().
Decision<ControllerResult<wire::CreateAclsResponse>> create_acls(
    const ClusterView& view, const wire::CreateAclsRequest& request, sim::Random& random);

/// Removes the ACLs that a filter matches. The result of each filter lists all its matches.
Decision<ControllerResult<wire::DeleteAclsResponse>> delete_acls(
    const ClusterView& view, const wire::DeleteAclsRequest& request);

/// Changes the ISR of partitions on request of their leader.
/// Source: ReplicationControlManager.alterPartition. Codes of a partition: kUnknownTopicId,
/// kUnknownTopicOrPartition, kNotController, kFencedLeaderEpoch, kInvalidRequest,
/// kInvalidUpdateVersion, kIneligibleReplica, kNewLeaderElected.
/// Fails: kStaleBrokerEpoch.
Decision<ControllerResult<wire::AlterPartitionResponse>> alter_partition(
    const ClusterView& view, const wire::AlterPartitionRequest& request);

/// Sets and removes quotas of clients, with one result for each entity.
/// Source: ClientQuotaControlManager. Departs: the name of an ip entity has to be an address.
/// Codes: kInvalidRequest.
ControllerResult<wire::AlterClientQuotasResponse> alter_client_quotas(
    const ClusterView& view, const wire::AlterClientQuotasRequest& request);

/// Sets and removes credentials, with one result for each user.
/// Source: ScramControlManager.
/// Codes: kUnacceptableCredential, kUnsupportedSaslMechanism, kResourceNotFound,
/// kDuplicateResource.
ControllerResult<wire::AlterUserScramCredentialsResponse> alter_scram_credentials(
    const ClusterView& view, const wire::AlterUserScramCredentialsRequest& request);

/// Changes the settings of resources: all changes of a resource, or none. A change of
/// min.insync.replicas clears the eligible leader replicas (KIP-966).
/// A resource gets an error code from check_settings(), or kUnknownServerError for an unknown
/// operation.
ControllerResult<wire::IncrementalAlterConfigsResponse> incremental_alter_configs(
    const ClusterView& view, const wire::IncrementalAlterConfigsRequest& request);

/// Like incremental_alter_configs(), but removes the keys that the request does not list.
ControllerResult<wire::AlterConfigsResponse> alter_configs(
    const ClusterView& view, const wire::AlterConfigsRequest& request);

/// Changes the finalized levels of features: all of them, or none if one is refused.
/// Eligible leader replicas need one min.insync.replicas of the whole cluster, so turning them on
/// also sets it, and takes it away from single brokers.
/// Source: FeatureControlManager.updateFeatures, ConfigurationControlManager.updateFeatures.
/// Departs: the voters are static, so that kraft.version stays at 0.
/// Fails: kInvalidUpdateVersion.
Decision<ControllerResult<wire::UpdateFeaturesResponse>> update_features(
    const ClusterView& view, const wire::UpdateFeaturesRequest& request);

/// Holds the elections that an operator requests. Codes of a partition: see elect_leader(), and
/// kUnknownTopicOrPartition. A request for all partitions is answered with all topics, but only
/// with the partitions that need an election.
/// Fails: kInvalidRequest for an unknown type.
Decision<ControllerResult<wire::ElectLeadersResponse>> elect_leaders(
    const ClusterView& view, const wire::ElectLeadersRequest& request);

/// Moves partitions to other brokers, or cancels that: docs/internals/rules.md#reassignment.
/// A partition on the move is compared with the replicas that it had before.
/// Codes of a partition: kUnknownTopicOrPartition, kInvalidReplicaAssignment,
/// kNoReassignmentInProgress, kInvalidReplicationFactor.
ControllerResult<wire::AlterPartitionReassignmentsResponse> alter_partition_reassignments(
    const ClusterView& view, const wire::AlterPartitionReassignmentsRequest& request);

/// Lists partitions with a reassignment in progress.
wire::ListPartitionReassignmentsResponse list_partition_reassignments(
    const MetadataImage& image, const wire::ListPartitionReassignmentsRequest& request);

/// Allocates the next 1000 producer ids to a broker.
/// Fails: kStaleBrokerEpoch.
Decision<ControllerResult<wire::AllocateProducerIdsResponse>> allocate_producer_ids(
    const ClusterView& view, const wire::AllocateProducerIdsRequest& request);

}  // namespace assize::model::controller
