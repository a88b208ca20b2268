#pragma once

#include <cstdint>
#include <string_view>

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
constexpr std::string_view to_string(DropReason reason) {
    switch (reason) {
        case DropReason::kBadSize: return "bad_size";
        case DropReason::kHalfFrame: return "half_frame";
        case DropReason::kNotReading: return "not_reading";
        case DropReason::kTooManyConnections: return "too_many_connections";
        case DropReason::kTooManyBytes: return "too_many_bytes";
        case DropReason::kTooManyRecords: return "too_many_records";
        case DropReason::kTooManyClients: return "too_many_clients";
        case DropReason::kLargeBeforeLogin: return "large_before_login";
        case DropReason::kUnexpectedTls: return "unexpected_tls";
        case DropReason::kNotTls: return "not_tls";
        case DropReason::kHalfHandshake: return "half_handshake";
        case DropReason::kNoCertificate: return "no_certificate";
        case DropReason::kCertificateNotTrusted: return "certificate_not_trusted";
        case DropReason::kCertificateExpired: return "certificate_expired";
        case DropReason::kTlsFailed: return "tls_failed";
        case DropReason::kRefusedByClient: return "refused_by_client";
    }
    return "?";
}

struct ClientDropped {
    static constexpr std::string_view kName = "client_dropped";
    static constexpr std::string_view kMeaning = "the connection of a real client was ended";
    std::uint32_t socket;
    DropReason reason;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("socket", &ClientDropped::socket, "number of the real connection, from 1");
        field("reason", &ClientDropped::reason, "the rule or limit that it violated");
    }
};

}  // namespace assize::scenarios::serve
