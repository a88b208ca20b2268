#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "sim/fact.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model {

// Facts about logins, ACLs and credentials. A cluster without security emits none of them.
// A connection is named by the address of its client. Principals have their type: "User:alice".
// No fact holds a password, a token or a proof.

/// Returns a number that is equal for equal bytes. The `credential` of a fact is the fingerprint of
/// the password (PLAIN) or of the StoredKey (SCRAM). Passwords in a simulation are stand-ins.
constexpr std::uint32_t fingerprint(std::string_view bytes) {
    return static_cast<std::uint32_t>(sim::fact_detail::hash_of_name(bytes) >> 16);
}

// The numbers of these three are those of Kafka's protocol; `to_string` returns Kafka's names.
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

/// Emitted for every listener, also PLAINTEXT, of a node with a secure listener or an authorizer.
struct ChannelOpened {
    static constexpr std::string_view kName = "channel_opened";
    static constexpr std::string_view kMeaning = "a node with security accepted a connection";
    sim::HostId peer;
    sim::Port peer_port;
    sim::Port port;
    std::string_view protocol;
    bool needs_certificate;
    sim::Duration login_lifetime_ns;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &ChannelOpened::peer, "host of the client");
        field("peer_port", &ChannelOpened::peer_port, "port of the client");
        field("port", &ChannelOpened::port, "port of the listener");
        field("protocol", &ChannelOpened::protocol,
              "security protocol of the listener, such as SASL_SSL");
        field("needs_certificate", &ChannelOpened::needs_certificate,
              "true if ssl.client.auth is required");
        field("login_lifetime_ns", &ChannelOpened::login_lifetime_ns,
              "connections.max.reauth.ms; 0 for no limit");
    }
};

struct ChannelClosed {
    static constexpr std::string_view kName = "channel_closed";
    static constexpr std::string_view kMeaning =
        "a node with security stopped serving a connection";
    sim::HostId peer;
    sim::Port peer_port;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &ChannelClosed::peer, "host of the client");
        field("peer_port", &ChannelClosed::peer_port, "port of the client");
    }
};

struct PasswordConfigured {
    static constexpr std::string_view kName = "password_configured";
    static constexpr std::string_view kMeaning = "a listener started with a user for SASL PLAIN";
    sim::Port port;
    std::string_view user;
    std::uint32_t credential;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("port", &PasswordConfigured::port, "port of the listener");
        field("user", &PasswordConfigured::user, "the user");
        field("credential", &PasswordConfigured::credential, "fingerprint of the password");
    }
};

/// Emitted by the side that verified. Times are milliseconds since 1970.
struct CertificateAccepted {
    static constexpr std::string_view kName = "certificate_accepted";
    static constexpr std::string_view kMeaning =
        "one side of a TLS handshake accepted the certificate of the other";
    sim::HostId peer;
    sim::Port peer_port;
    bool of_client;
    std::string_view subject;
    std::string_view principal;
    std::int64_t not_before_ms;
    std::int64_t not_after_ms;
    std::int64_t clock_ms;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &CertificateAccepted::peer, "host of the client");
        field("peer_port", &CertificateAccepted::peer_port, "port of the client");
        field("of_client", &CertificateAccepted::of_client,
              "true for the certificate of the client");
        field("subject", &CertificateAccepted::subject, "its subject");
        field("principal", &CertificateAccepted::principal,
              "the principal of that subject; empty for a server");
        field("not_before_ms", &CertificateAccepted::not_before_ms, "start of its validity");
        field("not_after_ms", &CertificateAccepted::not_after_ms, "end of its validity");
        field("clock_ms", &CertificateAccepted::clock_ms,
              "wall clock of the host that verified it");
    }
};

/// Emitted by a simulated client, with its own address, before it sends its password or proof.
struct LoginOffered {
    static constexpr std::string_view kName = "login_offered";
    static constexpr std::string_view kMeaning = "a client offered a credential";
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view mechanism;
    std::string_view user;
    std::uint32_t credential;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &LoginOffered::peer, "host of the client");
        field("peer_port", &LoginOffered::peer_port, "port of the client");
        field("mechanism", &LoginOffered::mechanism, "SASL mechanism");
        field("user", &LoginOffered::user, "the user");
        field("credential", &LoginOffered::credential, "fingerprint of the credential");
    }
};

