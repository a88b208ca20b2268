// The system calls that wait for the lock of a file.

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <limits>
#include <set>
#include <sstream>
#include <utility>

#include "sim/native/os/input_file.h"
#include "sim/native/supervisor/calls/mirrored_file.h"
#include "sim/numbers.h"
#include "sim/scope_exit.h"

namespace assize::supervisor {

namespace {

/// Waits until the next try. Returns false after a signal.
/// Departs: A thread gets a lock up to this time late, because close() can release a lock without
/// a stop.
bool await_next_try(Call& call) {
    const sim::Deadline next = call.fiber.after(sim::Duration::milliseconds(10));
    return call.wait(next, [] { return false; }) == Waited::kTimedOut;
}

CallResult lock_file(Call& call) {
    const os::OwnedDescriptor file = call.duplicate(call[0]);
    while (flock(file.get(), call.as_int(1) | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK || (call[1] & LOCK_NB) != 0) return -errno;
        // After a signal, the real call does not block either.
        if (!await_next_try(call)) return kExecute;
    }
    return 0;
}

/// Returns the other processes whose locks conflict with the one that a call of fcntl() asks for.
/// F_GETLK cannot tell this, because for the supervisor the caller's own locks conflict too.
std::set<pid_t> holders_of_range(Call& call) {
    constexpr std::int64_t kEndOfFile = std::numeric_limits<std::int64_t>::max();
    const auto wanted = call.memory.read<struct flock>(call[2]);
    const OpenFile file(call, call[0]);
    const std::int64_t start =
        wanted.l_start + (wanted.l_whence == SEEK_CUR   ? lseek(file.copy.get(), 0, SEEK_CUR)
                          : wanted.l_whence == SEEK_END ? file.status.st_size
                                                        : 0);
    const std::int64_t begin = std::min(start, start + wanted.l_len);
    const std::int64_t last =
        wanted.l_len == 0 ? kEndOfFile : std::max(start, start + wanted.l_len) - 1;
    std::set<pid_t> holders;
    std::istringstream lines(os::read_whole_file("/proc/locks").value_or(""));
    for (std::string line; std::getline(lines, line);) {
        // For example: "1: POSIX  ADVISORY  WRITE 1234 08:01:5678 0 EOF".
        std::string number, kind, force, mode, inode, to;
        pid_t holder = 0;
        std::int64_t from = 0;
        std::istringstream(line) >> number >> kind >> force >> mode >> holder >> inode >> from >>
            to;
        if (kind == "POSIX" && inode.ends_with(fmt::format(":{}", file.status.st_ino)) &&
            holder != call.thread.process.id && (mode == "WRITE" || wanted.l_type == F_WRLCK) &&
            from <= last && begin <= sim::parse_number<std::int64_t>(to).value_or(kEndOfFile))
            holders.insert(holder);
    }
    return holders;
}

/// Returns true if one of the holders waits for the calling process, possibly through others.
bool is_deadlock(const Call& call, std::set<pid_t> holders) {
    for (std::size_t known = 0; std::exchange(known, holders.size()) != holders.size();) {
        for (const GuestProcess& process : call.guest.processes) {
            if (process.has_ended || !holders.contains(process.id)) continue;
            for (const Thread& each : process.threads)
                holders.insert(each.lock_holders.begin(), each.lock_holders.end());
        }
    }
    return holders.contains(call.thread.process.id);
}

/// The filter traps only the two commands of fcntl() that wait. Such a lock can belong to the
/// process, so the thread itself must try to take it.
CallResult lock_range(Call& call) {
    constexpr std::int64_t kRestartUnlessHandled = -512;  // The kernel's ERESTARTSYS.
    const bool is_of_process = call.as_int(1) == F_SETLKW;
    const int result = static_cast<int>(call.execute({{1, is_of_process ? F_SETLK : F_OFD_SETLK}}));
    if (result != -EAGAIN && result != -EACCES) return result;
    const sim::ScopeExit at_end([&] { call.thread.lock_holders.clear(); });
    if (is_of_process) call.thread.lock_holders = holders_of_range(call);
    if (is_deadlock(call, call.thread.lock_holders)) return -EDEADLK;
    return await_next_try(call) ? call.repeat() : kRestartUnlessHandled;
}

}  // namespace

std::vector<CallRow> lock_calls() {
    return {{73, "flock", lock_file}, {72, "fcntl", lock_range}};
}

}  // namespace assize::supervisor
