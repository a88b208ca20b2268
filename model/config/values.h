#pragma once

#include <array>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/time.h"

namespace assize::model::config {

/// Keys and values as text, as written by a user or stored in the metadata log.
using Settings = std::map<std::string, std::string, std::less<>>;

/// A text that stands for an enumerator. An enumerator can have several spellings.
template <class E>
struct Spelling {
    E value;
    std::string_view text;
};

/// An enum with a function `spellings()`, which lists all spellings and ignores its argument.
template <class E>
concept SpelledEnum = requires(E value) { spellings(value); };

// Types of some keys, besides numbers, durations and names. The texts of the values are Kafka's.

/// `acks`: the replicas that must have the records before the leader responds.
enum class Acks : std::int8_t { kNone = 0, kLeader = 1, kAll = -1 };
constexpr auto spellings(Acks) {
    using enum Acks;
    return std::to_array<Spelling<Acks>>(
        {{kAll, "all"}, {kAll, "-1"}, {kNone, "0"}, {kLeader, "1"}});
}

/// `compression.type`. kProducer, for topics only, keeps the producer's compression.
enum class CompressionType : std::uint8_t { kNone, kGzip, kSnappy, kLz4, kZstd, kProducer };
constexpr auto spellings(CompressionType) {
    using enum CompressionType;
    return std::to_array<Spelling<CompressionType>>({{kNone, "none"},
                                                     {kNone, "uncompressed"},
                                                     {kGzip, "gzip"},
                                                     {kSnappy, "snappy"},
                                                     {kLz4, "lz4"},
                                                     {kZstd, "zstd"},
                                                     {kProducer, "producer"}});
}

/// `message.timestamp.type`.
enum class MessageTimestampType : std::uint8_t { kCreateTime, kLogAppendTime };
constexpr auto spellings(MessageTimestampType) {
    using enum MessageTimestampType;
    return std::to_array<Spelling<MessageTimestampType>>(
        {{kCreateTime, "CreateTime"}, {kLogAppendTime, "LogAppendTime"}});
}

/// `cleanup.policy`, a list in Kafka. kNone, an empty list, keeps all records.
enum class CleanupPolicy : std::uint8_t { kDelete, kCompact, kCompactAndDelete, kNone };
constexpr auto spellings(CleanupPolicy) {
    using enum CleanupPolicy;
    return std::to_array<Spelling<CleanupPolicy>>({{kDelete, "delete"},
                                                   {kCompact, "compact"},
                                                   {kCompactAndDelete, "compact,delete"},
                                                   {kNone, ""}});
}

constexpr bool deletes(CleanupPolicy policy) {
    return policy == CleanupPolicy::kDelete || policy == CleanupPolicy::kCompactAndDelete;
}
constexpr bool compacts(CleanupPolicy policy) {
    return policy == CleanupPolicy::kCompact || policy == CleanupPolicy::kCompactAndDelete;
}

/// `auto.offset.reset`: the start position of a consumer without a position.
struct AutoOffsetReset {
    enum class Strategy : std::uint8_t { kLatest, kEarliest, kNone, kByDuration };
    static const AutoOffsetReset kLatest;
    static const AutoOffsetReset kEarliest;
    static const AutoOffsetReset kNone;
    /// Begins at the first record that is at most `age` old.
    static constexpr AutoOffsetReset by_duration(sim::Duration age) {
        return {Strategy::kByDuration, age};
    }

    Strategy strategy;
    sim::Duration age = sim::Duration::zero();  // Only for kByDuration.

