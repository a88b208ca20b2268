#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/trial_values.h"
#include "model/security/certificate.h"
#include "model/wire/bytes.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::scenarios::serve {

/// The number of a real connection, from 1.
using SocketId = std::uint32_t;

/// The ways in which the application's report file (ASSIZE_REPORT) can change. The file has new
/// lines, or it was truncated, or it is complete because the user's command has exited with code 0.
enum class ReportNews : std::uint8_t { kLines, kTruncated, kCommandSucceeded };

// The programs of a session have numbers. The copies of the application are counted from 1, and the
// services from kFirstService. A task is a command of the scenario, which has no simulated process.
inline constexpr std::uint8_t kFirstService = 64;
inline constexpr std::uint8_t kSetupTask = 128;
inline constexpr std::uint8_t kLoadTask = 129;
inline constexpr std::uint8_t kListingTask = 130;
inline constexpr std::uint8_t kCheckTask = 131;
/// This task probes whether the application is ready. The following numbers probe the services.
inline constexpr std::uint8_t kReadyTask = 132;
constexpr bool is_task(std::uint8_t program) {
    return program >= kSetupTask;
}
constexpr bool is_service(std::uint8_t program) {
    return program >= kFirstService && !is_task(program);
}

/// An end of a connection to a service.
enum class LinkEnd : std::uint8_t { kClient, kService };

/// The mark of an HTTP/1 request and of its response. See Input::Kind::kServiceMessage.
inline constexpr std::uint8_t kIsHttp = 1;

/// An action of a real client, or a command of the user. Inputs are the only way in which the
/// outside world affects the simulation.
struct Input {
    enum class Kind : std::uint8_t {
        /// A client connected. `detail` is the index of the port. The field `frame` is reused for
        /// the client's certificate, and is empty if the client has no certificate.
        kOpen,
        kFrame,  // A client sent a complete request.
        kClose,  // The client closed the connection.
        kDrop,   // We dropped the connection. `detail` is a DropReason.
        kEnd,    // The session ended.
        /// The user added a fault. `frame` contains the [[fault]] table as JSON. The table contains
        /// no passwords and no random targets.
        kAddFault,
        /// The user ended a fault. The field `socket` is reused for the fault's number, counted
        /// from 0.
        kEndFault,
        kHeal,  // All faults end. `detail` is 1 if the user has asked for that.
        /// The clients are about to be stopped. The field `socket` is reused for a timeout in
        /// virtual milliseconds. A client counts as stuck if it has made no progress for that long.
        /// `detail` is 1 if the user's command is still running.
        kStop,
        kAppExit,  // An instance of the application exited. `detail` is its exit status.
        /// The test of the application ended. `detail` is a model::AppEnd. The field `socket` is
        /// reused as a flag, which is 1 if the application completed its work.
        kAppEnd,
        /// The report file changed. `detail` is a ReportNews. `frame` contains the new lines. The
        /// field `socket` is reused for the number of the first new line.
        kReport,
        kServiceOpen,  // A program connected to a service. `detail` is the index of the service.
        /// The LinkEnd in `detail` sent bytes. If they start a message, `frame` has its command, a
        /// line feed and its text (see model::ServiceMessage). The field `copy` is reused for
        /// kIsHttp.
        kServiceMessage,
        kServiceClose,  // The LinkEnd in `detail` closed the connection.
        kCommandEnded,  // See CommandOutcome.
        kReferences,    // `frame` contains the results of the runs without faults, as JSON.
        kStopServices,
        kOnlyWatching,  // The application seems finished. The session now waits for late outputs.
        kTestBegan,     // The services, the setup and the connectors are ready for the test.
    };
    Kind kind;
    SocketId socket = 0;
    std::uint8_t detail = 0;
    model::wire::Bytes frame = {};  // For kFrame, the request with its size prefix.
    sim::Instant at = sim::Instant::origin();
    /// The number of the program. For kOpen, the value is 0 if Assize has not started the program
    /// that opened the connection.
    std::uint8_t copy = 0;
    bool operator==(const Input&) const = default;
};

/// The end of a task. See model::AppCommandEnded.
struct CommandOutcome {
    model::AppCommand role;
    std::uint32_t listing = 0;
    std::optional<std::uint8_t> status = std::nullopt;
    std::string message = {};  // It has no line feed.
    std::string output = {};   // The standard output of a listing that has succeeded.

    Input to_input() const;
    /// Requires: The kind of the input is kCommandEnded.
    static CommandOutcome of(const Input& input);
    /// Returns the lines of `output` that are not empty, without their line ends.
    std::vector<std::string_view> lines() const;
};

/// The circumstances of a session. They are recorded because the brokers' responses or the verdict
/// depend on them.
struct SessionHeader {
    sim::Duration date_shift = sim::Duration::zero();  // See ExternalClients::date_shift().
    std::string host = "127.0.0.1";                    // The advertised host name.
    /// The ports of the brokers in the order of the plan, followed by the ports of the ZooKeeper
    /// servers.
    std::vector<std::uint16_t> ports = {};
    std::string library = {};  // The client library that the user's command imports, if known.
    bool background_work_takes_time = false;  // See let_background_work_take_time().
    /// The time for which late outputs are awaited if the scenario gives no `within`.
    sim::Duration usual_within = sim::Duration::zero();
    bool operator==(const SessionHeader&) const = default;
};

/// These functions encode the entries of a session file. The file consists of the header followed
/// by the inputs. Each entry has a checksum, and large frames are compressed. The session file and
/// the plan together determine a run with real clients.
std::vector<std::byte> to_bytes(const SessionHeader& header);
std::vector<std::byte> to_bytes(const Input& input);

/// These functions encode and decode the subject and the validity period of a certificate that real
/// TLS has verified.
model::wire::Bytes to_bytes(const model::security::Certificate& certificate);
std::optional<model::security::Certificate> certificate_in(const model::wire::Bytes& bytes);

/// Reads a session file, one input at a time.
class SessionReader {
public:
    /// Reads the header.
    /// Requires: `file` is seekable and outlives this object.
    explicit SessionReader(std::istream& file);

    const SessionHeader& header() const { return header_; }
    /// Returns the next input in time order. Returns std::nullopt at the end of the file, at an
    /// incomplete input, or after an error.
    std::optional<Input> next();
    /// Returns true if the input that ends the session has been read. That input is missing if the
    /// recording program was killed.
    bool is_whole() const { return is_whole_; }
    /// Returns an error message if the part read so far is corrupt or has an unknown format.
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
