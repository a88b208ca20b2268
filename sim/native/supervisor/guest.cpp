#include "sim/native/supervisor/guest.h"

#include <fmt/format.h>
#include <sys/syscall.h>

#include <algorithm>
#include <ctime>

#include "sim/containers.h"

namespace assize::supervisor {

sim::Random& Thread::costs_of(std::int64_t call) {
    if (sim::Random* known = sim::lookup(costs, call)) return *known;
    return costs.emplace(call, random.split("call", static_cast<std::uint64_t>(call)))
        .first->second;
}

std::ptrdiff_t GuestProcess::living_threads() const {
    return std::ranges::count_if(threads, [](const Thread& each) { return each.tracee.id() != 0; });
}

void Guest::report(std::string_view what) const {
    supervisor.unsupported.insert(fmt::format("{} {}", name, what));
}

os::OwnedDescriptor GuestProcess::duplicate(std::int64_t descriptor) const {
    return os::OwnedDescriptor(
        static_cast<int>(syscall(SYS_pidfd_getfd, pidfd.get(), descriptor, 0)));
}

sim::Duration cpu_time_of(pid_t process) {
    timespec used{};
    if (clockid_t clock{}; clock_getcpuclockid(process, &clock) == 0) clock_gettime(clock, &used);
    return sim::Duration::seconds(used.tv_sec) + sim::Duration::nanoseconds(used.tv_nsec);
}

GuestProcess& add_process(Guest& guest, pid_t id) {
    guest.supervisor.running.insert(id);
    guest.processes.push_back(
        {id, os::OwnedDescriptor(static_cast<int>(syscall(SYS_pidfd_open, id, 0)))});
    return guest.processes.back();
}

void end_process(Guest& guest, GuestProcess& process) {
    if (std::exchange(process.has_ended, true)) return;
    // The first process cannot end before the others have been reaped.
    if (&process == &guest.processes.front()) {
        for (GuestProcess& other : guest.processes) end_process(guest, other);
    }
    const sim::Duration used = cpu_time_of(process.id);
    guest.supervisor.cpu_time += used;
    guest.usage.cpu_time += used;
    guest.supervisor.running.erase(process.id);
    syscall(SYS_pidfd_send_signal, process.pidfd.get(), SIGKILL, nullptr, 0);
    for (auto thread = process.threads.rbegin(); thread != process.threads.rend(); ++thread) {
        thread->tracee.reap();
        thread->woken.notify_all();
    }
    process.pidfd = os::OwnedDescriptor();
    guest.changed.notify_all();
    announce_signal(guest);  // Its parent gets SIGCHLD.
}

void announce_signal(Guest& guest) {
    for (GuestProcess& process : guest.processes) {
        for (Thread& thread : process.threads) {
            thread.may_have_signal = true;
            thread.woken.notify_all();
        }
    }
}

void wake_changed_futexes(GuestProcess& process) {
    std::erase_if(process.futex_waiters, [](const FutexWaiter& waiter) {
        Thread& thread = *waiter.thread;
        if (thread.tracee.read<std::uint32_t>(waiter.address) == waiter.expected) return false;
        thread.woken.notify_all();
        return true;
    });
}

}  // namespace assize::supervisor
