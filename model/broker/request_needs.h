#pragma once

#include <algorithm>
#include <iterator>
#include <string_view>

#include "model/broker/rights.h"
#include "model/security/acl.h"
#include "model/wire/api_key.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

/// An operation on a type of resources. The default value is an unused entry of a list.
struct Need {
    AclOperation operation = AclOperation::kUnknown;
    ResourceType type = ResourceType::kUnknown;

    constexpr bool is_used() const { return type != ResourceType::kUnknown; }
    auto operator<=>(const Need&) const = default;
};

/// The rights that the requests of an API need. A forwarded request needs them at the controller.
/// tests/conformance/every_api_test.cpp fails if a node does not ask for exactly these.
/// Source: KafkaApis, ControllerApis; docs/internals/rules.md#authorization-of-requests.
struct RequestNeeds {
    wire::ApiKey key;
    /// Rights without which the request fails before its handler runs, in the order of the checks.
    /// The resource is the cluster, or the request's `group_id` or `transactional_id`.
    Need of_request[2];
    /// Rights that the handler asks for: for each entry, in some versions, or instead of another.
    Need in_handler[4] = {};
};

namespace needs {

using enum AclOperation;
using wire::ApiKey;

constexpr Need on_topic(AclOperation operation) {
    return {operation, ResourceType::kTopic};
}
constexpr Need on_group(AclOperation operation) {
    return {operation, ResourceType::kGroup};
}
constexpr Need on_cluster(AclOperation operation) {
    return {operation, ResourceType::kCluster};
}
constexpr Need on_transaction(AclOperation operation) {
    return {operation, ResourceType::kTransactionalId};
}

inline constexpr RequestNeeds kOfRequests[] = {
    // Anybody may send these. Without a secret key there are no delegation tokens to protect.
    {ApiKey::kApiVersions, {}},
    {ApiKey::kSaslHandshake, {}},
    {ApiKey::kSaslAuthenticate, {}},
    {ApiKey::kRenewDelegationToken, {}},
    {ApiKey::kExpireDelegationToken, {}},
    {ApiKey::kDescribeDelegationToken, {}},
    {ApiKey::kCreateDelegationToken, {}, {{kCreateTokens, ResourceType::kUser}}},
    // Records and topics.
    {ApiKey::kProduce, {}, {on_transaction(kWrite), on_topic(kWrite)}},
    {ApiKey::kFetch, {}, {on_topic(kRead), on_cluster(kClusterAction)}},
    {ApiKey::kListOffsets, {}, {on_topic(kDescribe)}},
    {ApiKey::kOffsetForLeaderEpoch, {}, {on_cluster(kClusterAction), on_topic(kDescribe)}},
    {ApiKey::kDeleteRecords, {}, {on_topic(kDelete)}},
    {ApiKey::kDescribeProducers, {}, {on_topic(kRead)}},
    {ApiKey::kMetadata,
     {},
     {on_topic(kDescribe), on_cluster(kCreate), on_topic(kCreate), on_cluster(kDescribe)}},
    {ApiKey::kDescribeTopicPartitions, {}, {on_topic(kDescribe)}},
    {ApiKey::kCreateTopics,
     {},
     {on_cluster(kCreate), on_topic(kCreate), on_topic(kDescribeConfigs)}},
    {ApiKey::kDeleteTopics, {}, {on_cluster(kDelete), on_topic(kDescribe), on_topic(kDelete)}},
    {ApiKey::kCreatePartitions, {}, {on_topic(kAlter)}},
    // Groups.
    {ApiKey::kFindCoordinator,
     {},
     {on_group(kDescribe), on_transaction(kDescribe), on_cluster(kClusterAction)}},
    {ApiKey::kJoinGroup, {}, {on_group(kRead)}},
    {ApiKey::kSyncGroup, {}, {on_group(kRead)}},
    {ApiKey::kHeartbeat, {on_group(kRead)}},
    {ApiKey::kLeaveGroup, {on_group(kRead)}},
    {ApiKey::kConsumerGroupHeartbeat, {on_group(kRead)}, {on_topic(kDescribe)}},
    {ApiKey::kOffsetCommit, {on_group(kRead)}, {on_topic(kRead)}},
    {ApiKey::kOffsetFetch, {}, {on_group(kDescribe), on_topic(kDescribe)}},
    {ApiKey::kOffsetDelete, {on_group(kDelete)}, {on_topic(kRead)}},
    {ApiKey::kDescribeGroups, {}, {on_group(kDescribe)}},
    {ApiKey::kConsumerGroupDescribe, {}, {on_group(kDescribe), on_topic(kDescribe)}},
    {ApiKey::kListGroups, {}, {on_cluster(kDescribe), on_group(kDescribe)}},
    {ApiKey::kDeleteGroups, {}, {on_group(kDelete)}},
    // Transactions.
    {ApiKey::kInitProducerId,
     {},
     {on_transaction(kWrite), on_transaction(kTwoPhaseCommit), on_cluster(kIdempotentWrite),
      on_topic(kWrite)}},
    {ApiKey::kAddPartitionsToTxn,
     {},
     {on_transaction(kWrite), on_topic(kWrite), on_cluster(kClusterAction)}},
    {ApiKey::kAddOffsetsToTxn, {on_transaction(kWrite), on_group(kRead)}},
    {ApiKey::kTxnOffsetCommit, {on_transaction(kWrite), on_group(kRead)}, {on_topic(kRead)}},
    {ApiKey::kEndTxn, {on_transaction(kWrite)}},
    {ApiKey::kWriteTxnMarkers, {}, {on_cluster(kAlter), on_cluster(kClusterAction)}},
    {ApiKey::kDescribeTransactions, {}, {on_transaction(kDescribe), on_topic(kDescribe)}},
    {ApiKey::kListTransactions, {}, {on_transaction(kDescribe)}},
    // Administration.
    {ApiKey::kDescribeConfigs,
     {},
     {on_topic(kDescribeConfigs), on_group(kDescribeConfigs), on_cluster(kDescribeConfigs)}},
    {ApiKey::kAlterConfigs,
     {},
     {on_topic(kAlterConfigs), on_group(kAlterConfigs), on_cluster(kAlterConfigs)}},
    {ApiKey::kIncrementalAlterConfigs,
     {},
     {on_topic(kAlterConfigs), on_group(kAlterConfigs), on_cluster(kAlterConfigs)}},
    {ApiKey::kDescribeCluster, {}, {on_cluster(kDescribe)}},
    {ApiKey::kListConfigResources, {on_cluster(kDescribeConfigs)}},
    {ApiKey::kDescribeClientQuotas, {on_cluster(kDescribeConfigs)}},
    {ApiKey::kAlterClientQuotas, {on_cluster(kAlterConfigs)}},
    {ApiKey::kDescribeAcls, {on_cluster(kDescribe)}},
    {ApiKey::kDescribeLogDirs, {on_cluster(kDescribe)}},
    {ApiKey::kDescribeUserScramCredentials, {on_cluster(kDescribe)}},
    {ApiKey::kDescribeQuorum, {on_cluster(kDescribe)}},
    {ApiKey::kListPartitionReassignments, {on_cluster(kDescribe)}},
    {ApiKey::kCreateAcls, {on_cluster(kAlter)}},
    {ApiKey::kDeleteAcls, {on_cluster(kAlter)}},
    {ApiKey::kAlterReplicaLogDirs, {on_cluster(kAlter)}},
    {ApiKey::kAlterUserScramCredentials, {on_cluster(kAlter)}},
    {ApiKey::kElectLeaders, {on_cluster(kAlter)}},
    {ApiKey::kAlterPartitionReassignments, {on_cluster(kAlter)}},
    {ApiKey::kUpdateFeatures, {on_cluster(kAlter)}},
    {ApiKey::kUnregisterBroker, {on_cluster(kAlter)}},
    {ApiKey::kUnregisterController, {on_cluster(kAlter)}},
    {ApiKey::kAddRaftVoter, {on_cluster(kAlter)}},
    {ApiKey::kRemoveRaftVoter, {on_cluster(kAlter)}},
    // Between nodes.
    {ApiKey::kEnvelope, {on_cluster(kClusterAction)}},
    {ApiKey::kVote, {on_cluster(kClusterAction)}},
    {ApiKey::kBeginQuorumEpoch, {on_cluster(kClusterAction)}},
    {ApiKey::kEndQuorumEpoch, {on_cluster(kClusterAction)}},
    {ApiKey::kFetchSnapshot, {on_cluster(kClusterAction)}},
    {ApiKey::kAlterPartition, {on_cluster(kClusterAction)}},
    {ApiKey::kBrokerRegistration, {on_cluster(kClusterAction)}},
    {ApiKey::kBrokerHeartbeat, {on_cluster(kClusterAction)}},
    {ApiKey::kControllerRegistration, {on_cluster(kClusterAction)}},
    {ApiKey::kAllocateProducerIds, {on_cluster(kClusterAction)}},
    {ApiKey::kAssignReplicasToDirs, {on_cluster(kClusterAction)}},
};

/// A controller answers only the Fetch of the metadata log.
inline constexpr RequestNeeds kOfQuorumFetch{ApiKey::kFetch, {on_cluster(kClusterAction)}};

}  // namespace needs

