#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/security/certificate.h"
#include "model/wire/bytes.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::scenarios::serve {

/// The number of a real connection, from 1.
using SocketId = std::uint32_t;

/// An action of a real client. Nothing else enters the simulation from outside.
struct Input {
    enum class Kind : std::uint8_t {
        kOpen,   // `detail` is the index of the port; `frame` is empty, or a client certificate.
        kFrame,  // A whole request.
        kClose,  // By the client.
        kDrop,   // `detail` is a DropReason.
        kEnd,    // Of the session.
    };
    Kind kind;
    SocketId socket = 0;
    std::uint8_t detail = 0;
    model::wire::Bytes frame = {};  // With its size.
    sim::Instant at = sim::Instant::origin();
    bool operator==(const Input&) const = default;
};

/// The date and the addresses of a session. The responses of brokers depend on them.
struct SessionHeader {
    sim::Duration date_shift = sim::Duration::zero();  // See ExternalClients::date_shift().
    std::string host = "127.0.0.1";                    // As advertised.
    /// Those of the brokers, in the plan's order, then those of the ZooKeeper servers.
    std::vector<std::uint16_t> ports = {};
    bool operator==(const SessionHeader&) const = default;
};

/// All that determines a run with real clients, besides its plan.
struct Session {
    SessionHeader header;
    std::vector<Input> inputs = {};  // In order of time.

    /// Returns false if the program was killed or crashed while it recorded.
    bool is_whole() const { return !inputs.empty() && inputs.back().kind == Input::Kind::kEnd; }
};

/// Return the parts of a session file: its header, then each input. Each has a checksum.
std::vector<std::byte> to_bytes(const SessionHeader& header);
std::vector<std::byte> to_bytes(const Input& input);

/// Convert the subject and the validity of a certificate that real TLS has verified.
model::wire::Bytes to_bytes(const model::security::Certificate& certificate);
std::optional<model::security::Certificate> certificate_in(const model::wire::Bytes& bytes);

/// Reads a session file, and ignores an incomplete input at its end.
/// Fails: with a description, if the file is damaged or of another format.
sim::Result<Session, std::string> read_session(const model::wire::Bytes& file);

}  // namespace assize::scenarios::serve
