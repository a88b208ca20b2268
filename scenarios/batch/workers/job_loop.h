#pragma once

#include <cstdint>
#include <functional>

#include "scenarios/batch/attempt.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// The start of the runs of a worker.
enum class RunStart : std::uint8_t {
    kBeginning,
    /// A run stops at its branch point, and is forked for each job that can continue it: see
    /// scenarios/run/branch.h. The outcomes are the same as from the beginning.
    kBranchPoint,
};

/// The jobs of a worker.
struct WorkerJobs {
    std::function<Plan(std::uint64_t job)> make_plan;
    AttemptLimits limits = {};
    RunStart start = RunStart::kBeginning;
};

/// Reads job numbers from the socket and writes their outcomes to it. Ends this process when the
/// socket is closed. Empties standard error, which is a file, before each job.
[[noreturn]] void run_job_loop(int socket, const WorkerJobs& jobs);

}  // namespace assize::scenarios
