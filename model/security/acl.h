#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::model::security {

// The four enums have the numbers of the protocol. kAny and kMatch are only valid in filters.

enum class ResourceType : std::int8_t {
    kUnknown,
    kAny,
    kTopic,
    kGroup,
    kCluster,
    kTransactionalId,
    kDelegationToken,
    kUser,
};

enum class PatternType : std::int8_t { kUnknown, kAny, kMatch, kLiteral, kPrefixed };

enum class AclOperation : std::int8_t {
    kUnknown,
    kAny,
    kAll,
    kRead,
    kWrite,
    kCreate,
    kDelete,
    kAlter,
    kDescribe,
    kClusterAction,
    kDescribeConfigs,
    kAlterConfigs,
    kIdempotentWrite,
    kCreateTokens,
    kDescribeTokens,
    kTwoPhaseCommit,
};

enum class AclPermissionType : std::int8_t { kUnknown, kAny, kDeny, kAllow };

/// Returns the name of Kafka's enumerator: "TRANSACTIONAL_ID", "DESCRIBE_CONFIGS".
std::string_view to_string(ResourceType type);
std::string_view to_string(PatternType type);
std::string_view to_string(AclOperation operation);
std::string_view to_string(AclPermissionType permission);

/// The name of the only resource of the type kCluster.
inline constexpr std::string_view kClusterName = "kafka-cluster";
/// A literal name that matches all resources, or a host that matches all hosts.
inline constexpr std::string_view kWildcard = "*";
inline constexpr std::string_view kWildcardPrincipal = "User:*";
/// The address of every client, for the hosts of ACLs. Simulated hosts have no IP addresses.
inline constexpr std::string_view kClientAddress = "127.0.0.1";

/// An ACL. The order keeps the ACLs of a resource pattern together.
/// Source: AclBinding, StandardAcl.
struct AclBinding {
    ResourceType resource_type;
    std::string resource_name;
    PatternType pattern_type = PatternType::kLiteral;
    std::string principal;  // With its type: "User:alice".
    std::string host{kWildcard};
    AclOperation operation;
    AclPermissionType permission = AclPermissionType::kAllow;

    auto operator<=>(const AclBinding&) const = default;
};

/// Returns "ALLOW User:alice from * to READ TOPIC:LITERAL:orders".
std::string to_string(const AclBinding& acl);

/// Selects ACLs to describe or to delete. None and kAny match all values.
/// Source: AclBindingFilter.
struct AclBindingFilter {
    ResourceType resource_type = ResourceType::kAny;
    std::optional<std::string> resource_name = std::nullopt;
    /// kMatch selects the patterns that apply to a resource of that name.
    PatternType pattern_type = PatternType::kAny;
    std::optional<std::string> principal = std::nullopt;
    std::optional<std::string> host = std::nullopt;
    AclOperation operation = AclOperation::kAny;
    AclPermissionType permission = AclPermissionType::kAny;

    bool matches(const AclBinding& acl) const;
};

}  // namespace assize::model::security
