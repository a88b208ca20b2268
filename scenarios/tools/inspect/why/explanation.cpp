#include "scenarios/tools/inspect/why/explanation.h"

#include <algorithm>
#include <map>

#include "scenarios/batch/shrink/shrink.h"
#include "scenarios/batch/workers/run_plans.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// The time from "before" a step to the step. Messages that are on their way then have arrived.
constexpr sim::Duration kLead = 10_ms;

std::optional<Failure> failure_of(const Plan& plan, const std::string& property,
                                  const ExplainOptions& options) {
    const Outcome outcome = run_in_worker(
        plan, {.limits = {.judged = options.judged}, .interrupted = options.interrupted});
    const auto found = std::ranges::find(outcome.failures, property, &Failure::property);
    if (found == outcome.failures.end()) return std::nullopt;
    return *found;
}

/// The times at which the futures of the steps begin. Never before an earlier step.
struct Moments {
    sim::Instant before;
    sim::Instant after;
};
std::vector<Moments> moments_around(const std::vector<sim::Instant>& steps) {
    std::vector<Moments> moments;
    for (const sim::Instant step : steps) {
        sim::Instant before = std::max(sim::Instant::origin(), step - kLead);
        if (!moments.empty()) before = std::max(before, moments.back().after);
        const sim::Instant after = step + 1_ns;
        moments.push_back({.before = std::min(before, after), .after = after});
    }
    return moments;
}

}  // namespace

std::vector<Explanation::Step> likelihoods_around(const Plan& plan, const std::string& property,
                                                  const std::vector<sim::Instant>& steps,
                                                  const ExplainOptions& options) {
    if (options.futures == 0 || steps.empty()) return {};
    const std::vector<Moments> moments = moments_around(steps);
    std::vector<sim::Instant> times;
    for (const Moments& each : moments) times.insert(times.end(), {each.before, each.after});
    std::ranges::sort(times);
    times.erase(std::unique(times.begin(), times.end()), times.end());
    std::map<sim::Instant, Likelihood> found;
    for (const Likelihood& each : likelihoods(plan, property, times,
                                              {.futures = options.futures,
                                              .workers = options.workers,
                                              .judged = options.judged,
                                              .interrupted = options.interrupted})) {
        found.emplace(each.from, each);
    }
    std::vector<Explanation::Step> result;
    for (const Moments& each : moments) {
        result.push_back({.before = found.at(each.before), .after = found.at(each.after)});
    }
    return result;
}

std::optional<std::size_t> Explanation::point_of_no_return() const {
    std::optional<std::size_t> point;
    for (std::size_t i = steps.size(); i-- > 0 && steps[i].after.is_certain();) {
        point = i;
        if (!steps[i].before.is_certain()) return point;
    }
    return std::nullopt;
}

std::optional<Explanation> explain(const Plan& plan, const std::string& property,
                                   const std::vector<sim::Instant>& steps,
                                   const ExplainOptions& options) {
    const std::optional<Failure> failure = failure_of(plan, property, options);
    if (!failure) return std::nullopt;
    Explanation explanation{.failure = *failure};
    const ShrinkOptions search{.workers = options.workers,
                               .interrupted = options.interrupted,
                               .wall_seconds = options.wall_seconds,
                               .judged = options.judged};
    explanation.needed = faults_needed_to_violate(plan, property, search);
    explanation.steps = likelihoods_around(plan, property, steps, options);
    return explanation;
}

}  // namespace assize::scenarios
