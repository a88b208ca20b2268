#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"

namespace assize::model::metadata {

using BrokerIds = std::vector<BrokerId>;

/// Address of a listener. Simulated clients can reach it if the host is a simulated one.
struct Endpoint {
    std::string name;  // Name of the listener: "PLAINTEXT", "CONTROLLER".
    std::string host;
    std::uint16_t port = 0;
    std::int16_t security_protocol = 0;

    bool operator==(const Endpoint&) const = default;
};

struct SupportedFeature {
    std::string name;
    std::int16_t min_supported_version = 0;
    std::int16_t max_supported_version = 0;

    bool operator==(const SupportedFeature&) const = default;
};

/// The registration of a broker in the metadata.
struct BrokerRegistration {
    BrokerId id;
    BrokerEpoch epoch;    // Offset of its registration in the metadata log.
    Uuid incarnation_id;  // Identifies the incarnation of the broker.
    std::vector<Endpoint> endpoints = {};
    std::vector<SupportedFeature> features = {};
    std::optional<std::string> rack = std::nullopt;
    std::vector<Uuid> directories = {};  // Online log directories, sorted.
    bool fenced = true;
    bool in_controlled_shutdown = false;

    /// Returns true if the broker can be leader and in sync: unfenced, and not shutting down.
    bool is_active() const { return !fenced && !in_controlled_shutdown; }
    /// Returns true if a replica in that directory is online; also if unassigned.
    bool has_online(const Uuid& directory) const;
    /// Returns null if the broker has no listener of that name.
    const Endpoint* endpoint(std::string_view listener) const {
        return sim::find_by(endpoints, listener, &Endpoint::name);
    }
    bool operator==(const BrokerRegistration&) const = default;
};

struct ControllerRegistration {
    BrokerId id;
    Uuid incarnation_id;
    std::vector<Endpoint> endpoints = {};
    std::vector<SupportedFeature> features = {};

    bool operator==(const ControllerRegistration&) const = default;
};

/// Kafka's reserved directory ids.
inline constexpr Uuid kDirectoryUnassigned(0, 0);
inline constexpr Uuid kDirectoryLost(0, 1);
inline constexpr Uuid kDirectoryMigrating(0, 2);

enum class LeaderRecoveryState : std::int8_t {
    kRecovered = 0,
    kRecovering = 1,  // Elected uncleanly, and has not yet reported its recovery.
};

/// The state of a partition, as decided by the controller.
/// Invariant: isr, adding and removing are subsets of replicas; isr and elr are disjoint; the
/// leader, if there is one, is in isr. As in Kafka, elr can list a replica that was removed.
struct PartitionRegistration {
    BrokerIds replicas = {};             // In order of preference.
    std::vector<Uuid> directories = {};  // Log directory of each replica.
    BrokerIds isr = {};
    BrokerIds elr = {};             // Eligible leader replicas (KIP-966).
    BrokerIds last_known_elr = {};  // For recovery if isr and elr are empty.
    BrokerIds adding = {};          // Replicas that the current reassignment adds.
    BrokerIds removing = {};
    std::optional<BrokerId> leader = std::nullopt;
    LeaderRecoveryState leader_recovery_state = LeaderRecoveryState::kRecovered;
    LeaderEpoch leader_epoch{0};
    PartitionEpoch partition_epoch{0};

    bool is_reassigning() const { return !adding.empty() || !removing.empty(); }
    /// Returns the directory of the replica on that broker. Requires: it is one of the replicas.
    const Uuid& directory_of(BrokerId broker) const;
    bool operator==(const PartitionRegistration&) const = default;
};

bool contains(const BrokerIds& brokers, BrokerId broker);
/// Returns `brokers` without those of `others`, in order.
BrokerIds without(const BrokerIds& brokers, const BrokerIds& others);
BrokerIds without(const BrokerIds& brokers, BrokerId other);
/// Returns `brokers`, followed by those of `more` that it does not contain.
BrokerIds joined(BrokerIds brokers, const BrokerIds& more);
bool is_subset(const BrokerIds& part, const BrokerIds& whole);
bool has_duplicates(const BrokerIds& brokers);
/// Conversion from and to the wire format.
BrokerIds to_broker_ids(const std::vector<std::int32_t>& ids);
std::vector<std::int32_t> to_wire(const BrokerIds& brokers);

}  // namespace assize::model::metadata
