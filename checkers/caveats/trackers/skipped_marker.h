#pragma once

#include <string>

#include "sim/trace.h"

namespace assize::checkers {

/// A transaction marker that a coordinator did not send, and counted as written.
struct SkippedMarker {
    std::string transactional_id;
    std::string partition;
    sim::EventId decided;
    /// The event after which the marker had to be sent. This is the decision to commit or abort, or
    /// the event in which a later coordinator loaded that decision.
    sim::EventId due;
};

}  // namespace assize::checkers