/// Returns null if the API has no declaration.
constexpr const RequestNeeds* needs_of(wire::ApiKey key) {
    const auto found = std::ranges::find(needs::kOfRequests, key, &RequestNeeds::key);
    return found == std::end(needs::kOfRequests) ? nullptr : found;
}

constexpr const RequestNeeds* needs_at_controller(wire::ApiKey key) {
    return key == wire::ApiKey::kFetch ? &needs::kOfQuorumFetch : needs_of(key);
}

/// Returns kNone if the operation is allowed, else the error for that type of resource.
/// Requires: a topic, a group, a transactional id or the cluster.
inline wire::ErrorCode denial_of(const Rights& rights, AclOperation operation, ResourceType type,
                                 std::string_view name = security::kClusterName) {
    using enum wire::ErrorCode;
    if (rights.allows(operation, type, name)) return kNone;
    switch (type) {
        case ResourceType::kTopic: return kTopicAuthorizationFailed;
        case ResourceType::kGroup: return kGroupAuthorizationFailed;
        case ResourceType::kTransactionalId: return kTransactionalIdAuthorizationFailed;
        default: return kClusterAuthorizationFailed;
    }
}

/// Checks `needs.of_request`. Returns the error for the first right that is missing, or kNone.
template <class Request>
wire::ErrorCode denial_of_request(const Rights& rights, const RequestNeeds& needs,
                                  const Request& request) {
    for (const Need& need : needs.of_request) {
        if (!need.is_used()) break;
        std::string_view name = security::kClusterName;
        if constexpr (requires { name = request.group_id; }) {
            if (need.type == ResourceType::kGroup) name = request.group_id;
        }
        if constexpr (requires { name = request.transactional_id; }) {
            if (need.type == ResourceType::kTransactionalId) name = request.transactional_id;
        }
        const wire::ErrorCode denial = denial_of(rights, need.operation, need.type, name);
        if (denial != wire::ErrorCode::kNone) return denial;
    }
    return wire::ErrorCode::kNone;
}

}  // namespace assize::model::broker
