#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "model/security/certificate.h"
#include "scenarios/os/key_store.h"
#include "scenarios/plan/gateway_facts.h"
#include "sim/result.h"

// OpenSSL's SSL_CTX and SSL.
struct ssl_ctx_st;
struct ssl_st;

namespace assize::scenarios::serve {

/// The settings of real TLS on a port.
using TlsContext = std::shared_ptr<ssl_ctx_st>;

/// `protocols` is `ssl.enabled.protocols`. Sessions are never resumed or renegotiated, so each
/// connection has exactly one full handshake.
/// Requires: `own` has a key; `protocols` has "TLSv1.2" or "TLSv1.3".
/// Fails: with a description, if the key does not fit its certificate or is too weak.
sim::Result<TlsContext, std::string> make_tls_context(const KeyStore& own, const KeyStore& trusted,
                                                      model::config::SslClientAuth client_auth,
                                                      const std::vector<std::string>& protocols);

/// The server's side of real TLS on one connection. It only transforms bytes, and never waits.
class TlsSession {
public:
    explicit TlsSession(const TlsContext& context);

    /// Takes bytes from the client, and appends those of its complete records to `plain`.
    void decrypt(std::span<const std::byte> received, std::vector<std::byte>& plain);
    /// Encrypts `plain`, which may be empty. Returns all bytes for the client since the last call,
    /// also those of the handshake and of alerts. Requires: is_established(), unless it is empty.
    std::vector<std::byte> encrypt(std::span<const std::byte> plain);

    /// True once the handshake has succeeded, also after a later failure.
    bool is_established() const { return is_established_; }
    /// True if the client has closed the session in order.
    bool has_ended() const { return has_ended_; }
    /// Returns the client's verified certificate, without issuer and host names, or none.
    std::optional<model::security::Certificate> client_certificate() const;

    struct Failure {
        DropReason reason;
        std::string detail;  // In OpenSSL's words.
    };
    const std::optional<Failure>& failure() const { return failure_; }

private:
    void note_failure();

    std::shared_ptr<ssl_st> ssl_;
    bool is_established_ = false;
    bool has_ended_ = false;
    std::optional<Failure> failure_;
};

}  // namespace assize::scenarios::serve
