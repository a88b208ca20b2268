#include "scenarios/tools/inspect/explanation.h"

#include <algorithm>
#include <map>

#include "scenarios/batch/attempt.h"
#include "scenarios/batch/workers/run_plans.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// For each of the given times, reruns the plan with different random numbers after that time, and
/// counts the reruns that fail. If the user interrupts, some results are based on fewer reruns.
std::vector<Likelihood> likelihoods(const Plan& plan, const std::string& property,
                                    const std::vector<sim::Instant>& times,
                                    const ExplainOptions& options) {
    const auto count = static_cast<std::size_t>(options.futures);
    std::vector<Likelihood> results;
    std::vector<Plan> plans;
    for (const sim::Instant from : times) {
        results.push_back({.from = from});
        for (std::size_t i = 0; i < count; ++i) plans.push_back(with_future(plan, from, i + 1));
    }
    std::vector<const Plan*> pointers;
    for (const Plan& each : plans) pointers.push_back(&each);
    const RunPlansOptions run_options{.workers = options.workers,
                                      .limits = {.judged = options.judged},
                                      .interrupted = options.interrupted};
    run_plans(pointers, run_options, [&](std::size_t index, const Outcome& outcome) {
        Likelihood& likelihood = results[index / count];
        if (!outcome.has_verdict()) return plans.size();
        likelihood.futures += 1;
        if (std::ranges::count(outcome.failures, property, &Failure::property) > 0)
            likelihood.failed += 1;
        return plans.size();
    });
    return results;
}

/// The futures for Explanation::Step::before start this long before the step. Messages that are
/// already in transit at that time can then still arrive before the step.
constexpr sim::Duration kLead = 10_ms;

std::optional<Failure> failure_of(const Plan& plan, const std::string& property,
                                  const ExplainOptions& options) {
    const Outcome outcome = run_in_worker(
        plan, {.limits = {.judged = options.judged}, .interrupted = options.interrupted});
    const auto found = std::ranges::find(outcome.failures, property, &Failure::property);
    if (found == outcome.failures.end()) return std::nullopt;
    return *found;
}

/// The two times from which reruns use different random numbers, to measure the effect of one step
/// of a failure. `before` is shortly before the step, and `after` is right after the step. Neither
/// time is earlier than the previous step.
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
    for (const Likelihood& each : likelihoods(plan, property, times, options)) {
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
                               .wall_seconds = options.wall_seconds * slowness_of(plan),
                               .judged = options.judged};
    explanation.needed = faults_needed_to_violate(plan, property, search);
    explanation.steps = likelihoods_around(plan, property, steps, options);
    return explanation;
}

Plan with_future(const Plan& plan, sim::Instant from, std::uint64_t seed) {
    Plan other = plan;
    other.reseed = ReseedPlan{.at = from.since_origin(), .seed = seed};
    return other;
}

}  // namespace assize::scenarios
