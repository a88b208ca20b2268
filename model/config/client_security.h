#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/config/values.h"

namespace assize::model::security {
struct Credentials;
}

namespace assize::model::config {

/// The keys by which a client, or a node that connects to another, encrypts and logs in.
struct ClientSecurity {
    SecurityProtocol protocol = SecurityProtocol::kPlaintext;  // security.protocol
    std::string sasl_mechanism = "GSSAPI";
    std::optional<std::string> sasl_jaas_config = std::nullopt;
    /// Empty: the server's certificate need not name its host.
    std::string ssl_endpoint_identification_algorithm = "https";
    std::vector<std::string> ssl_enabled_protocols = {"TLSv1.2", "TLSv1.3"};

    // Not configuration keys of Kafka.

    /// Stands for `ssl.keystore.*` and `ssl.truststore.*`; may be null. Its owner changes it to
    /// give a running client a new certificate or password.
    std::shared_ptr<const security::Credentials> credentials = nullptr;
    /// Logs in like a client before Kafka 1.0: SaslHandshake v0, then tokens without a request
    /// header. It never re-authenticates.
    bool sends_bare_tokens = false;
    /// Signs the last message of SCRAM with a nonce that is not the server's (CVE-2024-56128).
    bool forges_scram_nonce = false;

    bool operator==(const ClientSecurity&) const = default;
};

}  // namespace assize::model::config
