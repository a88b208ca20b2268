// The system calls that set and read timers. See timers.h.

#include <fmt/format.h>
#include <sys/time.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "sim/native/os/input_file.h"
#include "sim/native/supervisor/calls/timers.h"
#include "sim/native/supervisor/clock_page.h"

namespace assize::supervisor {

namespace {

/// The nanoseconds in the small unit of a time. An itimerval has the layout of an itimerspec.
enum TimerUnit : std::int64_t { kOfTimespec = 1, kOfTimeval = 1000 };

itimerspec setting_of(const Call& call, const GuestTimer& timer, TimerUnit unit) {
    const sim::Duration left =
        timer.due ? std::max(*timer.due - call.fiber.now(), sim::Duration::microseconds(1))
                  : sim::Duration::zero();
    itimerspec setting{to_timespec(timer.interval), to_timespec(left)};
    setting.it_interval.tv_nsec /= unit;
    setting.it_value.tv_nsec /= unit;
    return setting;
}

CallResult get_timer(Call& call, const GuestTimer* timer, TimerUnit unit = kOfTimespec) {
    if (!timer) return -EINVAL;
    call.memory.write(call[1], setting_of(call, *timer, unit));
    return 0;
}

/// Arms or disarms the timer. The address of the new setting is in the argument `argument`, and the
/// address for the old one is in the next argument.
/// Departs: A later jump of the wall clock does not move an absolute time.
CallResult set_timer(Call& call, GuestTimer* timer, std::size_t argument, std::int64_t flags,
                     TimerUnit unit = kOfTimespec) {
    constexpr std::int64_t kMaxSeconds = 4'000'000'000;  // Two such times can be added.
    const auto length_of = [&](timespec time) -> std::optional<sim::Duration> {
        if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= 1'000'000'000 / unit)
            return std::nullopt;
        return sim::Duration::seconds(std::min(time.tv_sec, kMaxSeconds)) +
               sim::Duration::nanoseconds(time.tv_nsec * unit);
    };
    const auto given = call.memory.read<itimerspec>(call[argument]);
    const auto value = length_of(given.it_value), interval = length_of(given.it_interval);
    if (!timer || !value || !interval) return -EINVAL;
    call.memory.write(call[argument + 1], setting_of(call, *timer, unit));
    const bool is_absolute = (flags & TIMER_ABSTIME) != 0;
    timer->due = call.fiber.now() + (is_absolute ? *value - call.clock(timer->clock) : *value);
    if (*value == sim::Duration::zero()) timer->due.reset();
    timer->interval = *interval;
    if (timer->descriptor) set_tag(call.duplicate(call[0]), timer->descriptor->tag);
    call.guest.changed.notify_all();
    return 0;
}

GuestTimer* alarm_of(Call& call) {
    GuestProcess& process = call.thread.process;
    if (process.alarm == 0) process.alarm = ++call.guest.last_key;
    const GuestTimer unarmed{.process = &process, .signal = SIGALRM};
    return &call.guest.timers.try_emplace(process.alarm, unarmed).first->second;
}

CallResult set_alarm(Call& call) {
    GuestTimer& timer = *alarm_of(call);
    const timespec left = setting_of(call, timer, kOfTimespec).it_value;
    const auto seconds = static_cast<std::uint32_t>(call[0]);
    timer.due = call.fiber.now() + sim::Duration::seconds(seconds);
    if (seconds == 0) timer.due.reset();
    timer.interval = sim::Duration::zero();
    call.guest.changed.notify_all();
    return left.tv_sec + (left.tv_nsec > 0 ? 1 : 0);
}

CallResult reject_timer(Call& call) {
    call.guest.report("used a timer for CPU time or for a single thread, which is not supported");
    return -ENOSYS;
}

CallResult set_interval_timer(Call& call) {
    if (call.as_int(0) == ITIMER_REAL) return set_timer(call, alarm_of(call), 1, 0, kOfTimeval);
    const timeval value = call.memory.read<itimerval>(call[1]).it_value;
    return value.tv_sec == 0 && value.tv_usec == 0 ? kExecute : reject_timer(call);
}

CallResult get_interval_timer(Call& call) {
    return call.as_int(0) == ITIMER_REAL ? get_timer(call, alarm_of(call), kOfTimeval) : kExecute;
}

CallResult create_timer(Call& call) {
    GuestTimer timer{.process = &call.thread.process, .clock = call.as_int(0), .signal = SIGALRM};
    if (timer.clock < 0 || timer.clock == CLOCK_PROCESS_CPUTIME_ID ||
        timer.clock == CLOCK_THREAD_CPUTIME_ID)
        return reject_timer(call);
    if (call[1] != 0) {
        const auto event = call.memory.read<sigevent>(call[1]);
        if (event.sigev_notify == SIGEV_THREAD_ID) return reject_timer(call);
        timer.signal = event.sigev_notify == SIGEV_NONE ? 0 : event.sigev_signo;
        timer.value = event.sigev_value;
    }
    if (timer.signal < 0 || timer.signal >= NSIG) return -EINVAL;
    call.guest.timers.emplace(++call.guest.last_key, timer);
    call.memory.write(call[2], static_cast<int>(call.guest.last_key));
    return 0;
}

/// Returns the process's timer whose id is in the first argument, or null.
GuestTimer* timer_by_id(Call& call) {
    GuestTimer* timer = sim::lookup(call.guest.timers, call.as_int(0));
    return timer && timer->process == &call.thread.process && !timer->descriptor ? timer : nullptr;
}

CallResult count_overruns(Call& call) {
    const GuestTimer* timer = timer_by_id(call);
    if (!timer) return -EINVAL;
    return std::clamp<std::uint64_t>(timer->expirations, 1, INT32_MAX) - 1;
}

CallResult delete_timer(Call& call) {
    return timer_by_id(call) && call.guest.timers.erase(call.as_int(0)) > 0 ? 0 : -EINVAL;
}

/// Returns the timer of the timerfd in the first argument, or null for any other descriptor.
GuestTimer* timer_by_descriptor(Call& call) {
    const os::OwnedDescriptor descriptor = call.duplicate(call[0]);
    if (tag_of(descriptor) == 0 && set_tag(descriptor, ++call.guest.last_key)) {
        const std::string info =
            os::read_whole_file(call.memory.proc(fmt::format("fdinfo/{}", call.as_int(0))))
                .value_or("");
        const bool is_wall = info.find("\nclockid: 0\n") != info.npos;
        call.guest.timers.emplace(
            call.guest.last_key, GuestTimer{.process = &call.thread.process,
                                            .clock = is_wall ? CLOCK_REALTIME : CLOCK_MONOTONIC,
                                            .descriptor = {{call.guest.last_key, call.as_int(0)}}});
    }
    return sim::lookup(call.guest.timers, tag_of(descriptor));
}

}  // namespace

std::vector<CallRow> timer_calls() {
    using C = Call&;
    return {
        {37, "alarm", set_alarm},
        {38, "setitimer", set_interval_timer},
        {36, "getitimer", get_interval_timer},
        {222, "timer_create", create_timer},
        {223, "timer_settime", [](C c) { return set_timer(c, timer_by_id(c), 2, c[1]); }},
        {224, "timer_gettime", [](C c) { return get_timer(c, timer_by_id(c)); }},
        {225, "timer_getoverrun", count_overruns},
        {226, "timer_delete", delete_timer},
        {286, "timerfd_settime", [](C c) { return set_timer(c, timer_by_descriptor(c), 2, c[1]); }},
        {287, "timerfd_gettime", [](C c) { return get_timer(c, timer_by_descriptor(c)); }},
    };
}

}  // namespace assize::supervisor
