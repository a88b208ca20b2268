#pragma once

#include "sim/trace.h"

namespace assize::checkers::app {

/// An instant of a session, and its last event so far.
struct Moment {
    sim::Instant at = sim::Instant::origin();
    sim::EventId event{0};
};

}  // namespace assize::checkers::app
