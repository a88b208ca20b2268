#include "model/config/release.h"

#include <algorithm>

#include "model/config/key_text.h"
#include "model/config/parse.h"
#include "model/config/unsupported.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

using wire::ApiKey;

constexpr OfferedApi kApisOf39[] = {
    {ApiKey::kProduce, 0, 11},
    {ApiKey::kFetch, 0, 17},
    {ApiKey::kListOffsets, 0, 9},
    {ApiKey::kMetadata, 0, 12},
    {ApiKey::kLeaderAndIsr, 0, 7},
    {ApiKey::kStopReplica, 0, 4},
    {ApiKey::kUpdateMetadata, 0, 8},
    {ApiKey::kControlledShutdown, 0, 3},
    {ApiKey::kOffsetCommit, 0, 9},
    {ApiKey::kOffsetFetch, 0, 9},
    {ApiKey::kFindCoordinator, 0, 6},
    {ApiKey::kJoinGroup, 0, 9},
    {ApiKey::kHeartbeat, 0, 4},
    {ApiKey::kLeaveGroup, 0, 5},
    {ApiKey::kSyncGroup, 0, 5},
    {ApiKey::kDescribeGroups, 0, 5},
    {ApiKey::kListGroups, 0, 5},
    {ApiKey::kSaslHandshake, 0, 1},
    {ApiKey::kApiVersions, 0, 4},
    {ApiKey::kCreateTopics, 0, 7},
    {ApiKey::kDeleteTopics, 0, 6},
    {ApiKey::kDeleteRecords, 0, 2},
    {ApiKey::kInitProducerId, 0, 5},
    {ApiKey::kOffsetForLeaderEpoch, 0, 4},
    {ApiKey::kAddPartitionsToTxn, 0, 5},
    {ApiKey::kAddOffsetsToTxn, 0, 4},
    {ApiKey::kEndTxn, 0, 4},
    {ApiKey::kWriteTxnMarkers, 0, 1},
    {ApiKey::kTxnOffsetCommit, 0, 4},
    {ApiKey::kDescribeAcls, 0, 3},
    {ApiKey::kCreateAcls, 0, 3},
    {ApiKey::kDeleteAcls, 0, 3},
    {ApiKey::kDescribeConfigs, 0, 4},
    {ApiKey::kAlterConfigs, 0, 2},
    {ApiKey::kAlterReplicaLogDirs, 0, 2},
    {ApiKey::kDescribeLogDirs, 0, 4},
    {ApiKey::kSaslAuthenticate, 0, 2},
    {ApiKey::kCreatePartitions, 0, 3},
    {ApiKey::kCreateDelegationToken, 0, 3},
    {ApiKey::kRenewDelegationToken, 0, 2},
    {ApiKey::kExpireDelegationToken, 0, 2},
    {ApiKey::kDescribeDelegationToken, 0, 3},
    {ApiKey::kDeleteGroups, 0, 2},
    {ApiKey::kElectLeaders, 0, 2},
    {ApiKey::kIncrementalAlterConfigs, 0, 1},
    {ApiKey::kAlterPartitionReassignments, 0, 0},
    {ApiKey::kListPartitionReassignments, 0, 0},
    {ApiKey::kOffsetDelete, 0, 0},
    {ApiKey::kDescribeClientQuotas, 0, 1},
    {ApiKey::kAlterClientQuotas, 0, 1},
    {ApiKey::kDescribeUserScramCredentials, 0, 0},
    {ApiKey::kAlterUserScramCredentials, 0, 0},
    {ApiKey::kAlterPartition, 0, 3},
    {ApiKey::kUpdateFeatures, 0, 1},
    {ApiKey::kEnvelope, 0, 0},
    {ApiKey::kDescribeCluster, 0, 1},
    {ApiKey::kDescribeProducers, 0, 0},
    {ApiKey::kDescribeTransactions, 0, 0},
    {ApiKey::kListTransactions, 0, 1},
    {ApiKey::kAllocateProducerIds, 0, 0},
    {ApiKey::kConsumerGroupHeartbeat, 0, 0},
    {ApiKey::kConsumerGroupDescribe, 0, 0},
};

constexpr std::string_view kNoEligibleLeaders =
    "eligible leader replicas (KIP-966) need the KRaft controller";
constexpr std::string_view kNoConsumerProtocol =
    "the group protocol `consumer` (KIP-848) needs KRaft";

