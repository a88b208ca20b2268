#pragma once

#include <cstdint>
#include <string>

namespace assize::os {

/// Returns a text such as "6.1.0-18-amd64".
std::string kernel_release();

/// The total time of all processors since the machine started, in the ticks of /proc/stat.
struct ProcessorTicks {
    std::int64_t all = 0;
    std::int64_t idle = 0;
};

ProcessorTicks processor_ticks();

/// Returns the current time in a form such as "2026-01-01 12:00:00.250 UTC".
std::string utc_now_in_ms();

/// Returns the size of the machine's memory, or the limit of the container if that is lower.
std::int64_t total_memory_bytes();
/// Returns the part of total_memory_bytes() that new processes can get without swapping.
std::int64_t available_memory_bytes();

/// Returns the resident memory of this process, or 0 if it is unknown. This function is safe to
/// call in a signal handler.
std::int64_t resident_memory_bytes();

}  // namespace assize::os
