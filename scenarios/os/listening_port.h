#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/os/owned_descriptor.h"
#include "sim/result.h"

namespace assize::scenarios::serve {

enum class AddressKind : std::uint8_t { kInvalid, kLoopback, kAllInterfaces, kOther };
/// Classifies a numeric IPv4 or IPv6 address.
AddressKind kind_of_address(const std::string& address);

/// Returns true if a program of this machine listens on the port. That program notices nothing, if
/// it binds its ports with SO_REUSEADDR as servers do.
bool is_listened_on(const std::string& address, std::uint16_t port);
/// Returns a socket that does not block. If it cannot connect, its first use fails.
OwnedDescriptor begin_connecting(const std::string& address, std::uint16_t port);
/// Makes closing the socket reset its connection.
void reset_on_close(const OwnedDescriptor& socket);

/// The real TCP port of one broker. No function waits.
class ListeningPort {
public:
    /// Listens on a port, or on a free one if `port` is 0. Fails: with a message that names it.
    static sim::Result<ListeningPort, std::string> open(const std::string& address,
                                                        std::uint16_t port);

    std::uint16_t port() const { return port_; }
    /// Returns the descriptor to poll, or -1 while connections are refused.
    int descriptor() const { return listens_ ? socket_.get() : -1; }
    /// Returns none if no connection is waiting.
    std::optional<OwnedDescriptor> accept();
    /// Refuses connections, but keeps other programs from taking the port.
    void refuse();
    void listen();

private:
    ListeningPort(OwnedDescriptor socket, std::uint16_t port)
        : socket_(std::move(socket)), port_(port) {}

    OwnedDescriptor socket_;
    std::uint16_t port_;
    bool listens_ = false;
};

}  // namespace assize::scenarios::serve
