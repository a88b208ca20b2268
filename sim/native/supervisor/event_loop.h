#pragma once

#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/stopwatch.h"
#include "sim/simulation.h"
#include "sim/sync/condition.h"

namespace assize::supervisor {

/// The clock that real processes use.
enum class Clock : bool { kReal, kVirtual };

/// Runs a simulation, and lets its fibers wait for real file descriptors.
///
/// With Clock::kVirtual, the other ends of the descriptors belong to supervised programs, which run
/// only inside fibers. Time therefore jumps to the next event as soon as no descriptor is ready.
///
/// With Clock::kReal, the thread sleeps until the next event is due or a descriptor is ready.
/// Virtual time is never ahead of real time. If this thread was delayed, the fibers receive the
/// data that is waiting for them before virtual time advances. After a delay of more than kLagMax,
/// virtual time does not catch up. Catching up would fire timeouts before the real processes had
/// time to respond.
class EventLoop {
public:
    static constexpr sim::Duration kLagMax = sim::Duration::milliseconds(50);

    /// Requires: This object must outlive the fibers that use it (see Simulation::end()).
    explicit EventLoop(sim::Simulation& simulation, Clock clock = Clock::kReal);

    /// Like Simulation::run_until(). In real time, it does not return before `limit` is due.
    void run_until(sim::Instant limit);
    /// Returns true if a watched descriptor has changed since run_until() returned.
    bool has_news() const;
    /// Returns the total real time that was skipped because of delays longer than kLagMax.
    sim::Duration left_out() const { return left_out_; }

    /// Tracks whether a non-blocking descriptor is ready. The loop sets the flags and notifies
    /// `changed`. It also notifies `changed` when the descriptor becomes writable. The caller must
    /// clear `is_readable` after it has read all available data.
    class Watch {
    public:
        /// If `shared` is given, the loop notifies it instead of `changed`.
        /// Requires: The descriptor must outlive this object, and must not have another Watch.
        Watch(EventLoop& loop, int descriptor, sim::Condition* shared = nullptr);
        ~Watch();
        Watch(const Watch&) = delete;
        Watch& operator=(const Watch&) = delete;

        bool is_readable = true;
        bool has_ended = false;  // True if the peer has finished sending, or an error has occurred.
        sim::Condition changed;

    private:
        friend class EventLoop;
        int epoll_;
        int descriptor_;
        sim::Condition& notified_;
    };

private:
    /// Returns the virtual time that corresponds to the wall clock.
    sim::Instant due() const;
    void poll_until(sim::Instant next);
    /// Notifies the watches of all descriptors that have changed. Returns false if there are none.
    bool notify_watches();

    sim::Simulation& simulation_;
    const bool is_virtual_;
    os::OwnedDescriptor epoll_;
    os::Stopwatch clock_;
    sim::Instant origin_;     // The virtual time at which clock_ read zero.
    sim::Instant polled_at_;  // The value of due() at the last poll.
    sim::Duration left_out_ = sim::Duration::zero();
};

}  // namespace assize::supervisor
