#pragma once

// A program normally reads the time through the vDSO, without a system call. These functions give
// it a vDSO that returns the clocks of its simulated host instead. Unlike LD_PRELOAD, this also
// works for static programs.

#include <cstdint>
#include <ctime>

#include "sim/fiber.h"
#include "sim/native/supervisor/tracee.h"
#include "sim/random.h"
#include "sim/result.h"

namespace assize::supervisor {

/// The clock page and the vDSO are below this address, and the program's own memory is above it.
inline constexpr std::int64_t kEndOfClockPages = 0x200000;
/// The rest of the clock page, which is executable and otherwise unused. See CallInjector.
inline constexpr std::int64_t kSpareMemory = 0x100100, kBytesOfSpareMemory = 0xf00;

/// The address of the text "/dev/null" in a program that has the clock page.
std::int64_t address_of_null_device();
/// The same for the path of the sandbox's fixed replacement of /proc/mounts.
std::int64_t address_of_mount_table();

timespec to_timespec(sim::Duration time);

/// Returns the reading of a POSIX clock on the fiber's host. A clock of CPU time advances at a
/// fixed fraction of the monotonic clock's rate. See Guest::uptime for `uptime`.
sim::Duration read_clock(const sim::Fiber& fiber, int clock, sim::Duration uptime);

/// Maps the clock page into a new program, and replaces its vDSO and the entries of its auxiliary
/// vector that are random or describe the processor.
/// Fails: with Tracee::take_error(), or with ESRCH if the process was killed in the meantime.
/// Requires: The last stop was Stop::kExec.
sim::Result<void, int> install_clock_page(Tracee& tracee, sim::Random& random);

/// The numbers of calls of clock_gettime() and of gettimeofday() that need no system call.
struct FreeReads {
    std::int32_t of_clocks;
    std::int32_t of_date;
};

/// Writes the current time to the clock page. It stands still until the next call. A thread that
/// reads it very often makes a real system call, so a loop that watches the clock still ends.
void update_clock_page(const Tracee& tracee, const sim::Fiber& fiber, sim::Duration uptime,
                       FreeReads reads);

}  // namespace assize::supervisor
