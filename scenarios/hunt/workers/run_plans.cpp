#include "scenarios/hunt/workers/run_plans.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "scenarios/hunt/workers/workers.h"

namespace assize::scenarios {

void run_plans(const std::vector<const Plan*>& plans, const RunPlansOptions& options,
               const OnOutcome& on_outcome) {
    if (plans.empty()) return;
    Workers workers({.count = options.workers, .limits = options.limits},
                    [&plans](std::uint64_t job) { return *plans[job]; });
    std::size_t needed = plans.size();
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

}  // namespace assize::scenarios