struct LoginAccepted {
    static constexpr std::string_view kName = "login_accepted";
    static constexpr std::string_view kMeaning = "a node accepted a SASL login, or its renewal";
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view mechanism;
    std::string_view user;
    std::string_view nonce_sent = {};
    std::string_view nonce_returned = {};
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &LoginAccepted::peer, "host of the client");
        field("peer_port", &LoginAccepted::peer_port, "port of the client");
        field("mechanism", &LoginAccepted::mechanism, "SASL mechanism");
        field("user", &LoginAccepted::user, "the user");
        field("nonce_sent", &LoginAccepted::nonce_sent,
              "SCRAM: the nonce in the server's first message");
        field("nonce_returned", &LoginAccepted::nonce_returned,
              "SCRAM: the nonce in the client's last message");
    }
};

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
std::string_view to_string(LoginFailure reason);

/// Emitted by the side that found the reason: the client, if it refuses a server's certificate.
struct LoginFailed {
    static constexpr std::string_view kName = "login_failed";
    static constexpr std::string_view kMeaning =
        "a TLS handshake or a SASL login failed, or a login expired";
    sim::HostId peer;
    sim::Port peer_port;
    LoginFailure reason;
    std::string_view name = {};
    std::string_view detail = {};
    std::optional<std::int64_t> not_after_ms = std::nullopt;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &LoginFailed::peer, "host of the client");
        field("peer_port", &LoginFailed::peer_port, "port of the client");
        field("reason", &LoginFailed::reason, "the reason");
        field("name", &LoginFailed::name,
              "the user, or the subject of the certificate; empty if unknown");
        field("detail", &LoginFailed::detail,
              "the mechanism, the certificate's issuer, the host name or the listener's protocol");
        field("not_after_ms", &LoginFailed::not_after_ms,
              "end of the certificate's validity, since 1970");
    }
};

/// Emitted just before a handler gets the request, on a connection with `ChannelOpened`.
struct RequestAdmitted {
    static constexpr std::string_view kName = "request_admitted";
    static constexpr std::string_view kMeaning =
        "a node with security passed a request to its handler";
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view api;
    std::string_view principal;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &RequestAdmitted::peer, "host of the client");
        field("peer_port", &RequestAdmitted::peer_port, "port of the client");
        field("api", &RequestAdmitted::api, "Kafka's name of the API");
        field("principal", &RequestAdmitted::principal, "the principal that the handler gets");
    }
};

struct AuthorizerStarted {
    static constexpr std::string_view kName = "authorizer_started";
    static constexpr std::string_view kMeaning = "a node started with an authorizer";
    std::int32_t node;
    std::string_view super_users;
    bool allow_everyone;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &AuthorizerStarted::node, "the node");
        field("super_users", &AuthorizerStarted::super_users,
              "super.users, separated by semicolons");
        field("allow_everyone", &AuthorizerStarted::allow_everyone,
              "allow.everyone.if.no.acl.found");
    }
};

/// Purpose of a question to the authorizer.
enum class AccessQuestion : std::uint8_t {
    kRequired,   // A denial refuses the request, or its part for this resource.
    kOptional,   // A denial refuses nothing: a listing, authorized operations, a first of two ways.
    kAnyOfType,  // Asks for any resource of the type (authorizeByResourceType); has no name.
};
std::string_view to_string(AccessQuestion question);

/// The address is that of the connection that carried the request: a broker's, if it was forwarded.
/// Principal and host are those that the authorizer was given.
struct AccessDecided {
    static constexpr std::string_view kName = "access_decided";
    static constexpr std::string_view kMeaning = "an authorizer allowed or denied an operation";
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view api;
    std::string_view principal;
    std::string_view host;
    AclAction operation;
    AclResource resource_type;
    std::string_view resource;
    AccessQuestion question;
    bool allowed;
    std::int64_t metadata_end = 0;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &AccessDecided::peer, "host of the client");
        field("peer_port", &AccessDecided::peer_port, "port of the client");
        field("api", &AccessDecided::api,
              "Kafka's name of the API; of the inner request in an Envelope");
        field("principal", &AccessDecided::principal, "the principal");
        field("host", &AccessDecided::host, "the address that was compared with the hosts of ACLs");
        field("operation", &AccessDecided::operation, "the operation");
        field("resource_type", &AccessDecided::resource_type, "type of the resource");
        field("resource", &AccessDecided::resource, "name of the resource");
        field("question", &AccessDecided::question, "purpose of the question");
        field("allowed", &AccessDecided::allowed, "the decision");
        field("metadata_end", &AccessDecided::metadata_end,
              "offset after the last metadata record that the authorizer has applied");
    }
};

/// Emitted where the response is complete, for each topic with records in it.
struct RecordsReturned {
    static constexpr std::string_view kName = "records_returned";
    static constexpr std::string_view kMeaning =
        "a broker with an authorizer answered a fetch with records";
    sim::HostId peer;
    sim::Port peer_port;
    std::string_view topic;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &RecordsReturned::peer, "host of the client");
        field("peer_port", &RecordsReturned::peer_port, "port of the client");
        field("topic", &RecordsReturned::topic, "the topic");
    }
};

