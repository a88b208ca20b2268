#include "scenarios/search/batch/workers/run_plans.h"

#include <algorithm>
#include <set>

#include "scenarios/run/branch.h"
#include "scenarios/search/batch/run_jobs.h"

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

}  // namespace

void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome) {
    RunPlansOptions chosen = options;
    chosen.start = start_for(plans, options.workers);
    run_plans(plans.size(), [&](std::uint64_t index) { return *plans[index]; }, chosen, on_outcome);
}

void run_plans(std::size_t count, const std::function<Plan(std::uint64_t index)>& make_plan,
               const RunPlansOptions& options, const OnOutcome& on_outcome) {
    Workers workers(options, make_plan);
    std::size_t needed = count;
    std::size_t next = 0;
    std::set<std::size_t> running;
    const auto start_next = [&] {
        if (next >= needed) return false;
        workers.give(next);
        running.insert(next++);
        return true;
    };
    const auto on_end = [&](const JobPool::Done& done) {
        running.erase(done.job);
        needed = std::min(needed, on_outcome(done.job, done.outcome));
    };
    run_jobs(workers, start_next, on_end, [&] {
        const std::size_t first_open = running.empty() ? next : *running.begin();
        return first_open >= needed || (options.interrupted && options.interrupted());
    });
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
