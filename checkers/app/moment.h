#pragma once

#include "sim/trace.h"

namespace assize::checkers::app {

/// A point in virtual time, together with the event that shows what happened then. The event is 0
/// if there is none, as for something that Assize has found by looking at the cluster.
struct Moment {
    sim::Instant at = sim::Instant::origin();
    sim::EventId event{0};
};

}  // namespace assize::checkers::app
