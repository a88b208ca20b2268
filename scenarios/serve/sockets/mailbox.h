#pragma once

#include <functional>
#include <memory>

#include "sim/native/os/owned_descriptor.h"

namespace assize::scenarios::serve {

/// Passes jobs from other threads to the simulation thread, which is the only thread that may
/// access the simulation.
class Mailbox {
public:
    /// A job returns true when it is done. Otherwise it stays in the mailbox, and each run_jobs()
    /// calls it again. Jobs are called and destroyed on the simulation thread.
    using Job = std::function<bool()>;

    Mailbox();
    ~Mailbox();

    // --- These methods are called by other threads.

    /// Posts a job and blocks until the job is done, so the job may refer to the caller's
    /// variables. Calls `is_abandoned` periodically while it waits. Returns false if the job was
    /// dropped, because close() was called or `is_abandoned` returned true.
    bool run(Job job, const std::function<bool()>& is_abandoned);
    bool is_closed() const;

    // --- These methods are called by the simulation thread.

    /// Returns a descriptor that is readable while there are new jobs.
    int descriptor() const { return wake_.get(); }
    /// Calls each job once, oldest first. If there are no jobs, this costs only one atomic load.
    void run_jobs();
    /// Drops all current jobs, and all jobs that are posted later.
    void close();

private:
    struct Shared;

    os::OwnedDescriptor wake_;
    std::unique_ptr<Shared> shared_;
};

}  // namespace assize::scenarios::serve
