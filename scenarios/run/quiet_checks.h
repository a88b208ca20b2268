#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "checkers/run/run_state.h"
#include "checkers/verdict_inputs.h"
#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/recovery_check.h"
#include "scenarios/run/workloads/workloads.h"

namespace assize::scenarios {

/// Makes the checks of PhasePlan::checks. Each waits until the cluster has recovered, fetches the
/// committed offsets, reads all partitions, and waits for the open transactions and the consumers.
///
/// A check decides no guarantee. If it finds a problem, the run ends its faults phase, so that the
/// final checks see the harm before later work can hide it.
class QuietChecks {
public:
    /// Requires: The arguments outlive this object, which exists as long as the simulation runs.
    QuietChecks(World& world, Operator& by, const Workloads& workloads,
                const checkers::RunState& run);

    /// Starts the check that is due, and ends one that has used up kTimeOfQuietCheck. Call it often
    /// during the faults phase. Returns the new end of that phase, which a check delays while it
    /// runs, and brings forward if it fails.
    sim::Instant tend(sim::Instant end_of_phase);
    bool have_all_begun() const { return started_ == world_.plan().phases.checks.size(); }
    bool has_failed() const { return !problem_.empty(); }
    /// Keeps a run with a failed check from passing. The exception is a missing record whose loss
    /// the scenario accepts, unless the early end has left out faults that the scenario asks for.
    /// Requires: has_failed().
    void add_problem(checkers::OutsideEvidence& to, bool has_left_out_faults) const;

private:
    void check(sim::Fiber& fiber, model::client::Admin& admin);
    /// Returns false if the check has ended first. `look` returns what is still missing.
    bool await(sim::Fiber& fiber, const std::function<std::string()>& look);
    std::string fetch_all_offsets(sim::Fiber& fiber, model::client::Admin& admin) const;
    std::string lack_of_reading(Workloads::Ends ends) const;
    std::string lack_of_progress();
    void end(std::string problem, std::int64_t records = 0);

    World& world_;
    Operator& operator_;
    const Workloads& workloads_;
    const checkers::RunState& run_;
    const RecoveryCheck recovery_;
    std::size_t started_ = 0;
    std::optional<sim::Instant> deadline_;  // Set during a check.
    std::string awaited_;                   // The problem if the deadline passes now.
    std::string problem_;
    bool lacks_record_ = false;
    /// The records that were due, and those that were written, at the end of the last check.
    std::int64_t planned_ = 0, written_ = 0;
};

}  // namespace assize::scenarios
