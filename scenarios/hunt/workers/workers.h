#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "scenarios/hunt/attempt.h"
#include "scenarios/hunt/outcome.h"
#include "scenarios/plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Runs plans in forked processes, several at once. A crash, an endless loop or a broken invariant
/// of the code under test ends one worker: the job gets a kCrashed or kOverLimit outcome, and
/// another worker continues with the next one.
class Workers {
public:
    struct Options {
        int count = 1;
        AttemptLimits limits = {};
        int wall_seconds = 60;  // A run that takes longer is stopped: kOverLimit.
    };
    /// Makes the plan of a job. Called in a worker, which has the memory of this process as it was
    /// at the first give().
    using MakePlan = std::function<Plan(std::uint64_t job)>;

    struct Done {
        std::uint64_t job;
        Outcome outcome;
    };

    Workers(const Options& options, MakePlan make_plan);
    /// Stops the runs that have not ended.
    ~Workers();
    Workers(const Workers&) = delete;
    Workers& operator=(const Workers&) = delete;

    /// Returns true if a worker is free for another job.
    bool has_room() const;
    /// Requires: has_room().
    void give(std::uint64_t job);
    /// Waits for the next result, in the order in which runs end. None if there is no job, or
    /// `interrupted` returned true.
    std::optional<Done> take(const std::function<bool()>& interrupted = {});

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace assize::scenarios
