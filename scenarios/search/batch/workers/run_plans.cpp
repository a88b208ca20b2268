#include "scenarios/search/batch/workers/run_plans.h"

#include <algorithm>
#include <set>

#include "scenarios/run/branch.h"
#include "scenarios/search/batch/workers/workers.h"

namespace assize::scenarios {

namespace {

/// Decides whether a worker runs the common start of the plans only once, and then forks for each
/// plan. A forked process must copy each memory page that it changes. This copying takes about as
/// long as a short warm-up. So forking saves time only if each worker gets several plans that start
/// with the same events.
RunStart start_for(const std::vector<const Plan*>& plans, int workers) {
    const auto round = static_cast<std::size_t>(workers);
    const bool saves_time = plans.size() > 4 * round && can_branch(*plans[0], *plans[2 * round]);
    return saves_time ? RunStart::kBranchPoint : RunStart::kBeginning;
}

void run_in_workers(std::size_t needed, const Workers::MakePlan& make_plan, RunStart start,
                    const RunPlansOptions& options, const OnOutcome& on_outcome) {
    if (needed == 0) return;
    Workers workers({.count = options.workers,
                     .limits = options.limits,
                     .wall_seconds = options.wall_seconds,
                     .slowness_of_real_runs = options.slowness_of_real_runs,
                     .start = start},
                    make_plan);
    std::size_t next = 0;
    std::set<std::size_t> running;
    while (true) {
        while (next < needed && workers.has_room()) {
            workers.give(next);
            running.insert(next++);
        }
        const bool all_ended = running.empty() || *running.begin() >= needed;
        if (next >= needed && all_ended) return;
        const auto done = workers.take(options.interrupted);
        if (!done) return;
        running.erase(done->job);
        needed = std::min(needed, on_outcome(done->job, done->outcome));
    }
}

}  // namespace

void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome) {
    const auto copy_plan = [&](std::uint64_t index) { return *plans[index]; };
    run_in_workers(plans.size(), copy_plan, start_for(plans, options.workers), options, on_outcome);
}

void run_plans(std::size_t count, const std::function<Plan(std::uint64_t index)>& make_plan,
               const RunPlansOptions& options, const OnOutcome& on_outcome) {
    run_in_workers(count, make_plan, RunStart::kBeginning, options, on_outcome);
}

Outcome run_in_worker(const Plan& plan, const RunPlansOptions& options) {
    Outcome outcome;
    run_plans({&plan}, options, [&](std::size_t, const Outcome& result) {
        outcome = result;
        return std::size_t{1};
    });
    return outcome;
}

}  // namespace assize::scenarios
