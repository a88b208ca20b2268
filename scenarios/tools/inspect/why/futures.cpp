#include "scenarios/tools/inspect/why/futures.h"

#include <algorithm>

#include "scenarios/batch/workers/run_plans.h"
#include "scenarios/tools/inspect/why/plan_variations.h"

namespace assize::scenarios {

namespace {

bool has_verdict(const Outcome& outcome) {
    using enum Outcome::Ending;
    return outcome.ending != kCrashed && outcome.ending != kOverLimit &&
           outcome.ending != kNoVerdict;
}

}  // namespace

std::vector<Likelihood> likelihoods(const Plan& plan, const std::string& property,
                                    const std::vector<sim::Instant>& times,
                                    const FuturesOptions& options) {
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
        if (!has_verdict(outcome)) return plans.size();
        likelihood.futures += 1;
        if (std::ranges::find(outcome.failures, property, &Failure::property) !=
            outcome.failures.end()) {
            likelihood.failed += 1;
        }
        return plans.size();
    });
    return results;
}

}  // namespace assize::scenarios
