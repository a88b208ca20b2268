// The system calls that set up TCP sockets. The kernel's TCP has timers that run in real time, so
// each TCP socket is really a Unix domain socket (see SupervisorOptions::sockets). The program
// still sees IPv4 addresses.
//
// Departs: There is no IPv6, the options of TCP and IP have no effect, and a reset looks like the
// end of the stream unless the other side had data left to read.

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "sim/native/os/listening_port.h"
#include "sim/native/supervisor/calls/call.h"

namespace assize::supervisor {

namespace {

constexpr std::uint16_t kFirstChosenPort = 32768;
constexpr std::uint16_t kPortOfDns = 53;

std::uint16_t choose_port(Guest& guest) {
    return static_cast<std::uint16_t>(kFirstChosenPort + ++guest.ports_chosen % 28000);
}

std::string file_of(const Call& call, in_addr address) {
    return *call.guest.supervisor.options.sockets / inet_ntoa(address);
}

sockaddr_in loopback_with(std::uint16_t port) {
    return {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
}

using NameOfEnd = int (*)(int, sockaddr*, socklen_t*);

/// Returns the IPv4 address that one end of a socket stands for. Only the listening end has one.
std::optional<sockaddr_in> address_of(const Call& call, const os::OwnedDescriptor& socket,
                                      NameOfEnd end) {
    sockaddr_un name{};
    socklen_t size = sizeof name - 1;
    end(socket.get(), reinterpret_cast<sockaddr*>(&name), &size);
    const std::filesystem::path path = name.sun_family == AF_UNIX ? name.sun_path : "";
    if (path.parent_path() != *call.guest.supervisor.options.sockets) return std::nullopt;
    const std::string text = path.filename();
    sockaddr_in address =
        loopback_with(static_cast<std::uint16_t>(std::atoi(&text[text.find(':') + 1])));
    inet_aton(text.substr(0, text.find(':')).c_str(), &address.sin_addr);
    return address;
}

void give_address(Call& call, const sockaddr_in& address, socklen_t room) {
    call.memory.write_bytes(call[1], {reinterpret_cast<const char*>(&address),
                                      std::min<std::size_t>(room, sizeof address)});
    call.memory.write(call[2], socklen_t{sizeof address});
}

CallResult open_socket(Call& call) {
    if (call.as_int(0) == AF_INET6) return -EAFNOSUPPORT;
    const int type = call.as_int(1) & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (call.as_int(0) != AF_INET || type != SOCK_STREAM) return kExecute;
    return call.execute({{0, AF_UNIX}, {2, 0}});
}

bool is_unix_socket(const os::OwnedDescriptor& socket) {
    int domain = 0;
    socklen_t size = sizeof domain;
    getsockopt(socket.get(), SOL_SOCKET, SO_DOMAIN, &domain, &size);
    return domain == AF_UNIX;
}

/// Returns the path in the address of a call of bind() or connect(), or an empty string.
std::string socket_file_in(const Call& call) {
    sockaddr_un address = call.memory.read<sockaddr_un>(call[1]);
    if (address.sun_family != AF_UNIX) return "";
    address.sun_path[std::clamp<int>(call.as_int(2) - 2, 0, sizeof address.sun_path - 1)] = '\0';
    return address.sun_path;
}

/// Handles a call of connect() for a socket that does not stand for a TCP socket.
CallResult connect_other_socket(Call& call, const os::OwnedDescriptor& socket,
                                const sockaddr_in& address) {
    Supervisor& supervisor = call.guest.supervisor;
    if (!supervisor.options.tracks_connections) return kExecute;
    // Pretend that the name server can be reached, so that the program sends its query.
    if (address.sin_family == AF_INET && ntohs(address.sin_port) == kPortOfDns)
        return -os::connect_socket(socket, "127.0.0.1", kPortOfDns);
    const std::string file = socket_file_in(call);
    const std::string seen = call.memory.proc(file.starts_with('/') ? "root" : "cwd/") + file;
    if (file.empty() || supervisor.socket_files.contains(file) || access(seen.c_str(), F_OK) != 0)
        return kExecute;
    // The C library tries these services by itself, and does without them.
    for (const char* optional : {"/var/run/nscd/", "/run/systemd/", "/var/lib/sss/", "/dev/log"}) {
        if (file.starts_with(optional)) return -ECONNREFUSED;
    }
    supervisor.outside.insert(file);
    return -ECONNREFUSED;
}

/// Binds a socket to an abstract address, which program_at() reads at the other end.
void label_connection(Guest& guest, const os::OwnedDescriptor& socket) {
    sockaddr_un name{.sun_family = AF_UNIX, .sun_path = {}};
    fmt::format_to_n(name.sun_path + 1, sizeof name.sun_path - 2, "{}/{}", guest.name,
                     ++guest.connections);
    // This fails if the program has bound the socket itself. The connection then has no label.
    static_cast<void>(bind(socket.get(), reinterpret_cast<sockaddr*>(&name), sizeof name));
}

CallResult bind_to_file(Call& call) {
    call.guest.supervisor.socket_files.insert(socket_file_in(call));
    const auto address = call.memory.read<sockaddr_in>(call[1]);
    const os::OwnedDescriptor socket = call.duplicate(call[0]);
    if (address.sin_family != AF_INET || !is_unix_socket(socket)) return kExecute;
    std::uint16_t port = ntohs(address.sin_port);
    const bool is_moved = port != 0 && port == call.guest.sandbox.moved_port;
    const std::string file =
        file_of(call, is_moved ? in_addr{inet_addr(kMovedAddress)} : address.sin_addr);
    while (port == 0 || (address.sin_port == 0 && os::is_listened_on(file, port)))
        port = choose_port(call.guest);
    // Another program may have tried to connect before this one was ready.
    call.guest.supervisor.outside.erase(fmt::format("127.0.0.1:{}", port));
    return -os::bind_socket(socket, file, port);
}

CallResult connect_to_file(Call& call) {
    const auto address = call.memory.read<sockaddr_in>(call[1]);
    const os::OwnedDescriptor socket = call.duplicate(call[0]);
    if (address.sin_family != AF_INET || !is_unix_socket(socket))
        return connect_other_socket(call, socket, address);
    const std::uint16_t port = ntohs(address.sin_port);
    std::string file = file_of(call, address.sin_addr);
    // The file of a socket remains when its listener has ended.
    const auto was_bound = [&] {
        return access(fmt::format("{}:{}", file, port).c_str(), F_OK) == 0;
    };
    const bool is_known = was_bound();
    if (!os::is_listened_on(file, port)) file = file_of(call, in_addr{INADDR_ANY});
    if (Supervisor& supervisor = call.guest.supervisor; supervisor.options.tracks_connections) {
        if (!is_known && !was_bound())
            supervisor.outside.insert(fmt::format("{}:{}", inet_ntoa(address.sin_addr), port));
        label_connection(call.guest, socket);
    }
    // The supervisor itself must not block if the listener's queue is full.
    const std::int64_t error =
        without_blocking(socket, [&] { return os::connect_socket(socket, file, port); });
    if (error == 0) return is_blocking(socket) ? 0 : -EINPROGRESS;
    return error == ENOENT || error == EAGAIN ? -ECONNREFUSED : -error;
}

CallResult accept_connection(Call& call) {
    const os::OwnedDescriptor listener = call.duplicate(call[0]);
    if (!call.await_descriptor(listener, POLLIN)) return -EAGAIN;
    if (call[1] == 0 || !address_of(call, listener, getsockname)) return kExecute;
    const std::int64_t accepted = call.execute({{1, 0}, {2, 0}});
    if (accepted >= 0)
        give_address(call, loopback_with(choose_port(call.guest)),
                     call.memory.read<socklen_t>(call[2]));
    return accepted;
}

CallResult name_end(Call& call, NameOfEnd end, NameOfEnd other_end) {
    const os::OwnedDescriptor socket = call.duplicate(call[0]);
    auto address = address_of(call, socket, end);
    if (!address && address_of(call, socket, other_end)) address = loopback_with(kFirstChosenPort);
    if (!address) return kExecute;
    give_address(call, *address, call.memory.read<socklen_t>(call[2]));
    return 0;
}

bool is_option_of_tcp(const Call& call) {
    return call.as_int(1) != SOL_SOCKET || call.as_int(2) == SO_REUSEPORT;
}

CallResult get_option(Call& call) {
    if (!is_option_of_tcp(call)) return kExecute;
    const socklen_t size = std::min(call.memory.read<socklen_t>(call[4]), 1024U);
    call.memory.write_bytes(call[3], std::string(size, '\0'));
    return 0;
}

}  // namespace

bool is_tcp(const Call& call, const os::OwnedDescriptor& socket) {
    if (!is_unix_socket(socket)) return true;
    return call.guest.supervisor.options.sockets &&
           (address_of(call, socket, getsockname) || address_of(call, socket, getpeername));
}

std::string program_at(int descriptor) {
    sockaddr_un name{};
    socklen_t size = sizeof name - 1;
    getpeername(descriptor, reinterpret_cast<sockaddr*>(&name), &size);
    const std::string label = name.sun_path + 1;
    return label.substr(0, label.rfind('/'));
}

bool note_datagram(Call& call, const os::OwnedDescriptor& socket, std::int64_t destination) {
    constexpr std::size_t kHeaderBytes = 12;
    sockaddr_in peer{};
    socklen_t size = sizeof peer;
    if (!call.guest.supervisor.options.tracks_connections) return false;
    getpeername(socket.get(), reinterpret_cast<sockaddr*>(&peer), &size);
    if (peer.sin_family != AF_INET || ntohs(peer.sin_port) != kPortOfDns) {
        if (destination != 0) peer = call.memory.read<sockaddr_in>(destination);
        if (peer.sin_family == AF_INET && !is_unix_socket(socket))
            call.guest.supervisor.datagram_targets.insert(
                fmt::format("{}:{}", inet_ntoa(peer.sin_addr), ntohs(peer.sin_port)));
        return false;
    }
    // Each part of the name follows a byte with its length.
    std::string name = call.written.c_str() + std::min(kHeaderBytes, call.written.size());
    for (std::size_t at = 0; at < name.size();)
        at += 1u + static_cast<unsigned char>(std::exchange(name[at], '.'));
    if (!name.empty() && !name.ends_with(".arpa"))
        call.guest.supervisor.outside.insert(name.substr(1));
    return true;
}

std::vector<CallRow> socket_calls() {
    return {
        {41, "socket", open_socket},
        {49, "bind", bind_to_file},
        {42, "connect", connect_to_file},
        {43, "accept", accept_connection},
        {288, "accept4", accept_connection},
        {51, "getsockname", [](Call& call) { return name_end(call, getsockname, getpeername); }},
        {52, "getpeername", [](Call& call) { return name_end(call, getpeername, getsockname); }},
        {54, "setsockopt", [](Call& call) { return is_option_of_tcp(call) ? 0 : kExecute; }},
        {55, "getsockopt", get_option},
    };
}

}  // namespace assize::supervisor
