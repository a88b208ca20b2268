#pragma once

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::sim {

/// Error returned by a network operation.
enum class NetworkError : std::uint8_t {
    kRefused,      // No process listens on that port.
    kTimedOut,     // The deadline passed, or TCP gave up retransmitting.
    kReset,        // The connection was aborted by the other side or by a fault.
    kEnd,          // End of stream: the other side ended sending, and all bytes were read.
    kPortInUse,    // Another listener of this host uses the port.
    kClosed,       // This side closed the connection, or ended sending.
    kDead,         // The owning incarnation has ended, or the fiber is being unwound.
    kUnknownHost,  // The name of the host could not be resolved.
};
ENUM_NAMES(NetworkError);

}  // namespace assize::sim
