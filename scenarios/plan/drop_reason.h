#pragma once

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::scenarios::serve {

/// The reason why `assize serve` closed the connection of a real client.
enum class DropReason : std::uint8_t {
    kBadSize,  // The size of a frame is negative, or exceeds `socket.request.max.bytes`.
    kHalfFrame,
    kNotReading,
    kTooManyConnections,
    /// The buffers of all connections together have reached their limit, and this connection uses
    /// the most space.
    kTooManyBytes,
    kTooManyRecords,  // A single request contains too many records.
    kTooManyClients,
    kLargeBeforeLogin,  // A frame before login exceeds `sasl.server.max.receive.size`.
    kUnexpectedTls,
    kNotTls,
    kHalfHandshake,  // The client closed the connection during the TLS handshake, or took too long.
    kNoCertificate,
    kCertificateNotTrusted,
    kCertificateExpired,  // The certificate has expired, or is not valid yet.
    kTlsFailed,
    /// The client sent a TLS alert because it does not accept the broker's certificate.
    kRefusedByClient,
};
ENUM_NAMES(DropReason);

}  // namespace assize::scenarios::serve
