#pragma once

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::sim {

/// Reason why one end of a connection was aborted.
enum class ResetCause : std::uint8_t {
    kProcess,  // Its process aborted it.
    kUnread,   // It was closed, or its process ended, with unread bytes.
    kPeer,     // The other side aborted it or no longer knows it.
    kFault,    // A network fault.
};
ENUM_NAMES(ResetCause);

}  // namespace assize::sim
