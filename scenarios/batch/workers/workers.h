#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/workers/job_loop.h"
#include "scenarios/batch/workers/job_pool.h"
#include "scenarios/plan/plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Runs plans in forked processes, several at once. A crash, an endless loop or a broken invariant
/// of the code under test ends one worker: the job gets a kCrashed or kOverLimit outcome, and
/// another worker continues with the next one.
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
    /// Stops the runs that have not ended.
    ~Workers() override;
    Workers(const Workers&) = delete;
    Workers& operator=(const Workers&) = delete;

    bool has_room() const override;
    void give(std::uint64_t job) override;
    /// `interrupted` may call give().
    std::optional<Done> take(const std::function<bool()>& interrupted = {}) override;

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace assize::scenarios