/// Settings that only one release can have, besides the keys with the flag `zookeeper`.
struct OnlyIn {
    Release release;
    Scope scope;
    std::string_view keys;   // Patterns separated by blanks: see matches().
    std::string_view value;  // A pattern, in lower case.
    std::string_view reason;
};
constexpr OnlyIn kOnlyIn[] = {
    {Release::k4_4, Scope::kBroker, "eligible.leader.replicas.enable", "true", kNoEligibleLeaders},
    {Release::k4_4, Scope::kBroker, "group.consumer.*", "*", kNoConsumerProtocol},
    {Release::k4_4, Scope::kConsumer, "group.protocol", "consumer", kNoConsumerProtocol},
    {Release::k4_4, Scope::kBroker, "transaction.two.phase.commit.enable", "true",
     "two-phase commit (KIP-939) needs transaction version 2, and so KRaft"},
    {Release::k4_4, Scope::kBroker, "process.roles controller.quorum.*", "*",
     "a cluster with ZooKeeper has no controller quorum"},
    {Release::k4_4, Scope::kBroker, "metadata.log.* metadata.max.* internal.metadata.*", "*",
     "a cluster with ZooKeeper has no metadata log"},
    {Release::k4_4, Scope::kBroker,
     "broker.heartbeat.interval.ms broker.session.timeout.ms "
     "initial.broker.registration.timeout.ms",
     "*", "with ZooKeeper, `zookeeper.session.timeout.ms` determines whether a broker is alive"},
    {Release::k4_4, Scope::kBroker, "unclean.leader.election.interval.ms", "*",
     "with ZooKeeper, an unclean election follows the event that allows it at once"},
    {Release::k4_4, Scope::kBroker, "zookeeper.metadata.migration.enable", "true",
     "the migration from ZooKeeper to KRaft is not simulated"},
    {Release::k3_9, Scope::kConsumer, "offsets.storage", "zookeeper",
     "only a cluster with ZooKeeper can store offsets there"},
};

/// The topic settings that Kafka 3.9 does not have.
/// Departs: internal.segment.bytes is also new, but the plans of both releases use it.
constexpr std::string_view kTopicKeysSince4[] = {"errors.deadletterqueue.group.enable",
                                                 "max.decompressed.message.bytes",
                                                 "remote.copy.lag.bytes", "remote.copy.lag.ms"};

/// The highest level of each feature that describes Kafka 3.9 with ZooKeeper.
struct HighestLevel {
    std::string_view feature;
    std::int16_t level;
    std::string_view reason;  // Against a higher one.
};
constexpr HighestLevel kLevelsOf39[] = {
    {"eligible.leader.replicas.version", 0, kNoEligibleLeaders},
    {"group.version", 0, kNoConsumerProtocol},
    {"transaction.version", 1, "transaction version 2 (KIP-890) needs KRaft"},
    {"share.version", 0, "share groups need KRaft"},
    {"streams.version", 0, "streams groups need KRaft"},
};

const OfferedApi* find_api_of_3_9(ApiKey api) {
    const auto* found = std::ranges::lower_bound(kApisOf39, api, {}, &OfferedApi::key);
    return found != std::end(kApisOf39) && found->key == api ? found : nullptr;
}

}  // namespace

std::span<const OfferedApi> apis_of_3_9() {
    return kApisOf39;
}

std::int16_t usable_version(Release release, ApiKey api, std::int16_t wanted) {
    const OfferedApi* offered = release == Release::k3_9 ? find_api_of_3_9(api) : nullptr;
    return offered ? std::min(wanted, offered->max) : wanted;
}

bool has_api(Release release, ApiKey api) {
    return release == Release::k4_4 || find_api_of_3_9(api);
}

const KeyDefinition* find_key(Release release, Scope scope, std::string_view name) {
    const KeyDefinition* key = find_key(scope, name);
    if (key && key->is_plugin_key) return nullptr;
    if (release == Release::k3_9 && scope == Scope::kTopic &&
        std::ranges::count(kTopicKeysSince4, name) > 0)
        return nullptr;
    return key && key->needs_zookeeper && release == Release::k4_4 ? nullptr : key;
}

std::optional<std::string_view> default_of(Release release, const KeyDefinition& key) {
    if (release == Release::k4_4 || !key.default_in_3_9) return key.default_text;
    return key.default_in_3_9 == "null" ? std::nullopt : key.default_in_3_9;
}

BrokerConfig broker_defaults(Release release) {
    if (release == Release::k4_4) return {};
    static const BrokerConfig kOf39 = [] {
        Settings changed;
        for (const KeyDefinition& key : definitions_of(Scope::kBroker)) {
            if (!key.default_in_3_9 || reason_without_effect(Scope::kBroker, key.name)) continue;
            changed.emplace(key.name, *key.default_in_3_9);
        }
        return *parse_onto(BrokerConfig{.release = Release::k3_9}, changed);
    }();
    return kOf39;
}

std::optional<std::string_view> why_unavailable(Release release, Scope scope, std::string_view key,
                                                std::string_view value) {
    for (const OnlyIn& each : kOnlyIn) {
        if (each.release == release || each.scope != scope) continue;
        for (const std::string_view pattern : Words(each.keys)) {
            if (matches(pattern, key) && matches(each.value, lowered(trimmed(value)))) {
                return each.reason;
            }
        }
    }
    const KeyDefinition* definition = find_key(scope, key);
    if (!definition || !definition->needs_zookeeper || release == Release::k3_9)
        return std::nullopt;
    return "only a cluster with ZooKeeper has this key";
}

std::optional<std::string_view> why_feature_unavailable(Release release, std::string_view feature,
                                                        std::int64_t level) {
    if (release == Release::k4_4) return std::nullopt;
    const auto* found = std::ranges::find(kLevelsOf39, feature, &HighestLevel::feature);
    if (found == std::end(kLevelsOf39)) return "a cluster with ZooKeeper has no such feature";
    return level > found->level ? std::optional(found->reason) : std::nullopt;
}

}  // namespace assize::model::config
