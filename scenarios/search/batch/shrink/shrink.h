#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/outcome.h"
#include "scenarios/search/batch/shrink/candidates.h"

namespace assize::scenarios {

/// A fault that the failure needs, and the range of times at which the fault can start.
struct NeededFault {
    std::size_t fault;  // Index in Plan::faults.
    /// The failure occurred for every tested start time in [earliest, latest]. The times are
    /// measured from the start of the faults phase. `earliest` equals `latest` if an event triggers
    /// the fault.
    sim::Duration earliest;
    sim::Duration latest;
};

struct Shrunk {
    Plan plan;
    Failure failure;  // The failure of the shrunk plan.
    std::vector<NeededFault> needed = {};
    std::int64_t tries = 0;             // The number of runs that shrinking took.
    std::uint64_t events = 0;           // The number of events in a run of the shrunk plan.
    std::uint64_t events_at_first = 0;  // The number of events in a run of the original plan.
};

struct ShrinkOptions {
    int workers = 1;
    AttemptLimits limits = {};  // The limits for each run.
    std::function<bool()> interrupted = {};
    /// Called after each successful step with the smallest plan so far.
    std::function<void(const Shrunk& so_far)> on_progress = {};
    int wall_seconds = 60;  // After this time, the smallest plan so far is returned.
    Fixed fixed = Fixed::kNothing;
    /// If set, this function decides from a run's outcome whether to keep a shrinking step. The
    /// failures of the run are then ignored.
    std::function<bool(const Outcome&)> keeps = {};
    /// The maximum number of runs. Unlike `wall_seconds`, this limit gives the same result on every
    /// machine.
    std::int64_t max_tries = std::numeric_limits<std::int64_t>::max();
};

/// Removes the faults, clients, records, partitions, nodes and settings that the failure does not
/// need, prefers ordinary events (see ordinary.h), and then shortens times. Each step preserves the
/// property and the signature of the failure, so the cause stays the same, whether it is known or
/// not. The faults that remain are marked as in mark_saved_faults().
/// Requires: The plan fails with `failure`.
Shrunk shrink(const Plan& plan, const Failure& failure, const ShrinkOptions& options);

}  // namespace assize::scenarios