    bool operator==(const AutoOffsetReset&) const = default;
};
inline constexpr AutoOffsetReset AutoOffsetReset::kLatest{Strategy::kLatest};
inline constexpr AutoOffsetReset AutoOffsetReset::kEarliest{Strategy::kEarliest};
inline constexpr AutoOffsetReset AutoOffsetReset::kNone{Strategy::kNone};

/// `metadata.recovery.strategy`: kRebootstrap makes a client that cannot reach any known broker
/// start again from `bootstrap.servers`.
enum class MetadataRecoveryStrategy : std::uint8_t { kNone, kRebootstrap };
constexpr auto spellings(MetadataRecoveryStrategy) {
    using enum MetadataRecoveryStrategy;
    return std::to_array<Spelling<MetadataRecoveryStrategy>>(
        {{kRebootstrap, "rebootstrap"}, {kNone, "none"}});
}

enum class IsolationLevel : std::uint8_t { kReadUncommitted, kReadCommitted };
constexpr auto spellings(IsolationLevel) {
    using enum IsolationLevel;
    return std::to_array<Spelling<IsolationLevel>>(
        {{kReadUncommitted, "read_uncommitted"}, {kReadCommitted, "read_committed"}});
}

/// `group.protocol`: the protocol by which a group assigns partitions to its members (KIP-848).
enum class GroupProtocol : std::uint8_t { kClassic, kConsumer };
constexpr auto spellings(GroupProtocol) {
    using enum GroupProtocol;
    return std::to_array<Spelling<GroupProtocol>>({{kClassic, "classic"}, {kConsumer, "consumer"}});
}

/// `offsets.storage`: kZooKeeper commits and fetches offsets in version 0 of the requests.
enum class OffsetsStorage : std::uint8_t { kKafka, kZooKeeper };
constexpr auto spellings(OffsetsStorage) {
    using enum OffsetsStorage;
    return std::to_array<Spelling<OffsetsStorage>>({{kKafka, "kafka"}, {kZooKeeper, "zookeeper"}});
}

/// A class of `partition.assignment.strategy`.
enum class Assignor : std::uint8_t { kRange, kRoundRobin, kSticky, kCooperativeSticky };
/// The first spellings are the names in the group protocol, and the others are Kafka's classes.
constexpr auto spellings(Assignor) {
    using enum Assignor;
    return std::to_array<Spelling<Assignor>>(
        {{kRange, "range"},
         {kRoundRobin, "roundrobin"},
         {kSticky, "sticky"},
         {kCooperativeSticky, "cooperative-sticky"},
         {kRange, "org.apache.kafka.clients.consumer.RangeAssignor"},
         {kRoundRobin, "org.apache.kafka.clients.consumer.RoundRobinAssignor"},
         {kSticky, "org.apache.kafka.clients.consumer.StickyAssignor"},
         {kCooperativeSticky, "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}});
}

/// `security.protocol`. The values are Kafka's ids.
enum class SecurityProtocol : std::uint8_t { kPlaintext, kSsl, kSaslPlaintext, kSaslSsl };
constexpr auto spellings(SecurityProtocol) {
    using enum SecurityProtocol;
    return std::to_array<Spelling<SecurityProtocol>>({{kPlaintext, "PLAINTEXT"},
                                                      {kSsl, "SSL"},
                                                      {kSaslPlaintext, "SASL_PLAINTEXT"},
                                                      {kSaslSsl, "SASL_SSL"}});
}

constexpr bool uses_tls(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::kSsl || protocol == SecurityProtocol::kSaslSsl;
}
constexpr bool uses_sasl(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::kSaslPlaintext || protocol == SecurityProtocol::kSaslSsl;
}

/// `ssl.client.auth`: whether a server asks its clients for a certificate.
enum class SslClientAuth : std::uint8_t { kNone, kRequested, kRequired };
constexpr auto spellings(SslClientAuth) {
    using enum SslClientAuth;
    return std::to_array<Spelling<SslClientAuth>>(
        {{kNone, "none"}, {kRequested, "requested"}, {kRequired, "required"}});
}

/// A release of Kafka. 3.9 is the last one that can use ZooKeeper.
enum class Release : std::uint8_t { k3_9, k4_4 };

/// `process.roles`.
enum class ProcessRoles : std::uint8_t { kBroker, kController, kBrokerAndController };
constexpr auto spellings(ProcessRoles) {
    using enum ProcessRoles;
    return std::to_array<Spelling<ProcessRoles>>({{kBroker, "broker"},
                                                  {kController, "controller"},
                                                  {kBrokerAndController, "broker,controller"},
                                                  {kBrokerAndController, "controller,broker"}});
}

/// `replica.selector.class`: whether consumers can fetch from a follower in their rack.
enum class ReplicaSelector : std::uint8_t { kLeader, kRackAware };
constexpr auto spellings(ReplicaSelector) {
    using enum ReplicaSelector;
    return std::to_array<Spelling<ReplicaSelector>>(
        {{kLeader, ""}, {kRackAware, "org.apache.kafka.common.replica.RackAwareReplicaSelector"}});
}

/// `group.consumer.migration.policy`: whether a group with members can be converted from the
/// classic protocol to the new one (upgrade), or back.
enum class GroupMigrationPolicy : std::uint8_t { kDisabled, kUpgrade, kDowngrade, kBidirectional };
constexpr auto spellings(GroupMigrationPolicy) {
    using enum GroupMigrationPolicy;
    return std::to_array<Spelling<GroupMigrationPolicy>>({{kDisabled, "disabled"},
                                                          {kUpgrade, "upgrade"},
                                                          {kDowngrade, "downgrade"},
                                                          {kBidirectional, "bidirectional"}});
}

constexpr bool may_upgrade(GroupMigrationPolicy policy) {
    return policy == GroupMigrationPolicy::kUpgrade ||
           policy == GroupMigrationPolicy::kBidirectional;
}
constexpr bool may_downgrade(GroupMigrationPolicy policy) {
    return policy == GroupMigrationPolicy::kDowngrade ||
           policy == GroupMigrationPolicy::kBidirectional;
}

/// Returns the first spelling of a value.
template <SpelledEnum E>
constexpr std::string_view to_string(E value) {
    for (const Spelling<E>& each : spellings(value)) {
        if (each.value == value) return each.text;
    }
    return "unknown";
}

/// A ratio in parts per million, for Kafka's floating-point keys without floating point. NaN is
/// greater than all other values, so that no compared value reaches it.
struct Ratio {
    std::int32_t per_million;

    static constexpr Ratio nan() { return {std::numeric_limits<std::int32_t>::max()}; }
    auto operator<=>(const Ratio&) const = default;
};

}  // namespace assize::model::config
