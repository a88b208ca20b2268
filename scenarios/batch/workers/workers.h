#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/batch/workers/worker_process.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/plan/plan.h"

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
    /// Requires: has_room().
    virtual void give(std::uint64_t job) = 0;
    /// Waits for the next result, in the order in which runs end. None if there is no job, or
    /// `interrupted` returned true.
    virtual std::optional<Done> take(const std::function<bool()>& interrupted) = 0;
};

/// Runs plans in forked processes, several at once. A crash, an endless loop or a broken invariant
/// of the code under test ends one worker: the job gets a kCrashed or kOverLimit outcome, and
/// another worker continues with the next one. The destructor stops the runs that have not ended.
class Workers final : public JobPool {
public:
    struct Options {
        int count = 1;
        AttemptLimits limits = {};
        int wall_seconds = 60;  // A run that takes longer is stopped: kOverLimit.
        int poll_ms = 100;      // The interval at which take() checks limits and interruptions.
        RunStart start = RunStart::kBeginning;
    };
    /// Makes the plan of a job. Called in a worker, which has the memory of this process as it was
    /// at the first give().
    using MakePlan = std::function<Plan(std::uint64_t job)>;

    Workers(const Options& options, MakePlan make_plan);

    bool has_room() const override;
    void give(std::uint64_t job) override;
    /// `interrupted` may call give().
    std::optional<Done> take(const std::function<bool()>& interrupted = {}) override;

private:
    struct Task {
        std::uint64_t job;
        Stopwatch begun = {};
        int kills = 0;  // Processes that were killed from outside while they ran it.
    };
    struct WorkerSlot {
        std::unique_ptr<WorkerProcess> process = nullptr;
        std::optional<Task> task = std::nullopt;  // None: free.
    };

    void begin(WorkerSlot& seat);
    void wait_for_news() const;
    std::optional<Outcome> look_at(WorkerSlot& seat);
    std::optional<Outcome> bury(WorkerSlot& seat);
    std::optional<Outcome> stop_if_too_long(WorkerSlot& seat) const;

    const Options options_;
    const WorkerJobs jobs_;
    std::vector<WorkerSlot> seats_;
};

}  // namespace assize::scenarios
