#pragma once

#include <cstdint>
#include <string_view>

#include "sim/enum_names.h"

namespace assize::scenarios::serve {

/// The reason why the gateway ended the connection of a real client.
enum class DropReason : std::uint8_t {
    kBadSize,  // The size of a frame is negative, or above `socket.request.max.bytes`.
    kHalfFrame,
    kNotReading,
    kTooManyConnections,
    kTooManyBytes,    // The buffers of all connections are full, and its own are the largest.
    kTooManyRecords,  // In one request.
    kTooManyClients,
    kLargeBeforeLogin,  // Above `sasl.server.max.receive.size`.
    kUnexpectedTls,
    kNotTls,
    kHalfHandshake,  // The client closed the connection within it, or took too long.
    kNoCertificate,
    kCertificateNotTrusted,
    kCertificateExpired,  // Also one that is not valid yet.
    kTlsFailed,
    kRefusedByClient,  // Its alert says that it does not accept the broker's certificate.
};
ENUM_NAMES(DropReason);

}  // namespace assize::scenarios::serve
