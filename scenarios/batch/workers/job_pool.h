#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "scenarios/batch/outcome.h"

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

}  // namespace assize::scenarios
