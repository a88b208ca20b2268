#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/network/error.h"
#include "sim/network/tcp/key.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::sim {

class Network;

namespace tcp {
class Endpoints;
}

/// One end of a TCP connection, held by a process: a byte stream in each direction. Bytes arrive in
/// order or not at all.
///
/// A connection belongs to the process incarnation that created it; other fibers must not use it.
/// When the incarnation has ended, all calls fail with kDead; the host has closed the connection.
/// The destructor closes it. Bytes that arrived before an error are returned before the error.
/// Units: buffers count bytes. Source: sockets of Linux.
/// Departs: a sender knows at once what the receiver has read. There are no keep-alives: a process
/// that only receives never detects that the other host is gone.
class Connection {
public:
    Connection(Connection&& other) noexcept;
    Connection& operator=(Connection&& other) noexcept;
    ~Connection();

    Address local() const { return local_; }
    Address remote() const { return remote_; }

    /// Sends bytes as one frame, as soon as fewer than `buffer_bytes` of the link are unread.
    /// Accepts the whole frame, whatever its size. Returns when the bytes are accepted, not when
    /// they arrive.
    /// Requires: not empty. Fails: kTimedOut, kReset, kClosed, kDead.
    /// Departs: the last frame may exceed the buffer by any amount; Linux would split it.
    Result<MessageId, NetworkError> send(Fiber& fiber, std::vector<std::byte> frame,
                                         Deadline deadline = Deadline::never());

    /// Waits for bytes. Returns between 1 and `at_most` bytes of one frame, without a copy if that
    /// is the whole frame.
    /// Requires: `at_most` > 0; no other fiber receives. Fails: kEnd, kTimedOut, kReset, kClosed,
    /// kDead.
    Result<std::vector<std::byte>, NetworkError> receive(Fiber& fiber, std::size_t at_most,
                                                         Deadline deadline = Deadline::never());
    /// Like receive, but waits for exactly `count` bytes, which may span frames and exceed the
    /// buffer. Takes no bytes if it fails.
    Result<std::vector<std::byte>, NetworkError> receive_exactly(
        Fiber& fiber, std::size_t count, Deadline deadline = Deadline::never());
    /// Returns the frame of the last received byte. None if closed.
    std::optional<MessageId> last_received() const;

    /// Makes this end belong to a part of its host, which rules can single out: see host_set.h.
    /// Requires: `part` is a part of the local host.
    void assign_to(HostId part);

    /// Ends sending: the other side reads the bytes in flight, then kEnd.
    void shutdown_send();
    /// Closes the connection; by a reset if bytes have arrived that were not received.
    void close();
    /// Aborts the connection: the other side gets kReset, and bytes in flight may be lost.
    void reset();

private:
    friend class Network;
    friend class Listener;
    Connection(tcp::Endpoints& endpoints, const tcp::End& end, const Incarnation& incarnation);

    tcp::End* end() const;
    Result<tcp::End*, NetworkError> end_for(const Fiber& fiber) const;
    Result<void, NetworkError> wait_until_open(Fiber& fiber, Deadline deadline);
    Result<tcp::End*, NetworkError> wait_for(Fiber& fiber, std::size_t bytes, Deadline deadline);

    tcp::Endpoints* endpoints_;  // Null if closed or moved from.
    tcp::EndKey key_;
    Incarnation incarnation_;
    Address local_;
    Address remote_;
};

}  // namespace assize::sim
