#pragma once

#include <cstdint>

namespace assize::scenarios {

/// Returns the resident memory of this process, or 0 if it is unknown. Safe in a signal handler.
std::int64_t resident_memory_bytes();

}  // namespace assize::scenarios
