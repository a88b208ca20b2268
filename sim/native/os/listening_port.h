#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "sim/native/os/owned_descriptor.h"
#include "sim/result.h"

namespace assize::os {

enum class AddressKind : std::uint8_t { kInvalid, kLoopback, kAllInterfaces, kOther };
/// Classifies a numeric IPv4 or IPv6 address.
AddressKind kind_of_address(const std::string& address);

// For the rest of this file, an address is either a numeric IP address or an absolute path. A path
// and a port stand for the Unix domain socket PATH:PORT.

/// Returns true if a program on this machine listens on the port. The check does not disturb that
/// program, provided that it binds its ports with SO_REUSEADDR, as servers do.
bool is_listened_on(const std::string& address, std::uint16_t port);
/// Starts to connect, and returns a non-blocking socket. If the connection fails, the first use of
/// the socket reports the error.
OwnedDescriptor begin_connecting(const std::string& address, std::uint16_t port);
/// Binds or connects an existing socket. Returns 0, or the value of errno.
int bind_socket(const OwnedDescriptor& socket, const std::string& address, std::uint16_t port);
int connect_socket(const OwnedDescriptor& socket, const std::string& address, std::uint16_t port);
/// Configures the socket so that closing it resets the connection.
void reset_on_close(const OwnedDescriptor& socket);

/// The real TCP port of one broker. None of the methods block.
class ListeningPort {
public:
    /// Listens on `port`, or on any free port if `port` is 0.
    /// Fails: The port cannot be opened. The error message names the port.
    static sim::Result<ListeningPort, std::string> open(const std::string& address,
                                                        std::uint16_t port);

    std::uint16_t port() const { return port_; }
    /// Returns the descriptor to poll, or -1 while connections are refused.
    int descriptor() const { return listens_ ? socket_.get() : -1; }
    /// Accepts a connection. Returns std::nullopt if no connection is waiting.
    std::optional<OwnedDescriptor> accept();
    /// Starts to refuse connections. The port stays bound, so that no other program can take it.
    void reject();
    void listen();

private:
    ListeningPort(OwnedDescriptor socket, std::uint16_t port)
        : socket_(std::move(socket)), port_(port) {}

    OwnedDescriptor socket_;
    std::uint16_t port_;
    bool listens_ = false;
};

}  // namespace assize::os
