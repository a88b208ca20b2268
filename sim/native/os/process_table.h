#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <vector>

namespace assize::os {

// These functions look up the processes of this machine and their sockets in /proc.

/// Returns all descendants of a process. Each process is listed after its parent.
std::vector<pid_t> descendants_of(pid_t ancestor);

/// Returns the inode of the socket at the other end of a TCP connection. Returns std::nullopt if no
/// process in this network namespace has that socket open.
std::optional<std::uint64_t> peer_socket_of(int descriptor);
bool has_socket(pid_t process, std::uint64_t inode);

}  // namespace assize::os
