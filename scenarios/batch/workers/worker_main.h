#pragma once

#include <sys/types.h>

#include "scenarios/batch/workers/job_loop.h"

namespace assize::scenarios {

struct WorkerEnds {
    int socket;    // Job numbers come in, outcomes go out.
    int log;       // Receives standard output and standard error; emptied before each job.
    pid_t parent;  // The process ends with it.
};

/// Runs jobs until the parent closes the socket, then ends this process. Called in a forked child.
[[noreturn]] void serve_jobs(const WorkerEnds& ends, const WorkerJobs& jobs);

}  // namespace assize::scenarios
