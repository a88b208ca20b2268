#pragma once

// The supervisor's view of one running program. Only this folder includes this file.

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/disk/file.h"
#include "sim/native/os/instruction_traps.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/supervisor/supervisor.h"
#include "sim/native/supervisor/tracee.h"
#include "sim/random.h"
#include "sim/sync/condition.h"

namespace assize::supervisor {

struct GuestProcess;

struct Thread {
    Thread(Tracee traced, GuestProcess& owner, const std::string& name, sim::Random own_random)
        : tracee(traced), process(owner), number(name), label(name), random(own_random) {}

    /// Returns the stream from which the costs of one system call are drawn. An additional call
    /// therefore changes only the later costs of the same call in the same thread.
    sim::Random& costs_of(std::int64_t call);

    Tracee tracee;
    GuestProcess& process;
    std::string number;  // For example "broker-1/37".
    std::string label;   // The number, followed by the name that the thread has given itself.
    const sim::Random random;
    std::map<std::int64_t, sim::Random> costs = {};
    sim::Condition woken = {};
    /// True if a signal was sent since the thread last found that none is pending for it.
    bool may_have_signal = false;
    /// The number of calls in a row that neither waited nor found anything to do.
    int idle_calls = 0;
    /// The number of polls since the thread last waited, or transferred more than a wake-up.
    int spins = 0;
    /// The number of further stops at a clock for which it may be calibrating itself. It is not set
    /// before the thread's first getcpu(). See ThreadLoop::reads_of_clock().
    std::optional<int> calibration_left = std::nullopt;
    std::set<pid_t> lock_holders = {};  // The processes for whose locks it waits in fcntl().
};

struct FutexWaiter {
    Thread* thread;
    std::int64_t address;
    std::uint32_t expected;
    std::uint32_t bits;  // A wake-up must have one of them.
};

/// A descriptor that the supervisor makes readable. See calls/timers.h.
struct TaggedDescriptor {
    std::int64_t tag;
    int number;  // The number under which the process last had it.
};

/// A timer of setitimer(), timer_create() or timerfd_create(), in virtual time.
struct GuestTimer {
    GuestProcess* process;
    int clock = CLOCK_MONOTONIC;
    int signal = 0;  // The signal that it sends, or 0.
    sigval value = {};
    std::optional<TaggedDescriptor> descriptor = {};
    std::optional<sim::MonotonicInstant> due = {};
    sim::Duration interval = sim::Duration::zero();
    std::uint64_t expirations = 0;  // Those that the last signal or the next read stands for.
};

struct GuestProcess {
    pid_t id;
    os::OwnedDescriptor pidfd;
    std::list<Thread> threads = {};  // Oldest first. Threads that have ended stay in the list.
    std::vector<FutexWaiter> futex_waiters = {};  // In the order in which they began to wait.
    /// False while the process is still a copy of the supervisor, without a clock page.
    bool runs_program = false;
    bool has_called_exec = false;
    bool has_ended = false;
    std::int64_t alarm = 0;  // The key of its interval timer in Guest::timers, or 0.
    std::vector<TaggedDescriptor> signal_descriptors = {};
    os::Trapped traps = os::Trapped::kNothing;
    SignalAction action_of_sigsegv = {};  // See keep_handler_of_sigsegv().

    std::ptrdiff_t living_threads() const;
    /// Returns a duplicate of one of its descriptors, or -1 if that is not open.
    os::OwnedDescriptor duplicate(std::int64_t descriptor) const;
};

struct Guest {
    Supervisor& supervisor;
    const std::string name;
    const std::string disk_folder;  // See Program.
    const Sandbox& sandbox;
    const sim::Random costs;
    sim::Random entropy;
    /// The reading of the monotonic clock when the host boots. It is not zero, which some programs
    /// treat as "never". A copy continues with the clock of its image.
    sim::Duration uptime = sim::Duration::seconds(1000);

    ProgramUsage& usage = supervisor.usage[name];

    /// The processes in the order of their start. start_sandbox() creates the first one.
    std::list<GuestProcess> processes = {};
    sim::Condition changed = {};  // Notified at an exec, the end of a process, or a new timer.
    int exit_status = 0;
    std::optional<std::string> error = {};  // The reason why the program could not be started.
    int threads_started = 0;
    std::uint16_t ports_chosen = 0;
    std::int64_t bytes_mapped = 0;
    std::int64_t bytes_of_stacks = 0;
    std::int64_t connections = 0;
    /// The number of calls since all threads last waited, and the time of the latest call.
    std::int64_t calls_in_a_row = 0;
    sim::Duration called_at = sim::Duration::zero();
    /// The simulated files that belong to real files, by device and inode.
    std::map<std::pair<dev_t, ino_t>, std::shared_ptr<sim::File>> files = {};
    /// The timers and the masks of signalfd(). A key is the id of a timer or the tag of a
    /// descriptor.
    std::map<std::int64_t, GuestTimer> timers = {};
    std::map<std::int64_t, std::uint64_t> signal_masks = {};
    std::int64_t last_key = 0;
    /// The real time since the last call of Supervisor::is_asked_to_stop(), and since its first
    /// yes.
    os::Stopwatch since_check{os::Stopwatch::kCoarse};
    std::optional<os::Stopwatch> since_request_to_stop = {};

    /// Adds a sentence to Supervisor::unsupported. `what` continues the name of the program.
    void report(std::string_view what) const;
};

/// Returns the real CPU time of a process. The id 0 stands for this process.
sim::Duration cpu_time_of(pid_t process);

GuestProcess& add_process(Guest& guest, pid_t id);
/// Kills the process unless it has ended, and waits for it. The first process takes all the others
/// with it.
void end_process(Guest& guest, GuestProcess& process);

/// Makes each thread check whether it has a signal before it goes on waiting.
void announce_signal(Guest& guest);
/// Wakes the threads whose futex no longer has the value that they expect. This covers the wake-ups
/// that cannot be matched by address: those from another process, and those from the kernel.
void wake_changed_futexes(GuestProcess& process);

}  // namespace assize::supervisor
