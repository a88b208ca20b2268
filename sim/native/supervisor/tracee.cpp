#include "sim/native/supervisor/tracee.h"

#include <elf.h>
#include <fmt/format.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdlib>
#include <optional>
#include <utility>

#include "sim/native/os/input_file.h"

namespace assize::supervisor {

namespace {

constexpr long kWatchdogPeriodNs = 100'000'000;

int watchdog_signal() {
    return SIGRTMIN + 3;
}

// The signal must interrupt only waitpid(), but blocking it around each call would cost a tenth of
// a stop. So it normally restarts system calls, and its handler turns that off during a wait.
volatile std::sig_atomic_t is_awaiting_stop = 0;
volatile std::sig_atomic_t is_watchdog_armed = 0;

void arm_watchdog(bool is_armed) {
    struct sigaction action{};
    action.sa_handler = [](int) {
        if (is_awaiting_stop != 0 && is_watchdog_armed == 0) arm_watchdog(true);
    };
    action.sa_flags = is_armed ? 0 : SA_RESTART;
    is_watchdog_armed = is_armed ? 1 : 0;
    sigaction(watchdog_signal(), &action, nullptr);
}

}  // namespace

Watchdog::Watchdog() {
    arm_watchdog(false);
    sigset_t only;
    sigemptyset(&only);
    sigaddset(&only, watchdog_signal());
    sigprocmask(SIG_UNBLOCK, &only, nullptr);
    sigevent event{};
    event.sigev_notify = SIGEV_THREAD_ID;
    event.sigev_signo = watchdog_signal();
    event._sigev_un._tid = gettid();
    timer_create(CLOCK_MONOTONIC, &event, &timer_);
    const itimerspec period{{0, kWatchdogPeriodNs}, {0, kWatchdogPeriodNs}};
    timer_settime(timer_, 0, &period, nullptr);
}

Watchdog::~Watchdog() {
    timer_delete(timer_);
}

bool Tracee::check(long result) const {
    if (result < 0 && errno != ESRCH && error_ == 0) error_ = errno;
    return result >= 0;
}

Stop Tracee::resume(int signal) {
    check(ptrace(PTRACE_CONT, id_, nullptr, long{signal}));
    return await_stop();
}

Stop Tracee::step() {
    check(ptrace(PTRACE_SYSCALL, id_, nullptr, nullptr));
    return await_stop();
}

// A thread is interrupted only when it certainly does not stop by itself. An interruption can
// restart a system call, so it must not depend on how busy the machine is.
Stop Tracee::await_stop() {
    std::optional<std::int64_t> cpu_ns_at_first;
    const pid_t awaited = std::exchange(expects_exec_, false) ? -1 : id_;
    while (id_ != 0) {
        int status = 0;
        is_awaiting_stop = 1;
        const pid_t stopped = waitpid(awaited, &status, __WALL | __WNOTHREAD);
        const int error = errno;
        is_awaiting_stop = 0;
        if (is_watchdog_armed != 0) arm_watchdog(false);
        if (stopped == id_) return stop_of(status);
        if (stopped > 0) {
            check(ptrace(PTRACE_CONT, stopped, nullptr, nullptr));
            continue;
        }
        const std::string state =
            status_field(os::read_whole_file(proc("status")).value_or(""), "State");
        if (error != EINTR || state.starts_with('Z')) break;
        const std::int64_t cpu_ns =
            std::atoll(os::read_whole_file(proc("schedstat")).value_or("").c_str());
        const bool is_asleep = state.starts_with('S') && cpu_ns_at_first;
        if (!cpu_ns_at_first) cpu_ns_at_first = cpu_ns;
        const auto used = sim::Duration::nanoseconds(cpu_ns - *cpu_ns_at_first);
        if (!is_asleep && !(is_too_long_ && is_too_long_(used))) continue;
        interruption_ = is_asleep ? Stop::kAsleep : Stop::kBusy;
        check(ptrace(PTRACE_INTERRUPT, id_, nullptr, nullptr));
    }
    message_ = SIGKILL;  // Something outside the supervisor has killed the process.
    return Stop::kExit;
}

Stop Tracee::stop_of(int status) {
    if (!WIFSTOPPED(status)) {
        message_ = status;
        return Stop::kExit;
    }
    const int event = status >> 16;
    signal_ = WSTOPSIG(status);
    if (event == PTRACE_EVENT_SECCOMP) return Stop::kCall;
    if (event == 0) return signal_ == (SIGTRAP | 0x80) ? Stop::kStep : Stop::kSignal;
    unsigned long message = 0;
    check(ptrace(PTRACE_GETEVENTMSG, id_, nullptr, &message));
    message_ = static_cast<int>(message);
    switch (event) {
        case PTRACE_EVENT_STOP: return std::exchange(interruption_, Stop::kNew);
        case PTRACE_EVENT_VFORK: return Stop::kVfork;
        case PTRACE_EVENT_EXEC: return Stop::kExec;
        case PTRACE_EVENT_EXIT: return Stop::kExit;
        default: return Stop::kChild;
    }
}

void Tracee::reap() {
    while (id_ != 0) {
        check(ptrace(PTRACE_CONT, id_, nullptr, nullptr));
        int status = 0;
        if (waitpid(id_, &status, __WALL) < 0 ? errno != EINTR : !WIFSTOPPED(status)) id_ = 0;
    }
}

Registers Tracee::registers() const {
    Registers registers{};
    iovec all{&registers, sizeof registers};
    check(ptrace(PTRACE_GETREGSET, id_, long{NT_PRSTATUS}, &all));
    if (all.iov_len != sizeof registers) error_ = ENOEXEC;
    return registers;
}

void Tracee::set_registers(const Registers& registers) const {
    iovec all{const_cast<Registers*>(&registers), sizeof registers};
    check(ptrace(PTRACE_SETREGSET, id_, long{NT_PRSTATUS}, &all));
}

ThreadState Tracee::state() const {
    ThreadState state{.registers = registers(), .floats = {}, .blocked_signals = 0};
    iovec floats{state.floats.data(), state.floats.size()};
    check(ptrace(PTRACE_GETREGSET, id_, long{NT_PRFPREG}, &floats));
    check(ptrace(PTRACE_GETSIGMASK, id_, sizeof state.blocked_signals, &state.blocked_signals));
    return state;
}

void Tracee::set_state(const ThreadState& state) const {
    set_registers(state.registers);
    iovec floats{const_cast<char*>(state.floats.data()), state.floats.size()};
    check(ptrace(PTRACE_SETREGSET, id_, long{NT_PRFPREG}, &floats));
    check(ptrace(PTRACE_SETSIGMASK, id_, sizeof state.blocked_signals, &state.blocked_signals));
}

void Tracee::copy_from(std::int64_t address, void* to, std::size_t size) const {
    const iovec own{to, size};
    const iovec other{reinterpret_cast<void*>(address), size};
    if (address != 0) check(process_vm_readv(id_, &own, 1, &other, 1, 0));
}

std::string Tracee::read_bytes(std::int64_t address, std::size_t size) const {
    std::string bytes(size, '\0');
    copy_from(address, bytes.data(), size);
    return bytes;
}

std::string Tracee::read_text(std::int64_t address) const {
    return read_bytes(address, PATH_MAX).c_str();
}

void Tracee::write_bytes(std::int64_t address, std::string_view bytes) const {
    const iovec own{const_cast<char*>(bytes.data()), bytes.size()};
    const iovec other{reinterpret_cast<void*>(address), bytes.size()};
    if (address == 0) return;
    const ssize_t size = process_vm_writev(id_, &own, 1, &other, 1, 0);
    if (check(size) && size != std::ssize(bytes)) error_ = EFAULT;
}

std::int64_t Tracee::exchange_code(std::int64_t address, std::int64_t code) const {
    const auto old = read<std::int64_t>(address);
    check(ptrace(PTRACE_POKETEXT, id_, address, code));
    return old;
}

std::string Tracee::proc(std::string_view entry) const {
    return fmt::format("/proc/{0}/task/{0}/{1}", id_, entry);
}

std::string status_field(const std::string& status, std::string_view name) {
    const std::size_t found = status.find(fmt::format("\n{}:\t", name));
    if (found == std::string::npos) return "";
    const std::size_t begin = found + name.size() + 3;
    return status.substr(begin, status.find('\n', begin) - begin);
}

}  // namespace assize::supervisor
