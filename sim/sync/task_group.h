#pragma once

#include <vector>

#include "sim/fiber.h"
#include "sim/kernel/wait_queue.h"
#include "sim/non_copyable.h"

namespace assize::sim {

/// Fibers that must not outlive a scope, since they use its objects. The destructor kills
/// those that still run and waits until each has unwound, even while its own fiber is being
/// unwound.
class TaskGroup : NonCopyable {
public:
    explicit TaskGroup(Fiber& owner) : owner_(owner) {}
    /// Requires: called by the fiber that created the group.
    ~TaskGroup();

    void spawn(FiberBody body);

    /// Returns the number of fibers that have not ended.
    std::size_t running() const;

    /// Waits until all fibers have returned, or until the deadline.
    Wake wait(Fiber& fiber, Deadline deadline = Deadline::never());

private:
    Fiber& owner_;
    std::vector<FiberHandle> tasks_;  // Ended fibers are removed from time to time.
};

}  // namespace assize::sim
