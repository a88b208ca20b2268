#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/client_security.h"
#include "model/config/parse.h"
#include "model/security/scram.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::security {

/// The demands of one listener on its connections.
struct ListenerSecurity {
    config::SecurityProtocol protocol = config::SecurityProtocol::kPlaintext;
    /// The time between a failed login, by SASL or TLS, and the end of its connection.
    sim::Duration failure_delay = sim::Duration::zero();

    // With SASL.
    /// The enabled mechanisms, each with its `connections.max.reauth.ms`: zero for no limit.
    std::map<Mechanism, sim::Duration> mechanisms = {};
    std::map<std::string, std::string, std::less<>> plain_passwords = {};  // By user.
    std::size_t login_bytes_max = 0;  // The largest frame before the login.

    // With TLS.
    config::SslClientAuth client_auth = config::SslClientAuth::kNone;
    std::vector<std::string> tls_versions = {};  // "TLSv1.2", "TLSv1.3", or both.
    std::string principal_mapping_rules = "DEFAULT";

    bool is_secure() const { return protocol != config::SecurityProtocol::kPlaintext; }
};

/// Fails: for GSSAPI, OAUTHBEARER and unknown names, with the mechanisms to use instead.
sim::Result<Mechanism, std::string> supported_mechanism(std::string_view name);

/// Returns an error if the settings name a key store or a trust store that is a JKS file.
std::optional<config::ConfigError> find_jks_file(const config::Settings& settings);

/// Returns the settings that hold for a listener: a key with the prefix `listener.name.LISTENER.`
/// replaces the one without, and `listener.name.LISTENER.MECHANISM.` replaces both.
config::Settings listener_settings(const config::Settings& file, std::string_view listener,
                                   std::optional<Mechanism> mechanism = std::nullopt);

/// Returns the protocol of a listener, named in capitals: that in `listener.security.protocol.map`,
/// or else the one that has its name. None if there is neither.
std::optional<config::SecurityProtocol> protocol_of(const config::Settings& file,
                                                    std::string_view listener);

/// Returns the security of a listener in a node's server.properties. One without a protocol is
/// PLAINTEXT. No error message has a password.
/// Fails: if Kafka would not start with it, or if it needs an unsupported mechanism or file.
/// Source: docs/internals/rules.md#logins. Departs: there is no JAAS file. `sasl.jaas.config`
/// without a prefix takes its place, and SCRAM needs no JAAS entry to accept logins. Changes of
/// these keys on a running broker have no effect.
sim::Result<ListenerSecurity, config::ConfigError> listener_security(const config::Settings& file,
                                                                     std::string_view listener);

/// Returns the settings with which a node connects to that listener of other nodes.
/// `mechanism_key`: `sasl.mechanism.inter.broker.protocol` or `sasl.mechanism.controller.protocol`.
/// Fails: like listener_security().
sim::Result<config::ClientSecurity, config::ConfigError> node_login(
    const config::Settings& file, std::string_view listener, const std::string& mechanism_key);

}  // namespace assize::model::security
