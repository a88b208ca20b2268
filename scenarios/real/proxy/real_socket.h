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
#include "scenarios/real/proxy/real_time_loop.h"
#include "sim/network/error.h"

namespace assize::scenarios::real {

/// A numeric address of this machine.
struct RealAddress {
    std::string ip;
    std::uint16_t port;
};

/// A real TCP connection for fibers. The simulated network, its faults and the trace do not see it.
/// One fiber may send while another receives. The destructor closes it.
class RealSocket {
public:
    using Bytes = std::vector<std::byte>;

    /// Takes an accepted connection.
    RealSocket(RealTimeLoop& loop, OwnedDescriptor socket);
    /// Begins to connect. If that fails, so does the first call that sends or receives.
    RealSocket(RealTimeLoop& loop, const RealAddress& to);

    /// Waits until the system has taken all bytes. Fails: kTimedOut, kReset.
    sim::Result<void, sim::NetworkError> send(sim::Fiber& fiber, std::span<const std::byte> bytes,
                                              sim::Deadline deadline = sim::Deadline::never());
    /// Returns the bytes that have arrived, at least one. Fails: kEnd, kTimedOut, kReset.
    sim::Result<Bytes, sim::NetworkError> receive(sim::Fiber& fiber,
                                                  sim::Deadline deadline = sim::Deadline::never());
    /// Returns the next frame with its four bytes of size. Bytes that are no frame are returned as
    /// by receive(): those before the end of the stream, and all from a size of 256 MiB or more on.
    sim::Result<Bytes, sim::NetworkError> receive_frame(
        sim::Fiber& fiber, sim::Deadline deadline = sim::Deadline::never());

    /// Sends a request of Kafka, and returns its response. After none, the socket is unusable.
    template <class Request, class Response = typename Request::Response>
    std::optional<Response> call(sim::Fiber& fiber, const Request& request,
                                 std::int16_t version = 0,
                                 sim::Deadline deadline = sim::Deadline::never()) {
        namespace wire = model::wire;
        const wire::RequestHeader header{Request::kApiKey, version, ++calls_, "assize"};
        if (!send(fiber, wire::encode_request(header, request), deadline)) return std::nullopt;
        auto frame = receive_frame(fiber, deadline);
        if (!frame || wire::peek_correlation_id(*frame) != calls_) return std::nullopt;
        return wire::decode_response_frame<Response>(wire::Bytes(std::move(*frame)), version);
    }

    /// True if the other side has closed or reset the connection, even if bytes are left to read.
    bool has_ended() const { return watch_.has_ended; }
    void shutdown_send();
    /// Makes the destructor reset the connection.
    void reset_on_close();

private:
    sim::Result<void, sim::NetworkError> receive_more(sim::Fiber& fiber, sim::Deadline deadline);

    OwnedDescriptor socket_;
    RealTimeLoop::Watch watch_;
    std::unique_ptr<std::byte[]> buffer_;  // For recv(): the stack of a fiber is too small.
    Bytes received_;                       // Not yet returned.
    bool has_frames_ = true;
    std::optional<sim::NetworkError> end_;  // The system reports a reset only once.
    std::int32_t calls_ = 0;
};

}  // namespace assize::scenarios::real
