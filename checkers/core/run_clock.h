#pragma once

#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the time and id of the latest event, for checkers that do not receive all events.
class RunClock {
public:
    void on_event(const sim::Event& event) {
        now_ = event.at;
        last_ = event.last_id();
    }
    static bool takes_run(const sim::Event&) { return true; }
    sim::Instant now() const { return now_; }
    sim::EventId last_event() const { return last_; }

private:
    sim::Instant now_ = sim::Instant::origin();
    sim::EventId last_{0};
};

}  // namespace assize::checkers
