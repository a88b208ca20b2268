#pragma once

#include <poll.h>

#include <cstddef>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "model/wire/bytes.h"
#include "scenarios/serve/sockets/tls.h"
#include "sim/native/os/owned_descriptor.h"

namespace assize::scenarios::serve {

/// Whether a connection may start with a word such as ZooKeeper's `ruok`, instead of a frame size.
/// If a connection starts with such a word, all bytes received so far count as one frame.
enum class Words : bool { kRefused, kAccepted };

/// The socket of a real client, with its buffers. No method blocks. Memory use grows with the bytes
/// that have arrived, and not with the size that a frame declares.
class ClientSocket {
public:
    /// If `tls` is set, the socket decrypts incoming bytes and encrypts outgoing bytes.
    ClientSocket(os::OwnedDescriptor socket, std::size_t request_bytes_max,
                 Words words = Words::kRefused, const TlsContext& tls = nullptr)
        : socket_(std::move(socket)), request_bytes_max_(request_bytes_max), words_(words) {
        if (tls) tls_.emplace(tls);
    }

    void set_request_bytes_max(std::size_t bytes) { request_bytes_max_ = bytes; }
    const std::optional<TlsSession>& tls() const { return tls_; }

    /// Returns the events to poll for. The socket stops reading ahead while a complete frame is
    /// waiting to be taken.
    pollfd interest() const;
    /// Reads and writes as far as possible. `events` are the events that poll() returned.
    void on_ready(short events);

    bool has_frame() const;
    /// Returns the next frame, including its size prefix.
    /// Requires: has_frame() is true.
    model::wire::Bytes take_frame();
    void send(model::wire::Bytes bytes);
    /// Makes the destructor reset the connection.
    void reset_on_close();

    bool has_bad_size() const { return next_size() > request_bytes_max_; }
    /// Returns true if the unread bytes look like the start of a TLS handshake.
    bool has_tls_record() const { return next_size() >> 16 == 0x1603; }
    bool has_half_frame() const { return unread() > 0 && !has_frame(); }
    bool has_unsent() const { return !out_.empty(); }
    /// has_received_bytes() returns true once any byte has arrived. has_received_frame() returns
    /// true once take_frame() has returned a frame.
    bool has_received_bytes() const { return has_received_bytes_; }
    bool has_received_frame() const { return has_received_frame_; }
    /// True if the client has closed or reset the connection.
    bool has_ended() const { return has_ended_; }
    std::size_t buffered() const;

private:
    std::size_t unread() const { return in_.size() - taken_; }
    /// Returns the size that the next frame declares, or 0 if the size has not arrived yet.
    std::size_t next_size() const;
    void receive();
    void flush();

    os::OwnedDescriptor socket_;
    std::size_t request_bytes_max_;
    Words words_;
    std::optional<TlsSession> tls_;
    std::vector<std::byte> in_;
    std::size_t taken_ = 0;  // The number of bytes at the front of in_ that were already taken.
    std::deque<model::wire::Bytes> out_;
    bool has_received_bytes_ = false;
    bool has_received_frame_ = false;
    bool has_ended_ = false;
};

}  // namespace assize::scenarios::serve
