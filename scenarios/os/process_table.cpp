#include "scenarios/os/process_table.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <cinttypes>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <system_error>

namespace assize::scenarios {

namespace {

/// Returns no more than it can read: a process may end at any time.
std::vector<std::filesystem::path> entries_in_proc(const std::string& folder) {
    std::vector<std::filesystem::path> entries;
    std::error_code error;
    std::filesystem::directory_iterator next(folder, error);
    for (; !error && next != std::filesystem::directory_iterator(); next.increment(error)) {
        entries.push_back(next->path());
    }
    return entries;
}

/// `get` is getsockname() or getpeername(). Returns 0 if it fails.
unsigned port_by(int (*get)(int, sockaddr*, socklen_t*), int descriptor) {
    sockaddr_in6 address{};  // IPv4 has its port at the same place.
    socklen_t size = sizeof address;
    get(descriptor, reinterpret_cast<sockaddr*>(&address), &size);
    return ntohs(address.sin6_port);
}

}  // namespace

std::vector<pid_t> descendants_of(pid_t ancestor) {
    std::map<pid_t, std::vector<pid_t>> children;
    for (const std::filesystem::path& entry : entries_in_proc("/proc")) {
        const pid_t process = std::atoi(entry.filename().c_str());
        std::string line;
        if (process == 0 || !std::getline(std::ifstream(entry / "stat"), line, '\0')) continue;
        // The line is "PID (NAME) STATE PARENT ...", and a name can have any character.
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
    const unsigned own = port_by(getsockname, descriptor);
    const unsigned peer = port_by(getpeername, descriptor);
    // Java reaches IPv4 addresses with sockets of IPv6.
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

}  // namespace assize::scenarios
