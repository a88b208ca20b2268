#include "scenarios/tools/hunt/failing_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "scenarios/batch/workers/run_plans.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/saved_run.h"
#include "scenarios/tools/serve/saved_session.h"

namespace assize::scenarios {

namespace {

namespace fs = std::filesystem;

sim::Result<Plan, LoadError> read_only_plan(const std::string& path) {
    if (has_session(path)) return sim::Failure(needs_standalone_plan(path));
    const auto text = TRY(read_scenario_text(path));
    if (!is_plan(text)) {
        return sim::Failure(
            LoadError{ExitCode::kBadInput,
                      fmt::format("{} is not a plan. Run a scenario first, then give the folder "
                                  "of its run: assize run {}",
                                  path, for_shell(path))});
    }
    return load_plan({.path = path});
}

Outcome run_once(const Plan& plan, const AttemptLimits& limits) {
    const InterruptGuard interrupt_guard;
    return run_in_worker(plan,
                         {.limits = limits, .interrupted = InterruptGuard::is_interrupt_requested});
}

/// Explains why there is no failure to work with.
LoadError no_failure(const std::string& path, const std::string& property, const Outcome& outcome) {
    if (InterruptGuard::is_interrupt_requested()) return {ExitCode::kInterrupted, "interrupted"};
    if (outcome.ending == Outcome::Ending::kNoVerdict) {
        return {ExitCode::kBadInput, fmt::format("{}: {}", path, outcome.why)};
    }
    if (outcome.failures.empty() && !outcome.caveats.empty()) {
        return {ExitCode::kNothingRan,
                fmt::format("{}: every violation in this run has a known cause that is accepted. "
                            "Add --deny {} to treat it as a failure",
                            path, outcome.caveats.front())};
    }
    if (outcome.failures.empty()) {
        return {ExitCode::kNothingRan,
                fmt::format("{}: this run violates no guarantee (result: {}). Add --strict to "
                            "include losses and duplicates that Kafka allows",
                            path, to_string(outcome.ending))};
    }
    return {ExitCode::kNothingRan, fmt::format("{}: this run does not violate {}. It violates {}",
                                               path, property, outcome.failures.front().property)};
}

}  // namespace

sim::Result<FailingPlan, LoadError> find_failing_plan(const std::string& run_or_plan,
                                                      const std::string& property,
                                                      const AttemptLimits& limits) {
    if (auto real = refuse_real_run(run_or_plan)) return sim::Failure(std::move(*real));
    const std::string path = plan_path_of(run_or_plan);
    auto plan = TRY(read_only_plan(path));
    Outcome outcome = run_once(plan, limits);
    // A plan of a corpus expects the failure that it was kept for.
    std::stable_partition(
        outcome.failures.begin(), outcome.failures.end(), [&](const Failure& failure) {
            return plan.expect.contains(failure.property) ||
                   std::ranges::count(plan.expected_caveats, failure.caveat) > 0 ||
                   limits.caveats.denied.contains(failure.caveat);
        });
    const auto found = std::ranges::find_if(outcome.failures, [&](const Failure& failure) {
        return property.empty() || failure.property == property;
    });
    if (found == outcome.failures.end()) {
        return sim::Failure(no_failure(path, property, outcome));
    }
    return FailingPlan{.path = path, .plan = std::move(plan), .failure = *found};
}

}  // namespace assize::scenarios
