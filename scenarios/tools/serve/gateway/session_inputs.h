#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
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

/// A change of the file ASSIZE_REPORT, or its last one: that of a COMMAND with the exit code 0.
enum class ReportNews : std::uint8_t { kLines, kTruncated, kCommandSucceeded };

/// An action of a real client, or a command of the user. Nothing else enters the simulation from
/// outside.
struct Input {
    enum class Kind : std::uint8_t {
        kOpen,      // `detail` is the index of the port; `frame` is empty, or a client certificate.
        kFrame,     // A whole request.
        kClose,     // By the client.
        kDrop,      // `detail` is a DropReason.
        kEnd,       // Of the session.
        kAddFault,  // `frame` is a [[fault]] as JSON, without passwords and random targets.
        kEndFault,  // `socket` is the number of the fault, from 0.
        kHeal,
        /// The clients are about to be stopped. `socket` is the time without progress after which
        /// one is stuck, in virtual ms; `detail` is 1 if a command still runs.
        kStop,
        kAppExit,  // `detail` is the exit status of the `copy`.
        kAppEnd,   // `detail` is a model::AppEnd; `socket` is 1 if its work is complete.
        kReport,   // `detail` is a ReportNews; `frame` has lines, from the number `socket` on.
    };
    Kind kind;
    SocketId socket = 0;
    std::uint8_t detail = 0;
    model::wire::Bytes frame = {};  // With its size.
    sim::Instant at = sim::Instant::origin();
    std::uint8_t copy = 0;  // Of the application, from 1. With kOpen, 0 is any other program.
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

/// Return the parts of a session file: its header, then each input. Each has a checksum. Large
/// frames are compressed. With its plan, the file determines a run with real clients.
std::vector<std::byte> to_bytes(const SessionHeader& header);
std::vector<std::byte> to_bytes(const Input& input);

/// Convert the subject and the validity of a certificate that real TLS has verified.
model::wire::Bytes to_bytes(const model::security::Certificate& certificate);
std::optional<model::security::Certificate> certificate_in(const model::wire::Bytes& bytes);

/// Reads a session file, one input at a time.
class SessionReader {
public:
    /// Reads the header. Requires: `file` outlives this object, and can seek.
    explicit SessionReader(std::istream& file);

    const SessionHeader& header() const { return header_; }
    /// Returns the inputs in order of time; none at the end of the file, at an incomplete input,
    /// or after an error.
    std::optional<Input> next();
    /// Returns true if the end of the session was read. A program that was killed has written none.
    bool is_whole() const { return is_whole_; }
    /// Returns a description if the file is damaged or of another format, as far as it was read.
    const std::optional<std::string>& error() const { return error_; }

private:
    std::optional<model::wire::Bytes> next_entry();
    std::nullopt_t damaged();

    std::istream& file_;
    std::streamoff size_;
    std::streamoff entry_at_ = 0;
    SessionHeader header_;
    sim::Instant last_at_ = sim::Instant::origin();
    bool is_whole_ = false;
    std::optional<std::string> error_;
};

}  // namespace assize::scenarios::serve
