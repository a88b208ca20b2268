#pragma once

#include <utility>

#include "sim/fiber.h"
#include "sim/invariant.h"
#include "sim/kernel/wait_queue.h"
#include "sim/non_copyable.h"
#include "sim/time.h"

namespace assize::sim {

/// A mutex for fibers, for code that waits while it holds it. Fair: it passes to the fiber that has
/// waited longest, and no other can overtake.
class Mutex {
public:
    /// Holds the mutex until destroyed. False if it was not acquired: timed out, or the fiber is
    /// being unwound.
    class [[nodiscard]] Guard {
    public:
        Guard(Guard&& other) noexcept : mutex_(std::exchange(other.mutex_, nullptr)) {}
        Guard& operator=(Guard&&) = delete;
        ~Guard() {
            if (mutex_) mutex_->hand_over();
        }
        explicit operator bool() const { return mutex_ != nullptr; }

    private:
        friend class Mutex;
        explicit Guard(Mutex* mutex) : mutex_(mutex) {}

        Mutex* mutex_;
    };

    /// Requires: this fiber does not hold the mutex.
    Guard lock(Fiber& fiber, Deadline deadline = Deadline::never()) {
        INVARIANT(holder_ != &fiber, "a fiber locks a mutex that it holds");
        if (!holder_) {
            holder_ = &fiber;
            return Guard(this);
        }
        // Passes the mutex on if this fiber is killed just after it was handed the mutex.
        ListenerScope handed(*this, fiber);
        fiber.wait(&waiters_, deadline);
        return handed.take();
    }

    bool locked() const { return holder_ != nullptr; }

private:
    class ListenerScope : NonCopyable {
    public:
        ListenerScope(Mutex& mutex, Fiber& fiber) : mutex_(mutex), fiber_(fiber) {}
        ~ListenerScope() {
            if (!taken_ && mutex_.holder_ == &fiber_) mutex_.hand_over();
        }
        Guard take() {
            taken_ = mutex_.holder_ == &fiber_;
            return Guard(taken_ ? &mutex_ : nullptr);
        }

    private:
        Mutex& mutex_;
        Fiber& fiber_;
        bool taken_ = false;
    };

    void hand_over() {
        holder_ = waiters_.first();
        waiters_.wake_one();
    }

    Fiber* holder_ = nullptr;
    kernel::WaitQueue waiters_;
};

}  // namespace assize::sim
