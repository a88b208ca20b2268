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

/// The user of every client that does not specify a user. It may read and write all topics.
inline constexpr std::string_view kDefaultUser = "client";
/// The super users. The simulated administrator and the consumers that read all records at the end
/// of a run log in as kOperatorUser. The nodes log in as kNodeUser.
inline constexpr std::string_view kOperatorUser = "operator";
inline constexpr std::string_view kNodeUser = "node";
/// A special user name or client id that denotes a default quota. A default quota applies to
/// everyone who has no specific quota.
inline constexpr std::string_view kDefaultEntity = "<default>";

using model::config::SecurityProtocol;
using model::security::Mechanism;

/// The security settings for one kind of connection.
struct ListenerPlan {
    SecurityProtocol protocol = SecurityProtocol::kPlaintext;
    Mechanism mechanism = Mechanism::kPlain;  // Ignored unless the protocol uses SASL.

    bool has_sasl() const { return uses_sasl(protocol); }
    bool has_scram() const { return has_sasl() && mechanism != Mechanism::kPlain; }
    bool has_tls() const { return uses_tls(protocol); }
    bool operator==(const ListenerPlan&) const = default;
};

/// A user that clients log in as. With SASL, the user has a password. Without SASL, the user is
/// identified by the certificate "CN=name".
struct UserPlan {
    std::string name;
    /// If this is empty, Assize generates a password.
    std::optional<std::string> password = std::nullopt;
    bool is_super = false;
    bool operator==(const UserPlan&) const = default;
};

/// A set of ACLs on exactly one resource, with one ACL for each listed operation. The resource name
/// "*" matches all resources of its type. Any other name that ends in "*" is a prefix.
struct AclPlan {
    std::string user;  // "*" means all users.
    /// Kafka's names of operations, such as "Read" or "DescribeConfigs".
    std::vector<std::string> allow = {};
    std::vector<std::string> deny = {};
    std::optional<std::string> topic = std::nullopt;
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    bool cluster = false;
    bool operator==(const AclPlan&) const = default;
};

/// A quota for a user, a client id, or a combination of both. Each broker applies the quota
/// separately.
struct QuotaPlan {
    /// Both `user` and `client_id` can be kDefaultEntity.
    std::optional<std::string> user = std::nullopt;
    std::optional<std::string> client_id = std::nullopt;
    std::optional<std::int64_t> producer_byte_rate = std::nullopt;  // Bytes per second.
    std::optional<std::int64_t> consumer_byte_rate = std::nullopt;
    std::optional<std::int64_t> controller_mutation_rate = std::nullopt;  // Partitions per second.

    /// Returns the three rates, each paired with its name in Kafka.
    auto rates() const {
        return std::array{std::pair{"producer_byte_rate", producer_byte_rate},
                          std::pair{"consumer_byte_rate", consumer_byte_rate},
                          std::pair{"controller_mutation_rate", controller_mutation_rate}};
    }
    bool operator==(const QuotaPlan&) const = default;
};

/// A custom certificate for a node or a user. It replaces the default certificate, which is always
/// valid.
struct CertificatePlan {
    std::string of;  // The owner of the certificate, such as "broker-1" or "alice".
    /// How long the certificate is valid, measured from the start of the run. For a rotated
    /// certificate, the time is measured from the rotation. If this is empty, the certificate never
    /// expires.
    std::optional<sim::Duration> lifetime = std::nullopt;
    /// If this is empty, the issuer is the authority that all hosts trust.
    std::optional<std::string> issuer = std::nullopt;
    /// If this is empty, the certificate is valid for the node's own name.
    std::vector<std::string> hosts = {};
    bool operator==(const CertificatePlan&) const = default;
};

/// The table [security]. It is a short form of Kafka's security settings. It also defines the
/// users, ACLs and quotas that the simulated administrator creates before the clients start.
struct SecurityPlan {
    SecurityProtocol protocol = SecurityProtocol::kPlaintext;  // The protocol that clients use.
    Mechanism mechanism = Mechanism::kPlain;
    /// If this is empty, brokers connect to each other with the same protocol as clients.
    std::optional<ListenerPlan> between_brokers = std::nullopt;
    /// If this is not set, connections to controllers use the same protocol as connections between
    /// brokers. If the brokers use SCRAM, PLAIN is used instead, because controllers do not support
    /// SCRAM.
    std::optional<ListenerPlan> to_controllers = std::nullopt;
    /// Whether ssl.client.auth=required is set. If this is empty, client certificates are required
    /// on the listeners that use TLS without SASL.
    std::optional<bool> client_certificates = std::nullopt;
    bool authorizer = false;
    /// The value of connections.max.reauth.ms.
    std::optional<sim::Duration> reauthenticate = std::nullopt;
    std::vector<UserPlan> users = {};
    std::vector<AclPlan> acls = {};
    std::vector<QuotaPlan> quotas = {};
    std::vector<CertificatePlan> certificates = {};

    ListenerPlan clients() const { return {protocol, mechanism}; }
    bool empty() const { return *this == SecurityPlan{}; }
    bool operator==(const SecurityPlan&) const = default;
};

}  // namespace assize::scenarios