/// Like all decisions of a controller, these two count once `MetadataApplied` covers them.
/// The record of a removal has only the id.
struct AclChanged {
    static constexpr std::string_view kName = "acl_changed";
    static constexpr std::string_view kMeaning = "a controller added or removed an ACL";
    std::int32_t controller;
    std::int32_t epoch;
    std::int64_t offset;
    std::string_view id;
    bool removed;
    bool allows = false;
    std::string_view principal = {};
    std::string_view host = {};
    AclAction operation = AclAction::kAll;
    AclResource resource_type = AclResource::kTopic;
    AclPattern pattern = AclPattern::kLiteral;
    std::string_view resource = {};
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("controller", &AclChanged::controller, "the controller");
        field("epoch", &AclChanged::epoch, "its epoch");
        field("offset", &AclChanged::offset, "offset of the record");
        field("id", &AclChanged::id, "id of the ACL");
        field("removed", &AclChanged::removed, "true for a removal");
        field("allows", &AclChanged::allows, "true for Allow, false for Deny");
        field("principal", &AclChanged::principal, "its principal");
        field("host", &AclChanged::host, "its host");
        field("operation", &AclChanged::operation, "its operation");
        field("resource_type", &AclChanged::resource_type, "type of its resources");
        field("pattern", &AclChanged::pattern, "literal or prefixed");
        field("resource", &AclChanged::resource, "name or prefix of its resources");
    }
};

struct CredentialChanged {
    static constexpr std::string_view kName = "credential_changed";
    static constexpr std::string_view kMeaning = "a controller set or removed a SCRAM credential";
    std::int32_t controller;
    std::int32_t epoch;
    std::int64_t offset;
    std::string_view user;
    std::string_view mechanism;
    std::optional<std::uint32_t> credential;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("controller", &CredentialChanged::controller, "the controller");
        field("epoch", &CredentialChanged::epoch, "its epoch");
        field("offset", &CredentialChanged::offset, "offset of the record");
        field("user", &CredentialChanged::user, "the user");
        field("mechanism", &CredentialChanged::mechanism, "SASL mechanism");
        field("credential", &CredentialChanged::credential, "its fingerprint; none for a removal");
    }
};

/// Emitted after the `MetadataApplied` that changed any of these, before the next decision or
/// login. The sums are modulo 2^32 and are taken from the structures that decide, not from the
/// image.
struct SecurityLoaded {
    static constexpr std::string_view kName = "security_loaded";
    static constexpr std::string_view kMeaning = "a node put ACLs and credentials in force";
    std::int32_t node;
    std::int64_t end;
    std::uint32_t acls;
    std::uint32_t credentials;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("node", &SecurityLoaded::node, "the node");
        field("end", &SecurityLoaded::end,
              "offset after the last metadata record that it has applied");
        field("acls", &SecurityLoaded::acls, "sum of the fingerprints of the ids of its ACLs");
        field("credentials", &SecurityLoaded::credentials,
              "sum of the fingerprints of its SCRAM credentials");
    }
};

struct SecurityChangeAcknowledged {
    static constexpr std::string_view kName = "security_change_acknowledged";
    static constexpr std::string_view kMeaning =
        "an admin client was told that a change of an ACL, credential or quota succeeded";
    std::string_view kind;
    std::string_view name;
    std::string_view resource;
    bool removed;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("kind", &SecurityChangeAcknowledged::kind, "acl, credential or quota");
        field("name", &SecurityChangeAcknowledged::name,
              "the ACL's principal, the user, or the name of the quota");
        field("resource", &SecurityChangeAcknowledged::resource,
              "the ACL's resource name, or the mechanism; empty for a quota");
        field("removed", &SecurityChangeAcknowledged::removed, "true for a removal");
    }
};

/// Emitted by a simulated client, or by the client side of a node.
struct ClientRefused {
    static constexpr std::string_view kName = "client_refused";
    static constexpr std::string_view kMeaning =
        "a client got an error of authentication or authorization";
    std::string_view error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("error", &ClientRefused::error,
              "Kafka's name of the error, or SSL_AUTHENTICATION_FAILED");
    }
};

using SecurityFacts =
    std::tuple<ChannelOpened, ChannelClosed, PasswordConfigured, CertificateAccepted, LoginOffered,
               LoginAccepted, LoginFailed, RequestAdmitted, AuthorizerStarted, AccessDecided,
               RecordsReturned, AclChanged, CredentialChanged, SecurityLoaded,
               SecurityChangeAcknowledged, ClientRefused>;

}  // namespace assize::model
