#pragma once

#include <functional>
#include <memory>

#include "scenarios/os/owned_descriptor.h"

namespace assize::scenarios::serve {

/// Passes jobs from other threads to the thread of the simulation, which alone may touch it.
class Mailbox {
public:
    /// Returns true if it is done. Otherwise it stays parked, and is called again by each
    /// run_jobs(). It is called and destroyed by the thread of the simulation.
    using Job = std::function<bool()>;

    Mailbox();
    ~Mailbox();

    // --- For other threads.

    /// Waits until the job is done, so that it may refer to the caller's variables. Returns false
    /// if it was dropped: by close(), or since `is_abandoned`, which is called now and then,
    /// returned true.
    bool run(Job job, const std::function<bool()>& is_abandoned);
    bool is_closed() const;

    // --- For the thread of the simulation.

    /// Returns a descriptor that is readable while there are new jobs.
    int descriptor() const { return wake_.get(); }
    /// Calls each job once, oldest first. Costs one atomic load if there is none.
    void run_jobs();
    /// Drops all jobs, and all later ones.
    void close();

private:
    struct Shared;

    OwnedDescriptor wake_;
    std::unique_ptr<Shared> shared_;
};

}  // namespace assize::scenarios::serve
