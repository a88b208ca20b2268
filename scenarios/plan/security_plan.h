#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/values.h"
#include "model/security/scram.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The user of the clients that name none. It may read and write all topics.
inline constexpr std::string_view kDefaultUser = "client";
/// The super users: one for the operator and the final readers, and one for the nodes.
inline constexpr std::string_view kOperatorUser = "operator";
inline constexpr std::string_view kNodeUser = "node";
/// The user or client id of a quota for all that have none of their own.
inline constexpr std::string_view kDefaultEntity = "<default>";

using model::config::SecurityProtocol;
using model::security::Mechanism;

/// The security of one kind of connection.
struct ListenerPlan {
    SecurityProtocol protocol = SecurityProtocol::kPlaintext;
    Mechanism mechanism = Mechanism::kPlain;  // Without effect unless it has SASL.

    bool has_sasl() const { return uses_sasl(protocol); }
    bool has_scram() const { return has_sasl() && mechanism != Mechanism::kPlain; }
    bool has_tls() const { return uses_tls(protocol); }
    bool operator==(const ListenerPlan&) const = default;
};

/// A user of clients. It logs in with a password, or without SASL with the certificate "CN=name".
struct UserPlan {
    std::string name;
    std::optional<std::string> password = std::nullopt;  // None: made up.
    bool is_super = false;
    bool operator==(const UserPlan&) const = default;
};

/// One ACL for each of the operations, on exactly one resource. The name "*" matches all resources
/// of the type, and any other name that ends in "*" is a prefix.
struct AclPlan {
    std::string user;                     // "*": all users.
    std::vector<std::string> allow = {};  // Kafka's names: "Read", "DescribeConfigs".
    std::vector<std::string> deny = {};
    std::optional<std::string> topic = std::nullopt;
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    bool cluster = false;
    bool operator==(const AclPlan&) const = default;
};

/// The limits at each broker for a user, a client id, or the pair of both.
struct QuotaPlan {
    std::optional<std::string> user = std::nullopt;  // Each can be kDefaultEntity.
    std::optional<std::string> client_id = std::nullopt;
    std::optional<std::int64_t> producer_byte_rate = std::nullopt;  // Bytes per second.
    std::optional<std::int64_t> consumer_byte_rate = std::nullopt;
    std::optional<std::int64_t> controller_mutation_rate = std::nullopt;  // Partitions per second.

    /// Returns the three rates with Kafka's keys.
    auto rates() const {
        return std::array{std::pair{"producer_byte_rate", producer_byte_rate},
                          std::pair{"consumer_byte_rate", consumer_byte_rate},
                          std::pair{"controller_mutation_rate", controller_mutation_rate}};
    }
    bool operator==(const QuotaPlan&) const = default;
};

/// The certificate of a node or a user, if it is not one that is always valid.
struct CertificatePlan {
    std::string of;  // "broker-1", "alice"
    /// Since the start of the run, as in the trace; in a rotation since that. None: unlimited.
    std::optional<sim::Duration> lifetime = std::nullopt;
    std::optional<std::string> issuer = std::nullopt;  // None: the one that all hosts trust.
    std::vector<std::string> hosts = {};               // Empty: the name of the node.
    bool operator==(const CertificatePlan&) const = default;
};

/// The table [security]: a short form of Kafka's keys, and the state that the operator creates
/// before the clients start.
struct SecurityPlan {
    SecurityProtocol protocol = SecurityProtocol::kPlaintext;  // For clients.
    Mechanism mechanism = Mechanism::kPlain;
    std::optional<ListenerPlan> between_brokers = std::nullopt;  // None: as for clients.
    /// None: as between brokers, but PLAIN in place of SCRAM, which controllers do not support.
    std::optional<ListenerPlan> to_controllers = std::nullopt;
    /// ssl.client.auth=required. None: on the listeners with TLS and without SASL.
    std::optional<bool> client_certificates = std::nullopt;
    bool authorizer = false;
    std::optional<sim::Duration> reauthenticate = std::nullopt;  // connections.max.reauth.ms
    std::vector<UserPlan> users = {};
    std::vector<AclPlan> acls = {};
    std::vector<QuotaPlan> quotas = {};
    std::vector<CertificatePlan> certificates = {};

    ListenerPlan clients() const { return {protocol, mechanism}; }
    bool empty() const { return *this == SecurityPlan{}; }
    bool operator==(const SecurityPlan&) const = default;
};

}  // namespace assize::scenarios
