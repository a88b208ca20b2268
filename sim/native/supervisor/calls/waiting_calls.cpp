// The system calls that wait for a time, a futex, or several descriptors.

#include <linux/futex.h>
#include <sys/select.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "sim/native/supervisor/calls/call.h"
#include "sim/native/supervisor/clock_page.h"
#include "sim/scope_exit.h"

namespace assize::supervisor {

namespace {

constexpr int kFutex = 202;

/// Converts the timespec at `address` to a deadline. The time is relative unless `clock` is given.
/// For a timeval, `unit` is 1000.
/// Departs: A later jump of the wall clock does not move an absolute deadline.
sim::Deadline deadline_at(const Call& call, std::int64_t address,
                          std::optional<int> clock = std::nullopt, std::int64_t unit = 1) {
    constexpr std::int64_t kSecondsOfNever = 8'000'000'000;
    const auto time =
        address != 0 ? call.memory.read<timespec>(address) : timespec{kSecondsOfNever, 0};
    if (time.tv_sec >= kSecondsOfNever) return sim::Deadline::never();
    const auto given =
        sim::Duration::seconds(time.tv_sec) + sim::Duration::nanoseconds(time.tv_nsec * unit);
    return call.fiber.after(clock ? given - call.clock(*clock) : given);
}

sim::Deadline deadline_in_ms(const Call& call, std::size_t argument) {
    const int ms = call.as_int(argument);
    return ms < 0 ? sim::Deadline::never() : call.fiber.after(sim::Duration::milliseconds(ms));
}

CallResult sleep_until(Call& call, sim::Deadline deadline, std::int64_t remainder = 0) {
    if (call.wait(deadline, [] { return false; }) == Waited::kTimedOut) return 0;
    const sim::Duration left = deadline.instant() - call.fiber.now();
    call.memory.write(remainder, to_timespec(std::max(left, sim::Duration::zero())));
    return -EINTR;
}

CallResult yield_processor(Call& call) {
    sleep_until(call, call.fiber.after(sim::Duration::zero()));
    return 0;
}

CallResult sleep_on_clock(Call& call) {
    if ((call[1] & TIMER_ABSTIME) == 0)
        return sleep_until(call, deadline_at(call, call[2]), call[3]);
    return sleep_until(call, deadline_at(call, call[2], call.as_int(0)));
}

std::uint32_t bits_of_futex(const Call& call) {
    const int command = call.as_int(1) & FUTEX_CMD_MASK;
    const bool has_bits = command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET;
    return has_bits ? static_cast<std::uint32_t>(call[5]) : FUTEX_BITSET_MATCH_ANY;
}

CallResult wait_on_futex(Call& call, sim::Deadline deadline) {
    const auto expected = static_cast<std::uint32_t>(call[2]);
    if (call.memory.read<std::uint32_t>(call[0]) != expected) return -EAGAIN;
    std::vector<FutexWaiter>& waiters = call.thread.process.futex_waiters;
    const auto is_own = [&](const FutexWaiter& each) { return each.thread == &call.thread; };
    waiters.push_back({&call.thread, call[0], expected, bits_of_futex(call)});
    const sim::ScopeExit at_end([&] { std::erase_if(waiters, is_own); });
    const Waited waited =
        call.wait(deadline, [&] { return std::ranges::none_of(waiters, is_own); });
    return waited == Waited::kReady ? 0 : waited == Waited::kTimedOut ? -ETIMEDOUT : -EINTR;
}

/// A thread that polls in a loop may make all its calls inside a lock. It would always take that
/// lock again before a waiter runs, which no real scheduler keeps up for long.
void let_waiters_run(Call& call) {
    constexpr int kPollsOfBusyLoop = 8;
    if (call.thread.idle_calls + call.thread.spins >= kPollsOfBusyLoop)
        call.fiber.sleep(sim::Duration::microseconds(1));
}

CallResult wake_futex(Call& call, int most) {
    int woken = 0;
    std::erase_if(call.thread.process.futex_waiters, [&](const FutexWaiter& each) {
        if (each.address != call[0] || (each.bits & bits_of_futex(call)) == 0 || woken >= most)
            return false;
        each.thread->woken.notify_all();
        return ++woken > 0;
    });
    if (woken == 0 && (call[1] & FUTEX_PRIVATE_FLAG) == 0) {
        for (GuestProcess& process : call.guest.processes) wake_changed_futexes(process);
    }
    if (woken == 0) return kExecute;  // The kernel has no waiter either, and its answer is cheaper.
    let_waiters_run(call);
    return woken;
}

// A program must expect spurious wake-ups, so a requeue simply wakes all waiters.
CallResult use_futex(Call& call) {
    const int clock = (call[1] & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    switch (call.as_int(1) & FUTEX_CMD_MASK) {
        case FUTEX_WAIT: return wait_on_futex(call, deadline_at(call, call[3]));
        case FUTEX_WAIT_BITSET: return wait_on_futex(call, deadline_at(call, call[3], clock));
        case FUTEX_WAKE:
        case FUTEX_WAKE_BITSET: return wake_futex(call, call.as_int(2));
        case FUTEX_REQUEUE:
        case FUTEX_CMP_REQUEUE: return wake_futex(call, INT32_MAX);
        default:
            call.guest.report(
                "used a futex with priority inheritance or FUTEX_WAKE_OP, which is not supported");
    }
    return -ENOSYS;
}

/// A thread may poll this often without any transfer before it counts as spinning.
constexpr int kFreeSpins = 100;
constexpr sim::Duration kLongestSpinStep = sim::Duration::milliseconds(10);

void slow_down_if_spinning(Call& call) {
    if (++call.thread.spins <= kFreeSpins) return;
    const auto step = sim::Duration::microseconds(50) * (call.thread.spins - kFreeSpins);
    call.fiber.sleep(std::min(step, kLongestSpinStep));
}

// In the next three functions, the real call runs if a descriptor is ready or a signal is pending,
// because it then returns at once.

CallResult wait_in_epoll(Call& call, sim::Deadline deadline, std::int64_t mask) {
    slow_down_if_spinning(call);
    const Waited waited = call.wait(deadline, {{call.as_int(0), POLLIN, 0}}, mask);
    return waited == Waited::kTimedOut ? 0 : kExecute;
}

CallResult wait_in_poll(Call& call, sim::Deadline deadline, std::int64_t mask) {
    slow_down_if_spinning(call);
    constexpr std::int64_t kMaxDescriptors = 4096;
    if (call[1] < 0 || call[1] > kMaxDescriptors) return -EINVAL;
    std::vector<pollfd> all;
    for (std::int64_t i = 0; i < call[1]; ++i)
        all.push_back(call.memory.read<pollfd>(call[0] + 8 * i));
    const Waited waited = call.wait(deadline, all, mask);
    if (waited != Waited::kTimedOut)
        return waited == Waited::kReady || mask != 0 ? kExecute : -EINTR;
    for (pollfd& each : all) each.revents = 0;
    call.memory.write_bytes(call[0], {reinterpret_cast<const char*>(all.data()), 8 * all.size()});
    return 0;
}

CallResult wait_in_select(Call& call, std::int64_t unit, std::int64_t mask) {
    slow_down_if_spinning(call);
    const int count = std::clamp(call.as_int(0), 0, FD_SETSIZE);
    const auto bytes = static_cast<std::size_t>(count + 63) / 64 * 8;
    constexpr short kEvents[] = {POLLIN, POLLOUT, POLLPRI};
    std::vector<pollfd> all;
    for (std::size_t set = 0; set < 3; ++set) {
        const std::string bits = call.memory.read_bytes(call[set + 1], bytes);
        for (int each = 0; each < count; ++each) {
            if ((bits[static_cast<std::size_t>(each / 8)] >> each % 8 & 1) != 0)
                all.push_back({each, kEvents[set], 0});
        }
    }
    const Waited waited = call.wait(deadline_at(call, call[4], std::nullopt, unit), all, mask);
    // Without a timeout, the kernel does not write the real time that is left to the program.
    if (waited == Waited::kReady) return call.execute({{4, 0}});
    if (waited == Waited::kInterrupted) return mask != 0 ? call.execute({{4, 0}}) : -EINTR;
    for (std::size_t set = 1; set <= 3; ++set)
        call.memory.write_bytes(call[set], std::string(bytes, '\0'));
    call.memory.write(call[4], timespec{});
    return 0;
}

CallResult wait_for_signal(Call& call, std::int64_t mask) {
    call.wait(sim::Deadline::never(), [] { return false; }, mask);
    return kExecute;
}

CallResult take_signal(Call& call) {
    const auto wanted = call.memory.read<std::uint64_t>(call[0]);
    const Waited waited = call.wait(deadline_at(call, call[2]),
                                    [&] { return (call.pending_signals() & wanted) != 0; });
    return waited == Waited::kReady ? kExecute : waited == Waited::kTimedOut ? -EAGAIN : -EINTR;
}

}  // namespace

bool wakes_nobody(const Call& call) {
    return call.number() == kFutex && call.as_int(1) == FUTEX_WAKE_PRIVATE &&
           !sim::find_by(call.thread.process.futex_waiters, call[0], &FutexWaiter::address);
}

std::vector<CallRow> waiting_calls() {
    using C = Call&;
    // clang-format off
    return {
        {24, "sched_yield", yield_processor},
        {35, "nanosleep", [](C c) { return sleep_until(c, deadline_at(c, c[0]), c[1]); }},
        {230, "clock_nanosleep", sleep_on_clock},
        {kFutex, "futex", use_futex},
        {232, "epoll_wait", [](C c) { return wait_in_epoll(c, deadline_in_ms(c, 3), 0); }},
        {281, "epoll_pwait", [](C c) { return wait_in_epoll(c, deadline_in_ms(c, 3), c[4]); }},
        {441, "epoll_pwait2", [](C c) { return wait_in_epoll(c, deadline_at(c, c[3]), c[4]); }},
        {7, "poll", [](C c) { return wait_in_poll(c, deadline_in_ms(c, 2), 0); }},
        {271, "ppoll", [](C c) { return wait_in_poll(c, deadline_at(c, c[2]), c[3]); }},
        {23, "select", [](C c) { return wait_in_select(c, 1000, 0); }},
        {270, "pselect6", [](C c) { return wait_in_select(c, 1, c.memory.read<long>(c[5])); }},
        {34, "pause", [](C c) { return wait_for_signal(c, 0); }},
        {130, "rt_sigsuspend", [](C c) { return wait_for_signal(c, c[0]); }},
        {128, "rt_sigtimedwait", take_signal},
    };
    // clang-format on
}

}  // namespace assize::supervisor
