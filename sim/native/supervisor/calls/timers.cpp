#include "sim/native/supervisor/calls/timers.h"

#include <fmt/format.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

namespace assize::supervisor {

namespace {

/// A timer fires at most this often. It still counts all its expirations.
constexpr sim::Duration kTimerResolution = sim::Duration::microseconds(250);

/// Returns false if no process has the timer any more.
bool fire(Guest& guest, std::int64_t key, GuestTimer& timer, std::uint64_t expirations) {
    if (timer.descriptor) {
        os::OwnedDescriptor found = find_tagged(*timer.process, *timer.descriptor);
        for (GuestProcess& other : guest.processes) {
            if (found.get() >= 0) break;
            timer.process = &other;
            found = find_tagged(other, *timer.descriptor);
        }
        if (found.get() < 0) return false;
        timer.expirations = expirations + (is_readable(found) ? timer.expirations : 0);
        make_readable(guest, found, timer.expirations);
        return true;
    }
    if (timer.process->has_ended) return false;
    timer.expirations = expirations;
    siginfo_t info{};
    info.si_signo = timer.signal;
    info.si_code = SI_TIMER;
    info.si_timerid = static_cast<int>(key);
    info.si_value = timer.value;
    syscall(SYS_pidfd_send_signal, timer.process->pidfd.get(), timer.signal, &info, 0);
    if (timer.signal == SIGKILL) end_process(guest, *timer.process);
    announce_signal(guest);
    return true;
}

}  // namespace

std::int64_t tag_of(const os::OwnedDescriptor& descriptor) {
    itimerspec setting{};
    return timerfd_gettime(descriptor.get(), &setting) == 0 ? setting.it_interval.tv_sec : 0;
}

bool set_tag(const os::OwnedDescriptor& descriptor, std::int64_t tag) {
    const itimerspec setting{.it_interval = {tag, 0}, .it_value = {}};
    return timerfd_settime(descriptor.get(), 0, &setting, nullptr) == 0;
}

bool is_readable(const os::OwnedDescriptor& descriptor) {
    pollfd polled{descriptor.get(), POLLIN, 0};
    return poll(&polled, 1, 0) > 0;
}

void make_readable(const Guest& guest, const os::OwnedDescriptor& descriptor, std::uint64_t count) {
    constexpr auto kSetTicks = _IOW('T', 0, std::uint64_t);  // TFD_IOC_SET_TICKS
    if (ioctl(descriptor.get(), kSetTicks, &count) != 0)
        guest.report(
            "used a timerfd or a signalfd, which needs CONFIG_CHECKPOINT_RESTORE in Linux");
}

os::OwnedDescriptor find_tagged(const GuestProcess& process, TaggedDescriptor& wanted) {
    if (process.has_ended) return os::OwnedDescriptor();
    if (auto same = process.duplicate(wanted.number); tag_of(same) == wanted.tag) return same;
    std::error_code ignored;
    for (const auto& each :
         std::filesystem::directory_iterator(fmt::format("/proc/{}/fd", process.id), ignored)) {
        wanted.number = std::atoi(each.path().filename().c_str());
        if (auto other = process.duplicate(wanted.number); tag_of(other) == wanted.tag)
            return other;
    }
    return os::OwnedDescriptor();
}

sim::Deadline fire_timers(Guest& guest, sim::MonotonicInstant now) {
    auto next = sim::MonotonicInstant::never();
    for (auto& [key, timer] : guest.timers) {
        if (timer.due && *timer.due <= now) {
            const bool repeats = timer.interval > sim::Duration::zero();
            const std::int64_t count = repeats ? (now - *timer.due) / timer.interval + 1 : 1;
            timer.due = *timer.due + timer.interval * count;
            if (!fire(guest, key, timer, static_cast<std::uint64_t>(count)) || !repeats)
                timer.due.reset();
        }
        if (timer.due) next = std::min(next, *timer.due);
    }
    return sim::Deadline::at(std::max(next, now + kTimerResolution));
}

}  // namespace assize::supervisor
