#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

#include "sim/kernel/wait_queue.h"
#include "sim/time.h"

namespace boost::fibers {
class context;
}

namespace assize::sim {

class Fiber;
class Host;
class Incarnation;
class Process;

namespace kernel {
class ReadyQueue;
class Scheduler;
struct FiberGroup;
}  // namespace kernel

/// Reason why a waiting fiber resumed.
enum class Wake : std::uint8_t {
    kSignalled,
    kTimedOut,
    kKilled,  // Seen only by destructors while a killed fiber unwinds; the call did not wait.
};

/// Function that a fiber runs. The fiber ends when it returns.
using FiberBody = std::function<void(Fiber&)>;

/// Handle of a spawned fiber, to join or kill it. Valid as long as the simulation exists.
class FiberHandle {
public:
    bool finished() const;

private:
    friend class Fiber;
    friend class kernel::Scheduler;
    FiberHandle(Fiber* fiber, std::uint64_t job) : fiber_(fiber), job_(job) {}

    Fiber* fiber_;
    std::uint64_t job_;
};

/// One thread of execution in a process. Only functions that take a `Fiber&` as first parameter can
/// suspend; all other functions run to completion.
///
/// A killed fiber, alone or with its process, is unwound from the call that waits by an internal
/// exception. Its destructors run, but their operations on disk, network and trace have no effect,
/// and waiting returns Wake::kKilled at once. Never swallow `catch (...)`.
class Fiber : private kernel::WaitLink {
public:
    Fiber(const Fiber&) = delete;
    Fiber& operator=(const Fiber&) = delete;

    Process& process() const;
    Host& host() const;
    /// Returns the process incarnation of this fiber. It has ended when the fiber unwinds.
    Incarnation incarnation() const;
    bool has_process() const { return fiber_group_ != nullptr; }

    /// Returns the reading of the host's monotonic clock.
    MonotonicInstant now() const;
    WallInstant wall_time() const;
    /// Returns the deadline `duration` from now, on the same clock.
    Deadline after(Duration duration) const { return Deadline::at(now() + duration); }

    void sleep(Duration duration) { sleep_until(now() + duration); }
    void sleep_until(MonotonicInstant instant);
    /// Lets all other fibers that are ready at this instant run first.
    void yield();

    /// Waits until the other fiber has returned or was killed.
    /// Requires: `other` is not this fiber.
    Wake join(const FiberHandle& other, Deadline deadline = Deadline::never());

    /// Starts another fiber of the same incarnation. It is killed when the first fiber of the
    /// incarnation returns. If the incarnation has ended, starts nothing and returns a finished
    /// handle.
    FiberHandle spawn(FiberBody body);
    /// Kills a fiber and waits until it has unwound. Unlike other waits, this also works in
    /// destructors of a killed fiber.
    void kill_and_join(const FiberHandle& other);

    /// Waits in `queue` (or in none if null) until woken or until `deadline`. All waiting uses this
    /// function; primitives in `sync/` build on it.
    /// Requires: this fiber is the running one.
    Wake wait(kernel::WaitQueue* queue, Deadline deadline);

private:
    friend class kernel::ReadyQueue;
    friend class kernel::Scheduler;
    friend class kernel::WaitQueue;
    friend class FiberHandle;

    enum class State : std::uint8_t {
        kIdle,       // In the pool, without a job.
        kReady,      // In the ready queue, or held back by a pause.
        kRunning,    // The current fiber.
        kParked,     // Waiting to be woken.
        kCondemned,  // Killed with its process; waits for its turn to unwind.
    };

    /// Returns the virtual time of a deadline on the clock of this fiber's host.
    Instant when(Deadline deadline) const;

    explicit Fiber(kernel::Scheduler& scheduler) : scheduler_(scheduler) {}
    ~Fiber() = default;

    // Fields that every switch uses come first, so that they share a cache line.
    kernel::Scheduler& scheduler_;
    boost::fibers::context* context_ = nullptr;  // Constant once started.
    Instant deadline_ = Instant::never();        // End of the current wait.
    State state_ = State::kIdle;
    Wake wake_ = Wake::kSignalled;  // Result of the last wait.
    bool killed_ = false;
    bool paused_ = false;            // Copy of its fiber group's flag.
    bool uninterruptible_ = false;   // Waits for its children to unwind; a kill does not end it.
    std::uint8_t timers_armed_ = 0;  // Entries of timers_ in use.
    std::uint16_t deaths_ = 0;       // Unwindings in this job: see Scheduler::has_to_unwind().
    bool has_exceptions_aside_ = false;

    // Exceptions in flight on this stack, saved while another stack is in use.
    unsigned uncaught_exceptions_ = 0;
    void* caught_exceptions_ = nullptr;

    kernel::FiberGroup* fiber_group_ = nullptr;  // FiberGroup whose job it runs; null in the pool.
    // Armed timers that will check deadline_, the earliest last. They stay armed when a wait ends
    // early, and the next wait uses them.
    std::array<Instant, 3> timers_{Instant::never(), Instant::never(), Instant::never()};

    Fiber* older_ = nullptr;  // Neighbours in the fiber group, in spawn order.
    Fiber* younger_ = nullptr;
    std::uint64_t job_ = 0;            // Number of jobs done; see FiberHandle.
    std::uint64_t priority_ = 0;       // Of this job: see kernel::ReadyOrder::kPriority.
    bool yields_ = false;              // Called yield(), and has not run since.
    const FiberBody* body_ = nullptr;  // Its own body, or its process's.
    FiberBody own_body_;
    kernel::WaitQueue joiners_;

    // Bounds of the stack, for the sanitizers.
    void* stack_bottom_ = nullptr;
    std::size_t stack_size_ = 0;
    void* fake_stack_ = nullptr;
};

inline bool FiberHandle::finished() const {
    return fiber_->job_ != job_;
}

}  // namespace assize::sim
