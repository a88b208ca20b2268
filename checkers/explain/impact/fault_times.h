#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Returns the time that two spans share; a negative one if they are apart.
inline sim::Duration overlap(TimeSpan a, TimeSpan b) {
    return std::min(a.to, b.to) - std::max(a.from, b.from);
}

/// The time in which faults of the plan were in effect: from the first that began until the last
/// one was over. A fault that happens at once, such as a jump of a clock, is over when it began.
class FaultTimes {
public:
    using Events = EventOf<model::FaultBegan, model::FaultEnded>;

    void on_event(const Events& event);

    /// Returns kBefore for all times of a run without faults.
    FaultPeriod period_of(sim::Instant at) const;
    /// Returns true if no fault had begun before the event.
    bool is_before_faults(sim::EventId event) const { return !first_ || event < *first_; }
    /// Returns " during the crash of broker-1", for the fault that shares the most time with a
    /// span. It says "after" if the nearest fault had ended, and is empty if no fault had started.
    std::string during(TimeSpan span) const;

private:
    struct Fault {
        TimeSpan span;
        std::string name;  // "the crash of broker-1"
    };

    std::map<std::int64_t, Fault> faults_;  // By their numbers in the plan.
    std::optional<sim::EventId> first_;
    sim::Instant first_at_ = sim::Instant::never();
    sim::Instant last_at_ = sim::Instant::origin();  // The last time that a fault began or ended.
    std::set<std::int64_t> open_;                    // Faults that have to be healed.
};

}  // namespace assize::checkers
