#pragma once

#include <cstdint>
#include <string>

namespace assize::os {

/// The total time of all processors since the machine started, in the ticks of /proc/stat.
struct ProcessorTicks {
    std::int64_t all = 0;
    std::int64_t idle = 0;
};

ProcessorTicks processor_ticks();

/// Returns the current time in a form such as "2026-01-01 12:00:00.250 UTC".
std::string utc_now_in_ms();

/// Returns the resident memory of this process, or 0 if it is unknown. This function is safe to
/// call in a signal handler.
std::int64_t resident_memory_bytes();

}  // namespace assize::os
