#include "sim/native/os/process_table.h"

#include <fmt/format.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <system_error>

#include "sim/native/os/owned_descriptor.h"

namespace assize::os {

namespace {

/// Lists a folder in /proc. If an error occurs, returns the entries that were read so far. Errors
/// are normal here, because a process may end at any time.
std::vector<std::filesystem::path> entries_in_proc(const std::string& folder) {
    std::vector<std::filesystem::path> entries;
    std::error_code error;
    std::filesystem::directory_iterator next(folder, error);
    for (; !error && next != std::filesystem::directory_iterator(); next.increment(error)) {
        entries.push_back(next->path());
    }
    return entries;
}

/// Returns a sock_diag request that looks up the socket at the other end of a connection.
inet_diag_req_v2 request_for_peer_of(int descriptor) {
    inet_diag_req_v2 request{};
    const auto copy_end = [&](int (*get)(int, sockaddr*, socklen_t*), __be16& port, __be32* host) {
        // A sockaddr_in6 is reused here for IPv4 addresses. The port has the same offset in both
        // families, and an IPv4 host address ends up in the field sin6_flowinfo.
        sockaddr_in6 address{};
        socklen_t size = sizeof address;
        get(descriptor, reinterpret_cast<sockaddr*>(&address), &size);
        request.sdiag_family = static_cast<std::uint8_t>(address.sin6_family);
        port = address.sin6_port;
        host[0] = address.sin6_flowinfo;
        if (address.sin6_family == AF_INET6) std::memcpy(host, &address.sin6_addr, 16);
    };
    copy_end(getpeername, request.id.idiag_sport, request.id.idiag_src);
    copy_end(getsockname, request.id.idiag_dport, request.id.idiag_dst);
    request.sdiag_protocol = IPPROTO_TCP;
    request.id.idiag_cookie[0] = request.id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
    return request;
}

/// Returns the inode of the requested socket, or 0 if the socket is closed. Returns std::nullopt if
/// the kernel does not know the socket, or does not support sock_diag(7).
std::optional<std::uint64_t> inode_by_sock_diag(const inet_diag_req_v2& request) {
    const struct {
        nlmsghdr header;
        inet_diag_req_v2 body;
    } asked{{sizeof(nlmsghdr) + sizeof request, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST, 0, 0}, request};
    struct {
        nlmsghdr header;
        inet_diag_msg body;
    } response{};
    const OwnedDescriptor kernel(socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
    const bool has_response = send(kernel.get(), &asked, sizeof asked, 0) > 0 &&
                              recv(kernel.get(), &response, sizeof response, MSG_DONTWAIT) > 0;
    if (!has_response || response.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
    return response.body.idiag_inode;
}

}  // namespace

std::vector<pid_t> descendants_of(pid_t ancestor) {
    std::map<pid_t, std::vector<pid_t>> children;
    for (const std::filesystem::path& entry : entries_in_proc("/proc")) {
        const pid_t process = std::atoi(entry.filename().c_str());
        std::string line;
        if (process == 0 || !std::getline(std::ifstream(entry / "stat"), line, '\0')) continue;
        // The line is "PID (NAME) STATE PARENT ...". The name may itself contain parentheses.
        const std::size_t name_end = line.rfind(')');
        pid_t parent = 0;
        if (name_end != line.npos && std::sscanf(&line[name_end], ") %*c %d", &parent) == 1)
            children[parent].push_back(process);
    }
    std::vector<pid_t> found = std::move(children[ancestor]);
    for (std::size_t i = 0; i < found.size(); ++i) {
        const std::vector<pid_t> more = std::move(children[found[i]]);
        found.insert(found.end(), more.begin(), more.end());
    }
    return found;
}

std::optional<std::uint64_t> peer_socket_of(int descriptor) {
    // Try sock_diag first, because reading the tables in /proc takes milliseconds. On a busy
    // machine, that delay makes clients time out and reconnect faster than they are accepted.
    const inet_diag_req_v2 request = request_for_peer_of(descriptor);
    if (const auto inode = inode_by_sock_diag(request)) return *inode != 0 ? inode : std::nullopt;
    const unsigned own = ntohs(request.id.idiag_dport);
    const unsigned peer = ntohs(request.id.idiag_sport);
    // Also search the IPv6 table, because Java connects to IPv4 addresses through IPv6 sockets.
    for (const char* path : {"/proc/net/tcp", "/proc/net/tcp6"}) {
        std::ifstream table(path);
        for (std::string line; std::getline(table, line);) {
            unsigned from = 0;
            unsigned to = 0;
            std::uint64_t inode = 0;
            std::sscanf(line.c_str(), "%*s %*[^:]:%x %*[^:]:%x %*s %*s %*s %*s %*s %*s %" SCNu64,
                        &from, &to, &inode);
            if (from == peer && to == own && inode != 0) return inode;
        }
    }
    return std::nullopt;
}

bool has_socket(pid_t process, std::uint64_t inode) {
    const std::string wanted = fmt::format("socket:[{}]", inode);
    for (const auto& entry : entries_in_proc(fmt::format("/proc/{}/fd", process))) {
        std::error_code closed;
        if (std::filesystem::read_symlink(entry, closed) == wanted) return true;
    }
    return false;
}

}  // namespace assize::os
