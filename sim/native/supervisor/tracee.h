#pragma once

#include <sys/types.h>

#include <array>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/time.h"

namespace assize::supervisor {

/// The registers of x86-64, in the order of Linux's `user_regs_struct`. The struct is repeated here
/// so that this folder also compiles on other architectures.
struct Registers {
    std::int64_t r15, r14, r13, r12, rbp, rbx, r11, r10, r9, r8, rax, rcx, rdx, rsi, rdi, orig_rax,
        rip, cs, eflags, rsp, ss, fs_base, gs_base, ds, es, fs, gs;
};

/// The registers with the arguments of a system call.
inline constexpr std::array kArgumentRegisters{&Registers::rdi, &Registers::rsi, &Registers::rdx,
                                               &Registers::r10, &Registers::r8,  &Registers::r9};

/// The part of a thread that the kernel keeps in the processor.
/// Departs: The upper halves of the vector registers are left out. They do not survive a function
/// call, and so not the C library's wrapper of a system call.
struct ThreadState {
    Registers registers;
    std::array<char, 512> floats;  // In the format of the instruction fxsave.
    std::uint64_t blocked_signals;
};

/// The kernel's `struct sigaction`. The first member is the handler, or 0 for the default action.
using SignalAction = std::array<std::int64_t, 4>;

/// The reason why a thread has stopped.
enum class Stop : std::uint8_t {
    kCall,    // It is about to make a system call that the filter traps.
    kStep,    // It has reached the start or the end of a system call, after Tracee::step().
    kNew,     // It has just been created.
    kChild,   // It has created the thread or process whose id is in Tracee::message().
    kVfork,   // As kChild, but it must not continue before the child has called exec or has ended.
    kExec,    // It has loaded a new program.
    kSignal,  // It is about to receive Tracee::signal().
    kExit,    // It is ending, with the status in Tracee::message().
    kAsleep,  // It was waiting in a system call that the filter does not trap.
    kBusy,    // It has used too much CPU time since its last stop.
};

/// Lets Tracee notice a thread that does not stop. While this object exists, a timer sends a signal
/// to the calling thread. Calls that the kernel never restarts, such as poll(), can then fail with
/// EINTR. Only one such object may exist at a time.
class Watchdog {
public:
    Watchdog();
    ~Watchdog();
    Watchdog(const Watchdog&) = delete;
    Watchdog& operator=(const Watchdog&) = delete;

private:
    timer_t timer_{};
};

/// One thread that this thread traces with ptrace(2). It is stopped between the calls of this
/// class. After reap(), no function has an effect.
class Tracee {
public:
    /// Gets the CPU time since the thread's last stop. Returns true to stop it with Stop::kBusy.
    using IsTooLong = std::function<bool(sim::Duration)>;

    explicit Tracee(pid_t id, IsTooLong is_too_long = {})
        : id_(id), is_too_long_(std::move(is_too_long)) {}

    /// Returns the id in the PID namespace of the supervisor, or 0 after reap().
    pid_t id() const { return id_; }

    /// Runs the thread until its next stop, and delivers `signal` first unless it is 0.
    Stop resume(int signal = 0);
    /// Like resume(), but also stops at the start and at the end of every system call.
    Stop step();
    /// Waits for a thread that is already running.
    Stop await_stop();
    /// Lets the other threads of the process end during the next resume(). A call of exec kills
    /// them, and then waits until their tracer has noticed.
    void expect_exec() { expects_exec_ = true; }
    /// Lets a thread that is ending or was killed finish, and waits for it.
    /// Requires: If this is the first thread of its process, the others have been reaped.
    void reap();

    int signal() const { return signal_; }
    /// Returns the value that belongs to the last stop. An exit status is in the form of wait(2).
    int message() const { return message_; }

    /// Returns and forgets the errno of the first access to the thread that has failed, or 0. It is
    /// EFAULT for a bad address, and ENOEXEC for a 32-bit program. An access to a thread that has
    /// been killed is no failure, because its next stop is Stop::kExit.
    int take_error() { return std::exchange(error_, 0); }

    Registers registers() const;
    void set_registers(const Registers& registers) const;
    ThreadState state() const;
    void set_state(const ThreadState& state) const;

    /// These functions access the thread's memory. Bytes that cannot be read are zero. A null
    /// address, and a read that only ends outside the memory, are no failures.
    std::string read_bytes(std::int64_t address, std::size_t size) const;
    std::string read_text(std::int64_t address) const;
    void write_bytes(std::int64_t address, std::string_view bytes) const;
    template <class Value>
    Value read(std::int64_t address) const {
        Value value{};
        copy_from(address, &value, sizeof value);
        return value;
    }
    /// Does nothing if the address is null, as the optional results of system calls require.
    template <class Value>
    void write(std::int64_t address, const Value& value) const {
        if (address != 0)
            write_bytes(address, {reinterpret_cast<const char*>(&value), sizeof value});
    }
    /// Replaces eight bytes, even in read-only memory, and returns their old value.
    std::int64_t exchange_code(std::int64_t address, std::int64_t code) const;

    /// Returns the path of an entry in the thread's folder of /proc.
    std::string proc(std::string_view entry) const;

private:
    /// Records errno for take_error() if `result` is negative. Returns true otherwise.
    bool check(long result) const;
    void copy_from(std::int64_t address, void* to, std::size_t size) const;
    Stop stop_of(int status);

    pid_t id_;
    IsTooLong is_too_long_;
    mutable int error_ = 0;
    int signal_ = 0;
    int message_ = 0;
    bool expects_exec_ = false;
    Stop interruption_ = Stop::kNew;  // The meaning of the next PTRACE_EVENT_STOP.
};

/// Returns the text after "NAME:" in the content of /proc/PID/status, up to the end of the line.
std::string status_field(const std::string& status, std::string_view name);

}  // namespace assize::supervisor
