#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>

#include "scenarios/hunt/outcome.h"

namespace assize::scenarios {

struct WorkerEnds {
    int socket;    // Job numbers come in, outcomes go out.
    int log;       // Receives standard output and standard error; emptied before each job.
    pid_t parent;  // The process ends with it.
};

/// Runs jobs until the parent closes the socket, then ends this process. Called in a forked child.
[[noreturn]] void serve_jobs(const WorkerEnds& ends,
                             const std::function<Outcome(std::uint64_t job)>& run_job);

}  // namespace assize::scenarios
