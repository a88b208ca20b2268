#pragma once

#include <httplib.h>

#include <atomic>
#include <cstddef>
#include <string>

#include "scenarios/os/owned_descriptor.h"
#include "scenarios/os/stopwatch.h"
#include "sim/time.h"

namespace assize::scenarios::http {

/// The socket of one client, as cpp-httplib reads it. The library limits neither the size of a
/// request nor its total time, so this class does. One thread uses it, except for interrupt().
class Connection final : public httplib::Stream {
public:
    /// Requires: the socket does not block.
    explicit Connection(OwnedDescriptor socket) : socket_(std::move(socket)) {}

    /// Waits for the head of the next request, and then allows read() to return it and a body of
    /// kBodyBytesMax. Returns false if the connection has ended or was idle for too long.
    bool await_request();
    /// Returns true if the request was cut off because of its size.
    bool is_too_large() const { return is_too_large_; }
    /// Returns true if the client has closed its side, or after interrupt().
    bool is_abandoned() const;
    /// Ends the connection, in a way that lets the client read the last reply.
    void finish();
    /// Makes each present and future wait fail. A reply that needs no wait is still sent.
    void interrupt();

    ssize_t read(char* bytes, std::size_t size) override;
    /// Writes all bytes, or fails.
    ssize_t write(const char* bytes, std::size_t size) override;
    bool is_readable() const override { return true; }
    bool is_writable() const override { return true; }
    void get_remote_ip_and_port(std::string&, int&) const override {}
    void get_local_ip_and_port(std::string&, int&) const override {}
    /// The library only compares it with the limit of select(), which is not used here.
    socket_t socket() const override { return INVALID_SOCKET; }

private:
    void allow(sim::Duration time);
    /// Returns the events that have occurred, or 0 when the allowed time has passed.
    int await(short events) const;
    bool receive();

    OwnedDescriptor socket_;
    std::string received_;
    std::size_t taken_ = 0;     // The bytes of received_ that read() has returned.
    std::size_t readable_ = 0;  // The bytes that read() may still return for this request.
    bool is_too_large_ = false;
    Stopwatch clock_;
    sim::Duration deadline_ = sim::Duration::zero();  // On clock_.
    std::atomic<bool> is_interrupted_ = false;
};

}  // namespace assize::scenarios::http
