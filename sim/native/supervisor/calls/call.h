#pragma once

#include <poll.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/native/supervisor/clock_page.h"
#include "sim/native/supervisor/guest.h"

namespace assize::supervisor {

/// The result of a system call, which is a negated errno on failure. std::nullopt means that the
/// kernel executes the call.
using CallResult = std::optional<std::int64_t>;
inline constexpr CallResult kExecute = std::nullopt;

/// The result of a wait. kInterrupted means that the thread has a signal or has been killed.
enum class Waited : std::uint8_t { kReady, kTimedOut, kInterrupted };

/// A system call at which a thread has stopped.
class Call {
public:
    Call(sim::Fiber& own_fiber, Guest& own_guest, Thread& own_thread);

    std::int64_t number() const { return registers_.orig_rax; }
    /// Returns an argument, counted from 0. as_int() is for an argument whose type is int.
    std::int64_t operator[](std::size_t index) const;
    int as_int(std::size_t index) const { return static_cast<int>((*this)[index]); }
    /// Returns a duplicate of one of the thread's descriptors, or -1 if that is not open.
    os::OwnedDescriptor duplicate(std::int64_t descriptor) const;
    /// Returns the program's reading of a POSIX clock.
    sim::Duration clock(int id) const { return read_clock(fiber, id, guest.uptime); }

    struct Change {
        std::size_t index;
        std::int64_t value;
    };
    /// Lets the kernel execute the call now, with some arguments changed, and returns the result.
    /// Requires: The call does not block, and the handler then returns a result or repeat().
    std::int64_t execute(std::initializer_list<Change> changes = {});
    /// Like execute(), but executes the system call `other` instead.
    std::int64_t execute_as(std::int64_t other, std::initializer_list<Change> changes);
    /// Returns the result that makes the thread issue the same call again.
    /// Requires: execute() was called.
    CallResult repeat();
    void set_result(std::int64_t result);

    /// Waits until `is_ready` returns true. It is called again whenever Thread::woken is notified.
    /// `mask` is the address of a signal mask that applies during the wait, or 0.
    Waited wait(sim::Deadline deadline, const std::function<bool()>& is_ready,
                std::int64_t mask = 0);
    /// Waits until one of the thread's descriptors is ready or invalid, as poll(2) does.
    Waited wait(sim::Deadline deadline, std::vector<pollfd> descriptors, std::int64_t mask = 0);
    /// Waits until the call can use the descriptor in its first argument without blocking. `copy`
    /// is its duplicate. Returns false if the socket's own timeout has ended first.
    bool await_descriptor(const os::OwnedDescriptor& copy, short events);
    /// Returns the time at which a socket's own timeout ends a wait that starts now.
    sim::Deadline deadline_of(const os::OwnedDescriptor& copy, short events) const;

    /// Returns the signals that are pending for the thread, in the form of a signal mask.
    std::uint64_t pending_signals() const;
    /// Returns true unless the program handles or ignores the signal.
    bool has_default_action(int signal) const;

    sim::Fiber& fiber;
    Guest& guest;
    Thread& thread;
    Tracee& memory;
    std::string written = {};  // The bytes that the call writes or the path that it opens.

private:
    bool has_signal(std::int64_t mask);

    Registers registers_;
    bool was_executed_ = false;
};

/// A system call that the supervisor handles. See linux_calls.h for the others.
struct CallRow {
    int number;  // On x86-64.
    std::string_view name;
    CallResult (*handler)(Call&);
};

/// Returns true if the call wakes a private futex for which no thread waits. glibc makes such a
/// call after each wait on a condition. It has no effect, so it needs no time and no handler.
bool wakes_nobody(const Call& call);

// Each of these functions returns the rows of the file of the same name.
std::vector<CallRow> waiting_calls();
std::vector<CallRow> lock_calls();
std::vector<CallRow> process_calls();
std::vector<CallRow> machine_calls();
std::vector<CallRow> memory_calls();
std::vector<CallRow> socket_calls();
std::vector<CallRow> file_calls();
std::vector<CallRow> transfer_calls();
std::vector<CallRow> timer_calls();
std::vector<CallRow> signal_calls();

/// Returns the row of a call. A call without a handler gets one that makes it fail.
CallRow row_of_call(std::int64_t number);

/// Returns true if the socket stands for a TCP connection of the program.
bool is_tcp(const Call& call, const os::OwnedDescriptor& socket);
bool is_blocking(const os::OwnedDescriptor& file);
/// Calls `action` while the file is not blocking, and returns its result.
std::int64_t without_blocking(const os::OwnedDescriptor& file,
                              const std::function<std::int64_t()>& action);

/// Makes a call fail with ENOSYS. Programs probe for such a call, and do without it.
CallResult pretend_missing(Call& call);
/// Reports the call by name, and makes it fail with ENOSYS.
CallResult reject_call(Call& call);
/// Returns true if Call::written is a DNS query on this socket, and adds its host name to
/// Supervisor::outside. Notes the target of any other UDP packet. `destination` points to that
/// target in the thread's memory, or is 0.
bool note_datagram(Call& call, const os::OwnedDescriptor& socket, std::int64_t destination);
/// Fills a buffer of the thread with bytes that follow from the seed, and returns their number.
CallResult give_random_bytes(Call& call, std::int64_t address, std::int64_t size);

}  // namespace assize::supervisor
