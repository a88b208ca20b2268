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
/// Source: KafkaApis, ControllerApis; docs/kafka/rules.md#authorization-of-requests.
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
using Key = wire::ApiKey;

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
    {Key::kApiVersions, {}},
    {Key::kSaslHandshake, {}},
    {Key::kSaslAuthenticate, {}},
    {Key::kRenewDelegationToken, {}},
    {Key::kExpireDelegationToken, {}},
    {Key::kDescribeDelegationToken, {}},
    {Key::kCreateDelegationToken, {}, {{kCreateTokens, ResourceType::kUser}}},
    // Records and topics.
    {Key::kProduce, {}, {on_transaction(kWrite), on_topic(kWrite)}},
    {Key::kFetch, {}, {on_topic(kRead), on_cluster(kClusterAction)}},
    {Key::kListOffsets, {}, {on_topic(kDescribe)}},
    {Key::kOffsetForLeaderEpoch, {}, {on_cluster(kClusterAction), on_topic(kDescribe)}},
    {Key::kDeleteRecords, {}, {on_topic(kDelete)}},
    {Key::kDescribeProducers, {}, {on_topic(kRead)}},
    {Key::kMetadata,
     {},
     {on_topic(kDescribe), on_cluster(kCreate), on_topic(kCreate), on_cluster(kDescribe)}},
    {Key::kDescribeTopicPartitions, {}, {on_topic(kDescribe)}},
    {Key::kCreateTopics, {}, {on_cluster(kCreate), on_topic(kCreate), on_topic(kDescribeConfigs)}},
    {Key::kDeleteTopics, {}, {on_cluster(kDelete), on_topic(kDescribe), on_topic(kDelete)}},
    {Key::kCreatePartitions, {}, {on_topic(kAlter)}},
    // Groups.
    {Key::kFindCoordinator,
     {},
     {on_group(kDescribe), on_transaction(kDescribe), on_cluster(kClusterAction)}},
    {Key::kJoinGroup, {}, {on_group(kRead)}},
    {Key::kSyncGroup, {}, {on_group(kRead)}},
    {Key::kHeartbeat, {on_group(kRead)}},
    {Key::kLeaveGroup, {on_group(kRead)}},
    {Key::kConsumerGroupHeartbeat, {on_group(kRead)}, {on_topic(kDescribe)}},
    {Key::kOffsetCommit, {on_group(kRead)}, {on_topic(kRead)}},
    {Key::kOffsetFetch, {}, {on_group(kDescribe), on_topic(kDescribe)}},
    {Key::kOffsetDelete, {on_group(kDelete)}, {on_topic(kRead)}},
    {Key::kDescribeGroups, {}, {on_group(kDescribe)}},
    {Key::kConsumerGroupDescribe, {}, {on_group(kDescribe), on_topic(kDescribe)}},
    {Key::kListGroups, {}, {on_cluster(kDescribe), on_group(kDescribe)}},
    {Key::kDeleteGroups, {}, {on_group(kDelete)}},
    // Transactions.
    {Key::kInitProducerId,
     {},
     {on_transaction(kWrite), on_transaction(kTwoPhaseCommit), on_cluster(kIdempotentWrite),
      on_topic(kWrite)}},
    {Key::kAddPartitionsToTxn,
     {},
     {on_transaction(kWrite), on_topic(kWrite), on_cluster(kClusterAction)}},
    {Key::kAddOffsetsToTxn, {on_transaction(kWrite), on_group(kRead)}},
    {Key::kTxnOffsetCommit, {on_transaction(kWrite), on_group(kRead)}, {on_topic(kRead)}},
    {Key::kEndTxn, {on_transaction(kWrite)}},
    {Key::kWriteTxnMarkers, {}, {on_cluster(kAlter), on_cluster(kClusterAction)}},
    {Key::kDescribeTransactions, {}, {on_transaction(kDescribe), on_topic(kDescribe)}},
    {Key::kListTransactions, {}, {on_transaction(kDescribe)}},
    // Administration.
    {Key::kDescribeConfigs,
     {},
     {on_topic(kDescribeConfigs), on_group(kDescribeConfigs), on_cluster(kDescribeConfigs)}},
    {Key::kAlterConfigs,
     {},
     {on_topic(kAlterConfigs), on_group(kAlterConfigs), on_cluster(kAlterConfigs)}},
    {Key::kIncrementalAlterConfigs,
     {},
     {on_topic(kAlterConfigs), on_group(kAlterConfigs), on_cluster(kAlterConfigs)}},
    {Key::kDescribeCluster, {}, {on_cluster(kDescribe)}},
    {Key::kListConfigResources, {on_cluster(kDescribeConfigs)}},
    {Key::kDescribeClientQuotas, {on_cluster(kDescribeConfigs)}},
    {Key::kAlterClientQuotas, {on_cluster(kAlterConfigs)}},
    {Key::kDescribeAcls, {on_cluster(kDescribe)}},
    {Key::kDescribeLogDirs, {on_cluster(kDescribe)}},
    {Key::kDescribeUserScramCredentials, {on_cluster(kDescribe)}},
    {Key::kDescribeQuorum, {on_cluster(kDescribe)}},
    {Key::kListPartitionReassignments, {on_cluster(kDescribe)}},
    {Key::kCreateAcls, {on_cluster(kAlter)}},
    {Key::kDeleteAcls, {on_cluster(kAlter)}},
    {Key::kAlterReplicaLogDirs, {on_cluster(kAlter)}},
    {Key::kAlterUserScramCredentials, {on_cluster(kAlter)}},
    {Key::kElectLeaders, {on_cluster(kAlter)}},
    {Key::kAlterPartitionReassignments, {on_cluster(kAlter)}},
    {Key::kUpdateFeatures, {on_cluster(kAlter)}},
    {Key::kUnregisterBroker, {on_cluster(kAlter)}},
    {Key::kUnregisterController, {on_cluster(kAlter)}},
    {Key::kAddRaftVoter, {on_cluster(kAlter)}},
    {Key::kRemoveRaftVoter, {on_cluster(kAlter)}},
    // Between nodes.
    {Key::kEnvelope, {on_cluster(kClusterAction)}},
    {Key::kVote, {on_cluster(kClusterAction)}},
    {Key::kBeginQuorumEpoch, {on_cluster(kClusterAction)}},
    {Key::kEndQuorumEpoch, {on_cluster(kClusterAction)}},
    {Key::kFetchSnapshot, {on_cluster(kClusterAction)}},
    {Key::kAlterPartition, {on_cluster(kClusterAction)}},
    {Key::kBrokerRegistration, {on_cluster(kClusterAction)}},
    {Key::kBrokerHeartbeat, {on_cluster(kClusterAction)}},
    {Key::kControllerRegistration, {on_cluster(kClusterAction)}},
    {Key::kAllocateProducerIds, {on_cluster(kClusterAction)}},
    {Key::kAssignReplicasToDirs, {on_cluster(kClusterAction)}},
};

/// A controller answers only the Fetch of the metadata log.
inline constexpr RequestNeeds kOfQuorumFetch{Key::kFetch, {on_cluster(kClusterAction)}};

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
