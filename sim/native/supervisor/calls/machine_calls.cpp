// The system calls that would reveal the time, the entropy or the load of the real machine.

#include <sys/resource.h>
#include <sys/sysinfo.h>
#include <sys/times.h>

#include <algorithm>
#include <cerrno>

#include "sim/native/supervisor/calls/call.h"
#include "sim/native/supervisor/clock_page.h"

namespace assize::supervisor {

namespace {

timeval read_timeval(const Call& call, int clock) {
    const timespec time = to_timespec(call.clock(clock));
    return {time.tv_sec, time.tv_nsec / 1000};
}

template <class Value>
CallResult give(Call& call, std::size_t argument, const Value& value, std::int64_t result = 0) {
    call.memory.write(call[argument], value);
    return result;
}

// A program gets here only if it does not use the vDSO, or if it keeps reading the clock in a loop.
void let_clock_advance(Call& call) {
    // Such a loop often waits for the rest of a millisecond, which many short naps make expensive.
    constexpr int kCallsBeforeLongNap = 8;
    Thread& thread = call.thread;
    if (thread.calibration_left > 0) {
        --*thread.calibration_left;
    } else {
        thread.idle_calls = std::max(thread.idle_calls, kCallsBeforeLongNap);
    }
    call.wait(call.fiber.after(sim::Duration::zero()), [] { return false; });
}

CallResult give_clock(Call& call) {
    let_clock_advance(call);
    return give(call, 1, to_timespec(call.clock(call.as_int(0))));
}

CallResult give_date(Call& call) {
    let_clock_advance(call);
    return give(call, 0, read_timeval(call, CLOCK_REALTIME));
}

CallResult give_seconds(Call& call) {
    const std::int64_t seconds = read_timeval(call, CLOCK_REALTIME).tv_sec;
    return give(call, 0, seconds, seconds);
}

CallResult give_usage(Call& call) {
    rusage usage{};
    usage.ru_utime = read_timeval(call, CLOCK_PROCESS_CPUTIME_ID);
    return give(call, 1, usage);
}

CallResult give_ticks(Call& call) {
    const auto ticks = [&](int clock) {
        return call.clock(clock) / sim::Duration::milliseconds(10);
    };
    return give(call, 0, tms{ticks(CLOCK_PROCESS_CPUTIME_ID), 0, 0, 0}, ticks(CLOCK_MONOTONIC));
}

CallResult give_memory(Call& call) {
    struct sysinfo machine{};
    machine.uptime = read_timeval(call, CLOCK_BOOTTIME).tv_sec;
    machine.totalram = machine.freeram = 8;
    machine.mem_unit = 1 << 30;
    return give(call, 0, machine);
}

CallResult give_processor(Call& call) {
    constexpr int kStopsOfCalibration = 200;
    if (!call.thread.calibration_left) call.thread.calibration_left = kStopsOfCalibration;
    call.memory.write(call[0], 0);
    return give(call, 1, 0);
}

}  // namespace

CallResult give_random_bytes(Call& call, std::int64_t address, std::int64_t size) {
    std::string bytes(static_cast<std::size_t>(std::clamp<std::int64_t>(size, 0, 1 << 25)), '\0');
    for (char& each : bytes) each = static_cast<char>(call.guest.entropy.next());
    call.memory.write_bytes(address, bytes);
    return std::ssize(bytes);
}

std::vector<CallRow> machine_calls() {
    return {
        {228, "clock_gettime", give_clock},
        {96, "gettimeofday", give_date},
        {201, "time", give_seconds},
        {98, "getrusage", give_usage},
        {100, "times", give_ticks},
        {318, "getrandom", [](Call& call) { return give_random_bytes(call, call[0], call[1]); }},
        {99, "sysinfo", give_memory},
        {204, "sched_getaffinity", [](Call& call) { return give(call, 2, 1L, 8); }},
        {203, "sched_setaffinity", [](Call&) { return CallResult(0); }},
        {309, "getcpu", give_processor},
        {334, "rseq", pretend_missing},
        {425, "io_uring_setup", pretend_missing},
        {250, "keyctl", pretend_missing},
        {326, "copy_file_range", pretend_missing},
    };
}

}  // namespace assize::supervisor
