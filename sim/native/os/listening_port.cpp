#include "sim/native/os/listening_port.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <cerrno>
#include <cstring>

namespace assize::os {

namespace {

/// The family and the port have the same offsets in the structs for IPv4 and IPv6.
union SocketAddress {
    sockaddr_un file;
    sockaddr_in6 v6;
    sockaddr_in v4;
    sockaddr any;
};
constexpr socklen_t kSizeOfAddress = sizeof(sockaddr_un);

/// Parses an address. If the text is invalid, the result has the family AF_UNSPEC.
SocketAddress socket_address(const std::string& text, std::uint16_t port) {
    SocketAddress address{};
    if (text.starts_with('/')) {
        const std::size_t room = sizeof address.file.sun_path - 1;
        if (fmt::format_to_n(address.file.sun_path, room, "{}:{}", text, port).size <= room)
            address.file.sun_family = AF_UNIX;
        return address;
    }
    if (inet_pton(AF_INET, text.c_str(), &address.v4.sin_addr) == 1) {
        address.v4.sin_family = AF_INET;
    } else if (inet_pton(AF_INET6, text.c_str(), &address.v6.sin6_addr) == 1) {
        address.v6.sin6_family = AF_INET6;
    }
    address.v4.sin_port = htons(port);
    return address;
}

void set_socket_option(const OwnedDescriptor& socket, int level, int option, int value) {
    setsockopt(socket.get(), level, option, &value, sizeof value);
}

OwnedDescriptor socket_for(const SocketAddress& address) {
    return OwnedDescriptor(
        socket(address.any.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
}

}  // namespace

AddressKind kind_of_address(const std::string& address) {
    const SocketAddress parsed = socket_address(address, 0);
    if (parsed.any.sa_family == AF_UNSPEC || parsed.any.sa_family == AF_UNIX)
        return AddressKind::kInvalid;
    if (address == "0.0.0.0" || address == "::") return AddressKind::kAllInterfaces;
    return address.starts_with("127.") || address == "::1" ? AddressKind::kLoopback
                                                           : AddressKind::kOther;
}

bool is_listened_on(const std::string& address, std::uint16_t port) {
    const SocketAddress local = socket_address(address, port);
    if (local.any.sa_family == AF_UNIX) {
        // A socket of the wrong type cannot connect, but the error shows whether the file is in
        // use.
        const OwnedDescriptor datagrams(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
        return connect_socket(datagrams, address, port) == EPROTOTYPE;
    }
    const OwnedDescriptor probe = socket_for(local);
    set_socket_option(probe, SOL_SOCKET, SO_REUSEADDR, 1);
    return bind_socket(probe, address, port) == EADDRINUSE;
}

int bind_socket(const OwnedDescriptor& socket, const std::string& address, std::uint16_t port) {
    const SocketAddress local = socket_address(address, port);
    // The file of a Unix domain socket remains after the socket has been closed.
    if (local.any.sa_family == AF_UNIX && !is_listened_on(address, port))
        unlink(local.file.sun_path);
    return bind(socket.get(), &local.any, kSizeOfAddress) == 0 ? 0 : errno;
}

int connect_socket(const OwnedDescriptor& socket, const std::string& address, std::uint16_t port) {
    const SocketAddress remote = socket_address(address, port);
    return connect(socket.get(), &remote.any, kSizeOfAddress) == 0 ? 0 : errno;
}

OwnedDescriptor begin_connecting(const std::string& address, std::uint16_t port) {
    OwnedDescriptor connecting = socket_for(socket_address(address, port));
    set_socket_option(connecting, IPPROTO_TCP, TCP_NODELAY, 1);
    connect_socket(connecting, address, port);
    return connecting;
}

void reset_on_close(const OwnedDescriptor& socket) {
    const linger at_once{.l_onoff = 1, .l_linger = 0};
    setsockopt(socket.get(), SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
}

sim::Result<ListeningPort, std::string> ListeningPort::open(const std::string& address,
                                                            std::uint16_t port) {
    const auto failure = [&] {
        return sim::Failure(
            fmt::format("cannot listen on port {} of {}: {}", port, address, std::strerror(errno)));
    };
    SocketAddress local = socket_address(address, port);
    socklen_t size = sizeof local;
    OwnedDescriptor bound = socket_for(local);
    if (bound.get() < 0) return failure();
    set_socket_option(bound, SOL_SOCKET, SO_REUSEADDR, 1);
    if (bind_socket(bound, address, port) != 0) return failure();
    if (port == 0) {
        // Linux has chosen a free port, and would release it as soon as the socket stops listening.
        // To keep the port, bind it again with its explicit number.
        if (getsockname(bound.get(), &local.any, &size) != 0) return failure();
        return open(address, ntohs(local.v4.sin_port));
    }
    ListeningPort opened(std::move(bound), port);
    opened.listen();
    if (!opened.listens_) return failure();
    return opened;
}

std::optional<OwnedDescriptor> ListeningPort::accept() {
    OwnedDescriptor accepted(
        accept4(socket_.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (accepted.get() < 0) return std::nullopt;
    set_socket_option(accepted, IPPROTO_TCP, TCP_NODELAY, 1);
    return accepted;
}

void ListeningPort::reject() {
    if (!std::exchange(listens_, false)) return;
    set_socket_option(socket_, SOL_SOCKET, SO_REUSEADDR, 0);
    shutdown(socket_.get(), SHUT_RDWR);
    SocketAddress local{};
    socklen_t size = sizeof local;
    if (getsockname(socket_.get(), &local.any, &size) != 0 || local.any.sa_family != AF_UNIX)
        return;
    // A Unix domain socket cannot listen again after a shutdown, so replace it.
    const std::string file = local.file.sun_path;
    socket_ = OwnedDescriptor();
    socket_ = socket_for(local);
    bind_socket(socket_, file.substr(0, file.rfind(':')), port_);
}

void ListeningPort::listen() {
    if (listens_) return;
    set_socket_option(socket_, SOL_SOCKET, SO_REUSEADDR, 1);
    listens_ = ::listen(socket_.get(), SOMAXCONN) == 0;
}

}  // namespace assize::os
