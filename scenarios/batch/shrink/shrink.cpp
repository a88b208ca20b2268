#include "scenarios/batch/shrink/shrink.h"

#include <span>
#include <utility>

#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/batch/shrink/needed_faults.h"
#include "scenarios/batch/shrink/trials.h"

namespace assize::scenarios {

namespace {

/// The share of the time for making the plan smaller. The rest is for the ranges of its faults.
constexpr int kPercentForShrinking = 85;

class Shrinker {
public:
    Shrinker(const Plan& plan, const Failure& failure, const ShrinkOptions& options)
        : options_(options),
          trials_(failure.signature, options),
          shrunk_{.plan = plan, .failure = failure} {}

    Shrunk go();

private:
    bool fails_at_all();
    void try_all_candidates();
    void take(const Trials::Hit& hit);

    const ShrinkOptions& options_;
    Trials trials_;
    Shrunk shrunk_;
};

Shrunk Shrinker::go() {
    if (!fails_at_all()) return std::move(shrunk_);
    trials_.allow_percent_of_time(kPercentForShrinking);
    Plan before = shrunk_.plan;
    do {
        before = shrunk_.plan;
        try_all_candidates();
    } while (shrunk_.plan != before && !trials_.is_over());
    trials_.allow_percent_of_time(100);
    shrunk_.needed = needed_faults(shrunk_.plan, trials_);
    shrunk_.tries = trials_.count();
    return std::move(shrunk_);
}

bool Shrinker::fails_at_all() {
    const auto hit = trials_.first_failing(std::span(&shrunk_.plan, 1));
    if (!hit) return false;
    trials_.expect_events(hit->events);
    take(*hit);
    shrunk_.events_at_first = hit->events;
    return true;
}

/// Notes the run of the smallest plan. A fault that hits nothing may still be needed, for the order
/// of events that it causes. It becomes optional, which changes no event, so that `assize run`
/// accepts the plan.
void Shrinker::take(const Trials::Hit& hit) {
    shrunk_.failure = hit.failure;
    shrunk_.events = hit.events;
    for (const std::int64_t fault : hit.idle_faults) {
        shrunk_.plan.faults[static_cast<std::size_t>(fault)].optional = true;
    }
}

void Shrinker::try_all_candidates() {
    // A plan that crashes would end this process.
    const bool may_run_plan = shrunk_.failure.property != kCrashProperty;
    // A limit is about the user's cluster and clients. Others would exceed it for other reasons.
    const bool is_of_limit = shrunk_.failure.property.starts_with(kLimitPrefix);
    Candidates candidates(shrunk_.plan,
                          {.fixed = is_of_limit ? Fixed::kClusterAndClients : options_.fixed,
                           .may_run_plan = may_run_plan});
    while (!trials_.is_over()) {
        std::vector<Plan> plans = candidates.next(trials_.batch_size());
        if (plans.empty()) return;
        const auto hit = trials_.first_failing(plans);
        if (!hit) continue;
        shrunk_.plan = std::move(plans[hit->index]);
        take(*hit);
        shrunk_.tries = trials_.count();
        if (options_.on_progress) options_.on_progress(shrunk_);
        candidates.accept(shrunk_.plan, hit->index);
    }
}

}  // namespace

Shrunk shrink(const Plan& plan, const Failure& failure, const ShrinkOptions& options) {
    return Shrinker(plan, failure, options).go();
}

}  // namespace assize::scenarios
