#pragma once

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

// Types of some keys, besides numbers, durations and names. The texts of the values are Kafka's.

/// `acks`: the replicas that must have the records before the leader responds.
enum class Acks : std::int8_t { kNone = 0, kLeader = 1, kAll = -1 };

/// `compression.type`. kProducer, for topics only, keeps the producer's compression.
enum class CompressionType : std::uint8_t { kNone, kGzip, kSnappy, kLz4, kZstd, kProducer };

/// `message.timestamp.type`.
enum class MessageTimestampType : std::uint8_t { kCreateTime, kLogAppendTime };

/// `cleanup.policy`, a list in Kafka. kNone, an empty list, keeps all records.
enum class CleanupPolicy : std::uint8_t { kDelete, kCompact, kCompactAndDelete, kNone };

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

enum class IsolationLevel : std::uint8_t { kReadUncommitted, kReadCommitted };

/// `group.protocol`: the protocol by which a group assigns partitions to its members (KIP-848).
enum class GroupProtocol : std::uint8_t { kClassic, kConsumer };

/// `offsets.storage`: kZooKeeper commits and fetches offsets in version 0 of the requests.
enum class OffsetsStorage : std::uint8_t { kKafka, kZooKeeper };

/// A class of `partition.assignment.strategy`.
enum class Assignor : std::uint8_t { kRange, kRoundRobin, kSticky, kCooperativeSticky };

/// `security.protocol`. The values are Kafka's ids.
enum class SecurityProtocol : std::uint8_t { kPlaintext, kSsl, kSaslPlaintext, kSaslSsl };

constexpr bool uses_tls(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::kSsl || protocol == SecurityProtocol::kSaslSsl;
}
constexpr bool uses_sasl(SecurityProtocol protocol) {
    return protocol == SecurityProtocol::kSaslPlaintext || protocol == SecurityProtocol::kSaslSsl;
}

/// `ssl.client.auth`: whether a server asks its clients for a certificate.
enum class SslClientAuth : std::uint8_t { kNone, kRequested, kRequired };

/// A release of Kafka. 3.9 is the last one that can use ZooKeeper.
enum class Release : std::uint8_t { k3_9, k4_4 };

/// `process.roles`.
enum class ProcessRoles : std::uint8_t { kBroker, kController, kBrokerAndController };

/// `replica.selector.class`: whether consumers can fetch from a follower in their rack.
enum class ReplicaSelector : std::uint8_t { kLeader, kRackAware };

/// `group.consumer.migration.policy`: whether a group with members can be converted from the
/// classic protocol to the new one (upgrade), or back.
enum class GroupMigrationPolicy : std::uint8_t { kDisabled, kUpgrade, kDowngrade, kBidirectional };

constexpr bool may_upgrade(GroupMigrationPolicy policy) {
    return policy == GroupMigrationPolicy::kUpgrade ||
           policy == GroupMigrationPolicy::kBidirectional;
}
constexpr bool may_downgrade(GroupMigrationPolicy policy) {
    return policy == GroupMigrationPolicy::kDowngrade ||
           policy == GroupMigrationPolicy::kBidirectional;
}

std::string_view to_string(Acks value);
std::string_view to_string(CompressionType value);
std::string_view to_string(MessageTimestampType value);
std::string_view to_string(CleanupPolicy value);
std::string_view to_string(MetadataRecoveryStrategy value);
std::string_view to_string(IsolationLevel value);
std::string_view to_string(GroupProtocol value);
std::string_view to_string(OffsetsStorage value);
/// Returns the assignor's name in the group protocol: "cooperative-sticky".
std::string_view to_string(Assignor value);
std::string_view to_string(SecurityProtocol value);
std::string_view to_string(SslClientAuth value);
std::string_view to_string(ProcessRoles value);
std::string_view to_string(ReplicaSelector value);
std::string_view to_string(GroupMigrationPolicy value);

/// A ratio in parts per million, for Kafka's floating-point keys without floating point. NaN is
/// greater than all other values, so that no compared value reaches it.
struct Ratio {
    std::int32_t per_million;

    static constexpr Ratio nan() { return {std::numeric_limits<std::int32_t>::max()}; }
    auto operator<=>(const Ratio&) const = default;
};

}  // namespace assize::model::config
