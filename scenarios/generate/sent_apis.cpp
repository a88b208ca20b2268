// The APIs that the processes of a scenario send.

#include <algorithm>

#include "model/wire/api_key.h"
#include "scenarios/generate/random_kinds.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

bool has_fault_kind(const Scenario& scenario, std::string_view kind) {
    const auto draws_it = [&](const RandomFaults& each) {
        return std::ranges::count(each.kinds, kind) > 0;
    };
    const auto is_it = [&](const FaultPlan& each) { return name_of(each.action) == kind; };
    return std::ranges::any_of(scenario.random_faults, draws_it) ||
           std::ranges::any_of(scenario.faults, is_it);
}

/// Returns true if a member of a group uses the protocol of KIP-848, or else the classic one.
bool has_member_with(const Scenario& scenario, bool is_new_protocol) {
    const auto in_group = [&](const ConsumerScenario& each) {
        return each.group && has_consumer_protocol(each.config) == is_new_protocol;
    };
    const auto in_pipeline = [&](const PipelinePlan& each) {
        return has_consumer_protocol(each.consumer_config) == is_new_protocol;
    };
    return std::ranges::any_of(scenario.consumers, in_group) ||
           std::ranges::any_of(scenario.pipelines, in_pipeline);
}

/// Returns 0 if no process sends the API, 1 if it follows another fault, or else kOftenSent.
int weight_of(model::wire::ApiKey api, const Scenario& scenario) {
    using enum model::wire::ApiKey;
    const bool has_kraft = !scenario.cluster.has_zookeeper();
    const bool has_quorum = has_kraft && names_of_voters(scenario).size() > 1;
    const bool has_groups = !names_of_groups(scenario).empty();
    const bool has_transactions = !names_of_transactional_ids(scenario).empty();
    switch (api) {
        case kProduce:
        case kFetch:
        case kMetadata: return kOftenSent;
        case kApiVersions:
        case kAlterPartition:
        case kListOffsets:
        case kOffsetForLeaderEpoch:
        case kInitProducerId: return 1;
        case kBrokerHeartbeat: return has_kraft * kOftenSent;
        case kBrokerRegistration:
        case kControllerRegistration: return has_kraft;
        case kVote:
        case kBeginQuorumEpoch:
        case kEndQuorumEpoch: return has_quorum;
        case kFetchSnapshot:
            return scenario.cluster.config.contains("metadata.max.retention.bytes");
        case kAssignReplicasToDirs:
            return has_kraft && scenario.cluster.config.contains("log.dirs");
        case kLeaderAndIsr:
        case kUpdateMetadata:
        case kStopReplica:
        case kControlledShutdown: return !has_kraft;
        case kSaslHandshake:
        case kSaslAuthenticate: return !scenario.security.empty();
        case kFindCoordinator: return has_groups || has_transactions;
        case kOffsetCommit: return has_groups * kOftenSent;
        case kOffsetFetch: return has_groups;
        case kHeartbeat: return has_member_with(scenario, false) * kOftenSent;
        case kJoinGroup:
        case kSyncGroup:
        case kLeaveGroup: return has_member_with(scenario, false);
        case kConsumerGroupHeartbeat: return has_member_with(scenario, true) * kOftenSent;
        case kAddPartitionsToTxn:
        case kEndTxn:
        case kWriteTxnMarkers: return has_transactions * kOftenSent;
        case kAllocateProducerIds: return has_transactions;
        case kAddOffsetsToTxn: return !scenario.pipelines.empty();
        case kTxnOffsetCommit: return !scenario.pipelines.empty() * kOftenSent;
        case kElectLeaders: return has_fault_kind(scenario, "elect_leader");
        case kAlterPartitionReassignments: return has_fault_kind(scenario, "reassign");
        case kEnvelope: return has_kraft && has_fault_kind(scenario, "reassign");
        case kCreatePartitions: return has_fault_kind(scenario, "add_partitions");
        case kIncrementalAlterConfigs: return has_fault_kind(scenario, "alter_topic");
        case kDeleteRecords: return has_fault_kind(scenario, "delete_records");
        case kCreateTopics:
        case kDeleteTopics: return has_fault_kind(scenario, "delete_topic");
        case kCreateAcls:
        case kDeleteAcls:
            return has_fault_kind(scenario, "grant") || has_fault_kind(scenario, "revoke");
        case kAlterUserScramCredentials: return has_fault_kind(scenario, "rotate_password");
        case kAlterClientQuotas: return has_fault_kind(scenario, "set_quota");
        default: return 0;
    }
}

}  // namespace

std::vector<std::string> apis_of(const Scenario& scenario) {
    std::vector<std::string> apis;
    for (const model::wire::Api& api : model::wire::all_apis()) {
        if (!api.known) continue;
        apis.insert(apis.end(), static_cast<std::size_t>(weight_of(api.key, scenario)),
                    std::string(api.name));
    }
    if (!scenario.cluster.has_zookeeper()) return apis;
    apis.insert(apis.end(), kOftenSent, std::string(fault::kZooKeeperApi));
    apis.insert(apis.end(), {"ZooKeeper.multi", "ZooKeeper.notification", "ZooKeeper.getData"});
    if (scenario.cluster.zookeepers > 1) apis.insert(apis.end(), {"Zab", "Zab", "ZabElection"});
    return apis;
}

}  // namespace assize::scenarios::format
