#include "scenarios/hunt/shrink/shrink.h"

#include <span>
#include <utility>

#include "scenarios/hunt/results/hunt_result.h"
#include "scenarios/hunt/shrink/needed_faults.h"
#include "scenarios/hunt/shrink/parts.h"
#include "scenarios/hunt/shrink/simplify.h"
#include "scenarios/hunt/shrink/trials.h"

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
    void remove(const Parts& parts);
    void simplify(const Simplification& simplification);
    /// Takes over the first of these plans that fails. Returns its index.
    std::optional<std::size_t> try_plans(std::span<Plan> plans);
    /// Returns true if a run in this process could end it.
    bool can_crash() const { return shrunk_.failure.property == kCrashProperty; }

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
        for (const Simplification& each : shortening_simplifications()) simplify(each);
        for (const Parts& each : all_parts()) remove(each);
        for (const Simplification& each : clarifications()) simplify(each);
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
    shrunk_.failure = hit->failure;
    shrunk_.events = hit->events;
    shrunk_.events_at_first = hit->events;
    return true;
}

std::optional<std::size_t> Shrinker::try_plans(std::span<Plan> plans) {
    const auto hit = trials_.first_failing(plans);
    if (!hit) return std::nullopt;
    shrunk_.plan = std::move(plans[hit->index]);
    shrunk_.failure = hit->failure;
    shrunk_.events = hit->events;
    shrunk_.tries = trials_.count();
    if (options_.on_progress) options_.on_progress(shrunk_);
    return hit->index;
}

/// Removes all parts, then halves, quarters and so on down to single ones.
/// Source: Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input" (2002).
void Shrinker::remove(const Parts& parts) {
    const auto count = [&] { return parts.count(shrunk_.plan); };
    for (std::size_t size = count(); size > 0 && !trials_.is_over(); size /= 2) {
        std::size_t from = 0;
        while (from < count()) {
            std::vector<Plan> plans;
            for (std::size_t begin = from; begin < count(); begin += size) {
                plans.push_back(without(shrunk_.plan, parts, begin, begin + size));
            }
            const auto removed = try_plans(plans);
            if (!removed) break;
            from += *removed * size;
        }
    }
}

void Shrinker::simplify(const Simplification& simplification) {
    if (simplification.runs_plan && can_crash()) return;
    std::size_t from = 0;  // Candidates before that have just failed.
    while (!trials_.is_over()) {
        const std::vector<Plan> candidates = simplification.candidates(shrunk_.plan);
        std::vector<Plan> plans;
        std::vector<std::size_t> numbers;  // Of `plans` in `candidates`.
        for (std::size_t i = from; i < candidates.size(); ++i) {
            if (candidates[i] == shrunk_.plan) continue;
            plans.push_back(candidates[i]);
            numbers.push_back(i);
        }
        const auto taken = try_plans(plans);
        if (!taken) return;
        from = numbers[*taken];
    }
}

}  // namespace

Shrunk shrink(const Plan& plan, const Failure& failure, const ShrinkOptions& options) {
    return Shrinker(plan, failure, options).go();
}

}  // namespace assize::scenarios
