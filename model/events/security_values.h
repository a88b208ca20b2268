#pragma once

// The values of fields in the events about logins and ACLs.

#include <cstdint>
#include <string_view>

#include "sim/enum_names.h"
#include "sim/event_kind.h"

namespace assize::model {

/// Returns a number that is equal for equal bytes. The `credential` of an event is the fingerprint
/// of the password (PLAIN) or of the StoredKey (SCRAM). Passwords in a simulation are stand-ins.
constexpr std::uint32_t fingerprint(std::string_view bytes) {
    return static_cast<std::uint32_t>(sim::event_detail::hash_of_name(bytes) >> 16);
}

// These three enums use the numbers of Kafka's protocol, and `to_string` returns Kafka's names.
enum class AclResource : std::int8_t {
    kTopic = 2,
    kGroup,
    kCluster,
    kTransactionalId,
    kDelegationToken,
    kUser
};
enum class AclAction : std::int8_t {
    kAll = 2,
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
    kTwoPhaseCommit
};
enum class AclPattern : std::int8_t { kLiteral = 3, kPrefixed };
std::string_view to_string(AclResource type);
std::string_view to_string(AclAction operation);
std::string_view to_string(AclPattern pattern);

enum class LoginFailure : std::uint8_t {
    kCertificateExpired,  // Also one that is not valid yet.
    kCertificateNotTrusted,
    kWrongHostName,
    kNoCertificate,
    kWrongProtocol,  // No TLS on a TLS port or the reverse, or a request before the login.
    kUnsupportedMechanism,
    kWrongPassword,  // Also an unknown user.
    kBadToken,       // Malformed, a wrong nonce, or a renewal with another user or mechanism.
    kLoginExpired,   // A request after connections.max.reauth.ms.
};
ENUM_NAMES(LoginFailure);

enum class RealTlsSide : std::uint8_t { kNone, kBroker, kClient };

/// Purpose of a question to the authorizer.
enum class AccessQuestion : std::uint8_t {
    kRequired,   // A denial refuses the request, or its part for this resource.
    kOptional,   // A denial refuses nothing: a listing, authorized operations, a first of two ways.
    kAnyOfType,  // Asks for any resource of the type (authorizeByResourceType); has no name.
};
ENUM_NAMES(AccessQuestion);

}  // namespace assize::model
