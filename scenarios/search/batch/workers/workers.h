#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/outcome.h"
#include "scenarios/search/batch/workers/worker_process.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {

/// Processes that run numbered jobs, several at once.
class JobPool {
public:
    struct Done {
        std::uint64_t job;
        Outcome outcome;
    };

    virtual ~JobPool() = default;

    /// Returns true if a worker is free for another job.
    virtual bool has_room() const = 0;
    /// Starts a job.
    /// Requires: has_room() is true.
    virtual void give(std::uint64_t job) = 0;
    /// Waits for the next result. Results arrive in the order in which the runs finish. Returns
    /// std::nullopt if there are no jobs, or if `interrupted` returned true. That function may
    /// call give().
    virtual std::optional<Done> take(const std::function<bool()>& interrupted) = 0;
};

struct RunPlansOptions {
    int workers = 1;
    AttemptLimits limits = {};
    std::function<bool()> interrupted = {};  // Ends run_plans() when it returns true.
    /// A run is stopped after this time, and then ends with kOverLimit.
    int wall_seconds = 60;
    /// The factor by which `wall_seconds` grows for a plan with real processes.
    int slowness_of_real_runs = kSlownessOfRealRuns;
    int poll_ms = 100;  // The interval at which limits and interruptions are checked.
    RunStart start = RunStart::kBeginning;
};

/// Runs plans in parallel in forked processes. A crash, an endless loop or a failed invariant in
/// the code under test ends only one worker. The job then gets the outcome kCrashed or kOverLimit,
/// and a new worker continues with the next job. The destructor stops any unfinished runs.
class Workers final : public JobPool {
public:
    /// Creates the plan of a job. The function is called in a worker, which has a copy of this
    /// process's memory from the time of the first give().
    using MakePlan = std::function<Plan(std::uint64_t job)>;

    Workers(const RunPlansOptions& options, MakePlan make_plan);

    bool has_room() const override;
    void give(std::uint64_t job) override;
    std::optional<Done> take(const std::function<bool()>& interrupted = {}) override;

private:
    struct Task {
        std::uint64_t job;
        os::Stopwatch begun = {};
        int kills = 0;  // How often a process was killed from outside while it ran this job.
    };
    struct WorkerSlot {
        std::unique_ptr<WorkerProcess> process = nullptr;
        /// The worker's current task, or std::nullopt if the worker is free.
        std::optional<Task> task = std::nullopt;
    };

    void begin(WorkerSlot& seat);
    void wait_for_news() const;
    std::optional<Outcome> look_at(WorkerSlot& seat);
    std::optional<Outcome> bury(WorkerSlot& seat);
    std::optional<Outcome> stop_if_too_long(WorkerSlot& seat) const;

    const RunPlansOptions options_;
    const WorkerJobs jobs_;
    std::vector<WorkerSlot> seats_;
};

}  // namespace assize::scenarios
