#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/security/principal.h"
#include "sim/time.h"

namespace assize::model::security {

/// An X.509 certificate, as far as it decides a handshake. Its holder has its private key.
/// Departs: no keys or signatures; the issuer is a root, known by its name.
struct Certificate {
    std::string subject;  // A distinguished name as in RFC 2253: "CN=alice,OU=payments".
    std::string issuer;
    /// The subject alternative names. "*.kafka" stands for any one label; "*" for any host.
    std::vector<std::string> host_names = {};
    /// The first and the last instant at which it is valid.
    sim::WallInstant not_before = sim::WallInstant::origin();
    sim::WallInstant not_after = sim::WallInstant::never();

    bool operator==(const Certificate&) const = default;
};

/// The keystore, truststore and password of a node or a client. They are read at each login, so a
/// change takes effect on the next connection or re-authentication, and open connections stay.
/// Departs: Kafka's Java clients read them once, and are restarted for a change.
struct Credentials {
    std::optional<Certificate> certificate = std::nullopt;
    std::vector<std::string> trusted_issuers = {};
    /// Replaces the password in `sasl.jaas.config`.
    std::optional<std::string> password = std::nullopt;

    bool operator==(const Credentials&) const = default;
};

/// Returns the principal for the subject of a certificate by `ssl.principal.mapping.rules`: a list
/// of `DEFAULT` and `RULE:pattern/replacement/[LU]`, of which the first that matches applies.
/// Returns none if no rule matches, or the rules are invalid.
/// Source: SslPrincipalMapper.
std::optional<Principal> principal_of(const std::string& subject, std::string_view rules);
/// Returns true if the text is a valid value of `ssl.principal.mapping.rules`.
bool are_mapping_rules(std::string_view rules);

}  // namespace assize::model::security
