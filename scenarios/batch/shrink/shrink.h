#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/outcome.h"
#include "scenarios/batch/shrink/candidates.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// A fault without which the failure does not happen, and the range in which it can begin.
struct NeededFault {
    std::size_t fault;  // Index in Plan::faults.
    /// The failure also happens if the fault begins at any tested time in [earliest, latest], since
    /// the start of the faults phase. Equal for faults that begin at an event.
    sim::Duration earliest;
    sim::Duration latest;
};

struct Shrunk {
    Plan plan;
    Failure failure;  // Of the shrunk plan.
    std::vector<NeededFault> needed = {};
    std::int64_t tries = 0;             // Runs that it took.
    std::uint64_t events = 0;           // Of the run of `plan`.
    std::uint64_t events_at_first = 0;  // Of the run of the original plan.
};

struct ShrinkOptions {
    int workers = 1;
    AttemptLimits limits = {};  // Of each run.
    std::function<bool()> interrupted = {};
    /// Called after each successful step with the smallest plan so far.
    std::function<void(const Shrunk& so_far)> on_progress = {};
    int wall_seconds = 60;  // After that the smallest plan so far is returned.
    Judged judged = Judged::kPromises;
    Fixed fixed = Fixed::kNothing;
    /// If set, a step is kept if this is true of its run, whatever the failures of that are.
    std::function<bool(const Outcome&)> keeps = {};
    /// A limit like `wall_seconds`, but with a result that does not depend on the machine.
    std::int64_t max_tries = std::numeric_limits<std::int64_t>::max();
};

/// Removes from a plan what its failure does not need: faults, clients, records, partitions, nodes
/// and settings; then shortens times. Each step keeps the property and the signature of the
/// failure, and so its known cause, or the lack of one. Faults that remain but hit nothing
/// become optional. Requires: the plan fails in this way.
Shrunk shrink(const Plan& plan, const Failure& failure, const ShrinkOptions& options);

/// Returns the faults without which the plan does not violate the property, each with the range of
/// its start. Requires: the plan violates the property.
std::vector<NeededFault> faults_needed_to_violate(const Plan& plan, const std::string& property,
                                                  const ShrinkOptions& options);

}  // namespace assize::scenarios
