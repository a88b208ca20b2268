#pragma once

#include <cstdint>
#include <map>
#include <string_view>

namespace assize::supervisor {

struct LinuxCall {
    std::string_view name;
    /// True if the kernel executes the call without a stop. Such a call does not read a clock or
    /// start a timer. If it blocks, as recvmmsg() can, it is interrupted and reported.
    bool is_harmless;
    /// True if many kernels or containers lack the call, so that programs must do without it.
    bool is_optional;
};

/// Returns the system calls of Linux 6.1 on x86-64, by number. A call that is not harmless either
/// has a handler in calls/, or fails and is reported. Newer calls fail as they do on that release.
const std::map<std::int64_t, LinuxCall>& linux_calls();

}  // namespace assize::supervisor
