#pragma once

#include "scenarios/os/owned_descriptor.h"
#include "scenarios/os/stopwatch.h"
#include "sim/simulation.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::real {

/// Runs a simulation in step with the wall clock, and lets its fibers wait for real descriptors.
/// The thread sleeps until the next event of either kind.
///
/// Invariant: virtual time is never ahead of real time. If this thread was kept from running,
/// fibers get the data that is waiting for them before virtual time goes on. A delay of more than
/// kLagMax is left out: catching up would fire timeouts that gave a real process no time to answer.
class RealTimeLoop {
public:
    static constexpr sim::Duration kLagMax = sim::Duration::milliseconds(50);

    /// Requires: this object outlives the fibers that use it: see Simulation::end().
    explicit RealTimeLoop(sim::Simulation& simulation);

    /// Like Simulation::run_until(), but returns no sooner than the wall clock reaches `limit`.
    void run_until(sim::Instant limit);
    /// Returns the sum of the real time that was left out.
    sim::Duration left_out() const { return left_out_; }

    /// The readiness of a descriptor that does not block. The loop sets the flags, and notifies
    /// also when there is new room to write. The user clears `is_readable` when it has read all.
    class Watch {
    public:
        /// Requires: the descriptor outlives this object, and has no other Watch.
        Watch(RealTimeLoop& loop, int descriptor);
        ~Watch();
        Watch(const Watch&) = delete;
        Watch& operator=(const Watch&) = delete;

        bool is_readable = true;
        bool has_ended = false;  // The other side has ended sending, or there is an error.
        sim::Condition changed;

    private:
        int epoll_;
        int descriptor_;
    };

private:
    /// Returns the virtual time that corresponds to the wall clock.
    sim::Instant due() const;
    void poll_until(sim::Instant next);

    sim::Simulation& simulation_;
    OwnedDescriptor epoll_;
    Stopwatch clock_;
    sim::Instant origin_;     // The virtual time at which clock_ read zero.
    sim::Instant polled_at_;  // By due().
    sim::Duration left_out_ = sim::Duration::zero();
};

}  // namespace assize::scenarios::real
