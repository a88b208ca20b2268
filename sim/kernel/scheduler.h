#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <exception>
#include <optional>
#include <vector>

#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/invariant.h"
#include "sim/kernel/event_queue.h"
#include "sim/kernel/ready_queue.h"
#include "sim/kernel/stacks.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim::kernel {

class BoostAlgorithm;

inline constexpr std::uint32_t kLivelockWaits = 500'000;

/// Fibers of one incarnation of a process.
struct FiberGroup {
    Process* process = nullptr;
    IncarnationId incarnation{0};
    void (*when_first_is_done)(Process&) = nullptr;  // Called when its first fiber has returned.
    Fiber* oldest = nullptr;                         // Fibers are linked in spawn order.
    Fiber* youngest = nullptr;
    bool dying = false;   // Killed: its fibers unwind one after another, youngest first.
    bool paused = false;  // Its fibers do not run; wake-ups are kept for later.
    WaitQueue held_back;  // Fibers woken while paused, in that order.
};

/// Scheduler of fibers in virtual time, on one thread.
///
/// Uses the contexts of Boost.Fiber with its own blocking primitive: a waiting fiber chooses the
/// next one itself. If none is ready, it runs events on its own stack until one is. So a message
/// costs at most one switch, and the clock jumps from event to event.
/// Invariant: exactly one fiber is running; `now()` never goes back.
class Scheduler : NonCopyable {
public:
    Scheduler(ReadyQueue::Options order, Random random);
    ~Scheduler() { end(); }

    /// Kills and unwinds all fibers, and releases the thread. No other call may follow.
    void end();

    Instant now() const { return now_; }
    /// Returns the running fiber, or null outside of all fibers.
    Fiber* current() const { return current_ == &main_ ? nullptr : current_; }
    /// Returns the number of events that have run.
    std::uint64_t events_handled() const { return events_handled_; }
    /// Returns the number of pending events, including deadlines that no fiber waits for any more.
    std::size_t events_waiting() const { return events_.size() + timers_.size(); }
    /// Returns the time of the first of them, or Instant::never() if there is none.
    Instant next_time() { return std::min(events_.next_time(), timers_.next_time()); }

    /// Posts an event. Requires: `at` is not in the past.
    /// Inline, so that the event need not be stored in memory for a call.
    EventQueue::Ticket post(Instant at, const ScheduledCall& event) {
        INVARIANT(at >= now_, "an event is posted for the past: time would go backwards");
        return events_.push(at, event);
    }
    bool cancel(EventQueue::Ticket ticket) { return events_.cancel(ticket); }

    /// Runs all events up to and including `limit`; then now() is `limit`, unless that is
    /// Instant::never(). Stops at an exception that leaves a fiber's body, and returns it.
    struct Failure {
        Process* process;
        std::exception_ptr exception;  // Null: a livelock.
    };
    std::optional<Failure> run(Instant limit);

    /// Makes the next run() return this failure, unless there is an earlier one.
    void fail(Process* process, std::exception_ptr exception);

    /// Makes run() fail if fibers wait kLivelockWaits times, or at most twice that, at one instant.
    void stop_at_livelock() { stops_at_livelock_ = true; }

    FiberGroup& open_group(Process& process, IncarnationId incarnation,
                           void (*when_first_is_done)(Process&));
    /// Kills the fibers of a fiber group, and removes the fiber group when they have unwound.
    void close_group(FiberGroup& fiber_group);
    void pause(FiberGroup& fiber_group);
    void resume(FiberGroup& fiber_group);

    /// Starts a fiber. In a dying fiber group, starts nothing and returns a finished handle.
    FiberHandle spawn(FiberGroup& fiber_group, FiberBody body);
    /// Starts the first fiber of a fiber group. Requires: `body` outlives it.
    void spawn_first(FiberGroup& fiber_group, const FiberBody& body);
    void kill(const FiberHandle& handle);

    Wake park(Fiber& self, WaitQueue* queue, Instant deadline);
    void yield(Fiber& self);
    /// Wakes a fiber. Does nothing if it is not waiting.
    void wake(Fiber& fiber, Wake why = Wake::kSignalled);
    Wake join(Fiber& self, const FiberHandle& other, Instant deadline);
    /// Like join, but a kill does not end it and it does not throw: for a destructor that must wait
    /// until a killed fiber has unwound.
    void join_uninterruptibly(Fiber& self, const FiberHandle& other);

private:
    Fiber& allocate_fiber();
    FiberHandle add_to_group(FiberGroup& fiber_group, Fiber& fiber);
    void run_jobs(Fiber& self);
    void run_job(Fiber& self);
    void finish_job(Fiber& self);

    void check_progress(Fiber& self);
    bool has_to_unwind(Fiber& self);
    void mark_killed(Fiber& fiber);
    void continue_unwinding(FiberGroup& fiber_group);
    void release_held_back(FiberGroup& fiber_group);

    void wake_parked(Fiber& fiber, Wake why);
    void make_ready(Fiber& fiber);
    void arm_timer(Fiber& fiber);
    void add_timer(Fiber& fiber);
    void on_timer(Fiber& fiber, Instant at);

    void switch_away(Fiber& self);
    void switch_to(Fiber& self, Fiber& to);
    void set_exceptions_aside(Fiber& self);
    void take_exceptions_back(Fiber& self);
    Fiber& next_to_run();
    static void hold_back(Fiber& fiber);
    bool handle_next_event();
    bool handle_next_timer();
    void set_limit(Instant limit);
    void look_ahead();
    void retire_pool();

    BoostAlgorithm* algorithm_;  // Owned by Boost's scheduler of this thread.
    PostingOrder posting_order_;
    EventQueue events_{posting_order_};
    EventQueue timers_{posting_order_};  // The objects of its events are fibers; see arm_timer().
    Instant now_ = Instant::origin();
    Instant limit_ = Instant::origin();        // End of this run.
    Instant clear_until_ = Instant::origin();  // No timer and no limit is due before this instant.
    ReadyQueue ready_;
    Fiber main_;  // Represents the thread's own stack.
    Fiber* current_ = &main_;
    void* exception_globals_;  // Exceptions in flight on this thread: see switch_to().
    std::uint64_t events_handled_ = 0;
    std::optional<Failure> failure_;
    bool halted_ = false;  // Set after a failure: not even ready fibers run.
    bool ending_ = false;  // Fibers unwind; no event runs.
    bool stops_at_livelock_ = false;
    std::uint32_t waits_until_check_ = kLivelockWaits;
    Instant checked_at_ = Instant::never();  // Time of the last check_progress().

    StackSlabs stacks_;
    std::vector<Fiber*> hired_;  // All fibers.
    std::vector<Fiber*> idle_;
    std::deque<FiberGroup> fiber_groups_;
    std::vector<FiberGroup*> free_fiber_groups_;
};

}  // namespace assize::sim::kernel
