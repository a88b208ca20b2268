#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "model/wire/frame.h"
#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/kafka/traffic/frames.h"
#include "sim/native/supervisor/event_loop.h"
#include "sim/network/error.h"

namespace assize::scenarios::real {

/// An address of this machine, in the form of os/listening_port.h.
struct RealAddress {
    std::string ip;
    std::uint16_t port;
};

/// Returns the address on which a node itself listens.
inline RealAddress address_of(const Addresses& addresses, std::string_view node, Service service) {
    return {addresses.from_outside(addresses.own_address(node)), addresses.port(service)};
}

/// A real TCP connection that fibers can use. It bypasses the simulated network, so faults do not
/// affect it and the trace does not show it. One fiber may send while another receives. The
/// destructor closes the connection.
class RealSocket {
public:
    using Bytes = std::vector<std::byte>;

    /// Takes ownership of an accepted connection.
    RealSocket(supervisor::EventLoop& loop, os::OwnedDescriptor socket);
    /// Starts connecting. If the connection fails, the first call that sends or receives fails.
    RealSocket(supervisor::EventLoop& loop, const RealAddress& to);

    /// Waits until the operating system has accepted all bytes.
    /// Fails: The error is kTimedOut or kReset.
    sim::Result<void, sim::NetworkError> send(sim::Fiber& fiber, std::span<const std::byte> bytes,
                                              sim::Deadline deadline = sim::Deadline::never());
    /// Waits for at least one byte, and returns the bytes that have arrived.
    /// Fails: The error is kEnd, kTimedOut or kReset.
    sim::Result<Bytes, sim::NetworkError> receive(sim::Fiber& fiber,
                                                  sim::Deadline deadline = sim::Deadline::never());
    /// Returns the next frame, including its four-byte size prefix. In two cases, the function
    /// returns unframed bytes, as receive() does. If the stream ends in the middle of a frame, it
    /// returns the incomplete frame. If a size prefix is 256 MiB or more, it stops looking for
    /// frames for the rest of the stream.
    sim::Result<Bytes, sim::NetworkError> receive_frame(
        sim::Fiber& fiber, sim::Deadline deadline = sim::Deadline::never());

    /// Sends a Kafka request and returns the response. Returns std::nullopt on failure, after which
    /// the socket must not be used again.
    template <class Request, class Response = typename Request::Response>
    std::optional<Response> call(sim::Fiber& fiber, const Request& request,
                                 std::int16_t version = 0,
                                 sim::Deadline deadline = sim::Deadline::never()) {
        namespace wire = model::wire;
        const wire::RequestHeader header{Request::kApiKey, version, ++calls_, "assize"};
        if (!send(fiber, wire::encode_request(header, request), deadline)) return std::nullopt;
        auto frame = receive_frame(fiber, deadline);
        if (!frame) return std::nullopt;
        const ResponseFrame response({Request::kApiKey, version, calls_},
                                     wire::Bytes(std::move(*frame)));
        return response.as<Response>();
    }

    /// True if the other side has closed or reset the connection, even if bytes are left to read.
    bool has_ended() const { return watch_.has_ended; }
    void shutdown_send();
    /// Makes the destructor reset the connection.
    void reset_on_close();

private:
    sim::Result<void, sim::NetworkError> receive_more(sim::Fiber& fiber, sim::Deadline deadline);

    os::OwnedDescriptor socket_;
    supervisor::EventLoop::Watch watch_;
    /// The buffer for recv(). A fiber's stack is too small for it.
    std::unique_ptr<std::byte[]> buffer_;
    Bytes received_;  // The bytes that were received but not yet returned.
    bool has_frames_ = true;
    /// The error that ended the connection. It is stored because the system reports a reset only
    /// once.
    std::optional<sim::NetworkError> end_;
    std::int32_t calls_ = 0;
};

}  // namespace assize::scenarios::real
