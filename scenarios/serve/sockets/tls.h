#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "model/security/certificate.h"
#include "scenarios/plan/gateway_events.h"
#include "sim/native/os/key_store.h"
#include "sim/result.h"

// Forward declarations of OpenSSL's SSL_CTX and SSL.
struct ssl_ctx_st;
struct ssl_st;

namespace assize::scenarios::serve {

/// The TLS configuration of a real port.
using TlsContext = std::shared_ptr<ssl_ctx_st>;

/// Creates the TLS configuration of a port. `protocols` is the value of `ssl.enabled.protocols`.
/// TLS sessions are never resumed or renegotiated, so each connection has exactly one full
/// handshake.
/// Requires: `own` has a key. `protocols` contains "TLSv1.2" or "TLSv1.3".
/// Fails: the key does not match its certificate, or is too weak.
sim::Result<TlsContext, std::string> make_tls_context(const os::KeyStore& own,
                                                      const os::KeyStore& trusted,
                                                      model::config::SslClientAuth client_auth,
                                                      const std::vector<std::string>& protocols);

/// The server side of real TLS on one connection. It only transforms bytes, and never blocks.
class TlsSession {
public:
    explicit TlsSession(const TlsContext& context);

    /// Processes bytes from the client. Appends the plaintext of complete TLS records to `plain`.
    void decrypt(std::span<const std::byte> received, std::vector<std::byte>& plain);
    /// Encrypts `plain`, which may be empty. Returns all bytes that are waiting to be sent to the
    /// client, including handshake messages and alerts.
    /// Requires: is_established() is true, or `plain` is empty.
    std::vector<std::byte> encrypt(std::span<const std::byte> plain);

    /// Returns true once the handshake has succeeded, even if the session failed later.
    bool is_established() const { return is_established_; }
    /// Returns true if the client has closed the TLS session cleanly.
    bool has_ended() const { return has_ended_; }
    /// Returns the client's verified certificate, or std::nullopt if the client has no such
    /// certificate. The issuer and the host names are not filled in.
    std::optional<model::security::Certificate> client_certificate() const;

    struct Failure {
        DropReason reason;
        std::string detail;  // OpenSSL's error message.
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
