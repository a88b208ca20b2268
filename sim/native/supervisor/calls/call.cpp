#include "sim/native/supervisor/calls/call.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <deque>
#include <map>

#include "sim/native/os/input_file.h"
#include "sim/native/supervisor/calls/timers.h"
#include "sim/native/supervisor/linux_calls.h"

namespace assize::supervisor {

namespace {

/// A thread that polls in a loop sleeps longer after each call, up to this time. Otherwise, an idle
/// second would cost tens of thousands of calls.
constexpr sim::Duration kLongestNap = sim::Duration::microseconds(500);

std::uint64_t signals_in(const std::string& status, std::string_view field) {
    return std::strtoull(status_field(status, field).c_str(), nullptr, 16);
}

CallResult note_probe(Call& call) {
    call.guest.supervisor.probes[call.guest.name].emplace(row_of_call(call.number()).name);
    return -ENOSYS;
}

const std::map<std::int64_t, CallRow>& call_table() {
    static const auto kTable = [] {
        std::map<std::int64_t, CallRow> table;
        for (const auto rows :
             {waiting_calls, lock_calls, process_calls, machine_calls, memory_calls, socket_calls,
              file_calls, transfer_calls, timer_calls, signal_calls}) {
            for (const CallRow& row : rows()) table.emplace(row.number, row);
        }
        return table;
    }();
    return kTable;
}

}  // namespace

Call::Call(sim::Fiber& own_fiber, Guest& own_guest, Thread& own_thread)
    : fiber(own_fiber),
      guest(own_guest),
      thread(own_thread),
      memory(own_thread.tracee),
      registers_(memory.registers()) {}

std::int64_t Call::operator[](std::size_t index) const {
    return registers_.*kArgumentRegisters[index];
}

os::OwnedDescriptor Call::duplicate(std::int64_t descriptor) const {
    return thread.process.duplicate(descriptor);
}

std::int64_t Call::execute(std::initializer_list<Change> changes) {
    return execute_as(number(), changes);
}

std::int64_t Call::execute_as(std::int64_t other, std::initializer_list<Change> changes) {
    if (memory.id() == 0) return -EINTR;  // The thread has ended while it waited.
    Registers changed = registers_;
    for (const Change& change : changes) changed.*kArgumentRegisters[change.index] = change.value;
    changed.orig_rax = other;
    if (changes.size() > 0 || other != number()) memory.set_registers(changed);
    was_executed_ = true;
    const Stop stop = memory.step();
    if (stop == Stop::kStep) return memory.registers().rax;
    if (stop != Stop::kExit)
        guest.report(fmt::format("was killed, because {} did not return", row_of_call(other).name));
    end_process(guest, thread.process);
    return -EINTR;
}

CallResult Call::repeat() {
    registers_.rip -= 2;  // The length of the instruction `syscall`.
    return number();
}

void Call::set_result(std::int64_t result) {
    Registers changed = registers_;
    changed.rax = result;
    if (!was_executed_) changed.orig_rax = -1;  // Makes the kernel skip the call.
    memory.set_registers(changed);
}

std::uint64_t Call::pending_signals() const {
    const std::string status = os::read_whole_file(memory.proc("status")).value_or("");
    return signals_in(status, "SigPnd") | signals_in(status, "ShdPnd");
}

bool Call::has_default_action(int signal) const {
    const std::string status = os::read_whole_file(memory.proc("status")).value_or("");
    return ((signals_in(status, "SigCgt") | signals_in(status, "SigIgn")) >> (signal - 1) & 1) == 0;
}

// A stopped thread takes no signal, so the supervisor has to look for pending ones.
bool Call::has_signal(std::int64_t mask) {
    if (memory.id() == 0) return true;
    if (!thread.may_have_signal && mask == 0) return false;
    const std::string status = os::read_whole_file(memory.proc("status")).value_or("");
    const auto set = [&](std::string_view name) { return signals_in(status, name); };
    constexpr unsigned long long kIgnoredByDefault =
        1 << (SIGCHLD - 1) | 1 << (SIGURG - 1) | 1 << (SIGWINCH - 1) | 1 << (SIGCONT - 1);
    const auto blocked = mask != 0 ? memory.read<unsigned long long>(mask) : set("SigBlk");
    const auto ignored = set("SigIgn") | (kIgnoredByDefault & ~set("SigCgt"));
    return thread.may_have_signal = ((set("SigPnd") | set("ShdPnd")) & ~blocked & ~ignored) != 0;
}

Waited Call::wait(sim::Deadline deadline, const std::function<bool()>& is_ready,
                  std::int64_t mask) {
    const bool is_poll = deadline.instant() <= fiber.now();
    if (!is_poll) {
        thread.idle_calls = 0;
    } else {
        const auto nap = sim::Duration::microseconds(1 << std::min(thread.idle_calls++, 20));
        deadline = fiber.after(std::min(nap, kLongestNap));
    }
    for (bool is_over = false;;
         is_over = thread.woken.wait(fiber, deadline) != sim::Wake::kSignalled) {
        if (is_ready()) {
            thread.idle_calls = 0;
            return Waited::kReady;
        }
        if (has_signal(mask)) return Waited::kInterrupted;
        guest.usage.timeouts += is_over && !is_poll ? 1 : 0;
        if (is_over) return Waited::kTimedOut;
        thread.spins = 0;
    }
}

Waited Call::wait(sim::Deadline deadline, std::vector<pollfd> descriptors, std::int64_t mask) {
    std::erase_if(descriptors, [](const pollfd& each) { return each.fd < 0; });
    std::vector<os::OwnedDescriptor> copies;
    for (pollfd& each : descriptors) {
        each.fd = copies.emplace_back(duplicate(each.fd)).get();
        if (each.fd < 0) return Waited::kReady;
    }
    std::deque<EventLoop::Watch> watches;
    // A poll only naps, and looks again afterwards. That saves two system calls for each watch.
    const bool needs_watches = deadline.instant() > fiber.now();
    const auto is_ready = [&] {
        update_signal_descriptors(*this);
        if (poll(descriptors.data(), descriptors.size(), 0) > 0) return true;
        while (needs_watches && watches.size() < copies.size())
            watches.emplace_back(guest.supervisor.loop, copies[watches.size()].get(),
                                 &thread.woken);
        return false;
    };
    return wait(deadline, is_ready, mask);
}

sim::Deadline Call::deadline_of(const os::OwnedDescriptor& copy, short events) const {
    timeval limit{};
    socklen_t size = sizeof limit;
    getsockopt(copy.get(), SOL_SOCKET, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &limit, &size);
    const auto time =
        sim::Duration::seconds(limit.tv_sec) + sim::Duration::microseconds(limit.tv_usec);
    return time == sim::Duration::zero() ? sim::Deadline::never() : fiber.after(time);
}

bool Call::await_descriptor(const os::OwnedDescriptor& copy, short events) {
    // After a signal, the real call does not block either.
    return !is_blocking(copy) ||
           wait(deadline_of(copy, events), {{as_int(0), events, 0}}) != Waited::kTimedOut;
}

CallRow row_of_call(std::int64_t number) {
    if (const CallRow* row = sim::lookup(call_table(), number)) return *row;
    const LinuxCall* known = sim::lookup(linux_calls(), number);
    if (!known) return {static_cast<int>(number), "unknown", pretend_missing};
    return {static_cast<int>(number), known->name, known->is_optional ? note_probe : reject_call};
}

bool is_blocking(const os::OwnedDescriptor& file) {
    return (fcntl(file.get(), F_GETFL) & O_NONBLOCK) == 0;
}

std::int64_t without_blocking(const os::OwnedDescriptor& file,
                              const std::function<std::int64_t()>& action) {
    const int flags = fcntl(file.get(), F_GETFL);
    fcntl(file.get(), F_SETFL, flags | O_NONBLOCK);
    const std::int64_t result = action();
    fcntl(file.get(), F_SETFL, flags);
    return result;
}

CallResult pretend_missing(Call&) {
    return -ENOSYS;
}

CallResult reject_call(Call& call) {
    call.guest.report(fmt::format("made the system call {}, which is not supported",
                                  row_of_call(call.number()).name));
    return -ENOSYS;
}

}  // namespace assize::supervisor
