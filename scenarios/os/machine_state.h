#pragma once

#include <cstdint>
#include <string>

namespace assize::scenarios {

/// The time of all processors of the machine since its start, in the ticks of /proc/stat.
struct ProcessorTicks {
    std::int64_t all = 0;
    std::int64_t idle = 0;
};

ProcessorTicks processor_ticks();

/// Example: "2026-01-01 12:00:00.250 UTC".
std::string utc_now_in_ms();

/// Returns the resident memory of this process, or 0 if it is unknown. Safe in a signal handler.
std::int64_t resident_memory_bytes();

}  // namespace assize::scenarios
