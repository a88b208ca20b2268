#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/config/values.h"
#include "model/security/certificate.h"
#include "model/security/principal.h"
#include "sim/enum_names.h"
#include "sim/fiber.h"
#include "sim/network/connection.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::rpc {

// The handshake of TLS: its round trips, its CPU time and its failures. Its frames have the header
// of a TLS record, and certificates as plain data. The frames of Kafka follow unchanged, so that
// faults and replay can read them. Source: RFC 8446 (1.3), RFC 5246 (1.2); SslTransportLayer.
// The side that judges a certificate emits CertificateAccepted or LoginFailed.
// Departs: no cipher suites, no resumption of sessions. A client of TLS 1.3 that was asked for a
// certificate waits for the server's decision; a real one learns it with its first response.

enum class TlsError : std::uint8_t {
    kTimedOut,
    kDisconnected,
    kNotTls,  // The other side sent something else: Kafka's frames, or a damaged record.
    // The reasons for an alert, which ends the handshake on both sides.
    kNoCommonVersion,
    kCertificateMissing,
    kCertificateUntrusted,
    kCertificateNotYetValid,
    kCertificateExpired,
    kWrongHostName,
    kNoPrincipal,  // No rule of `ssl.principal.mapping.rules` matches the subject.
};
ENUM_NAMES(TlsError);

struct TlsFailure {
    TlsError error;
    /// True if the other side refused this one, by an alert.
    bool by_peer = false;

    bool is_rejection() const { return error >= TlsError::kNoCommonVersion; }
};

/// One side of a handshake.
struct TlsOptions {
    /// Null: no certificate, and no trusted issuer. Must outlive the handshake.
    const security::Credentials* credentials = nullptr;
    std::vector<std::string> enabled_protocols = {"TLSv1.2", "TLSv1.3"};
    /// For a client: the name that the server's certificate must have. None: any.
    std::optional<std::string> host_name = std::nullopt;
    /// For a server.
    config::SslClientAuth client_auth = config::SslClientAuth::kNone;
    std::string principal_mapping_rules = "DEFAULT";
    /// Waits for a core that computes for so long. Null: the host has cores to spare.
    std::function<void(sim::Fiber&, sim::Duration)> compute = nullptr;
};

/// Returns the CPU time of AES-GCM for so many bytes, at 2 GB/s. Only whole KiB count, so that
/// small requests cause no further event.
constexpr sim::Duration encryption_time(std::size_t bytes) {
    return sim::Duration::nanoseconds(500) * static_cast<std::int64_t>(bytes / 1024);
}

/// Runs the client's half on a new connection. Certificates are judged by the host's wall clock.
/// The caller closes the connection after a failure.
sim::Result<void, TlsFailure> tls_connect(sim::Fiber& fiber, sim::Connection& connection,
                                          const TlsOptions& options, sim::Deadline deadline);
/// Runs the server's half, and holds at most one record of 64 KiB meanwhile. Returns the principal
/// of the client's certificate: ANONYMOUS without one.
sim::Result<security::Principal, TlsFailure> tls_accept(sim::Fiber& fiber,
                                                        sim::Connection& connection,
                                                        const TlsOptions& options,
                                                        sim::Deadline deadline);

}  // namespace assize::model::rpc
