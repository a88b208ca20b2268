#pragma once

#include "sim/trace.h"

namespace assize::checkers::app {

/// A point in virtual time, together with the last event up to that time.
struct Moment {
    sim::Instant at = sim::Instant::origin();
    sim::EventId event{0};
};

}  // namespace assize::checkers::app
