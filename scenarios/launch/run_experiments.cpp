#include "scenarios/launch/run_experiments.h"

#include <algorithm>

#include "reports/story/headline.h"
#include "reports/words/sentences.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/progress.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/run/experiments/needed_faults.h"
#include "scenarios/run/experiments/tested_advice.h"
#include "sim/native/os/cores.h"
#include "sim/native/os/machine_state.h"

namespace assize::scenarios {

namespace {

/// Returns the scenario to whose tables the arguments of --set refer.
Scenario scenario_of(const LoadedPlan& loaded) {
    const PlanChoice& choice = loaded.choice;
    if (choice.path == kSwarmPath || is_plan(loaded.text)) return as_scenario(loaded.plan);
    const auto brokers = read_broker_file(choice.broker_config).value_or(BrokerFile());
    return read_scenario(loaded.text, choice.path, choice.settings, brokers).value_or(Scenario());
}

std::optional<Plan> load_with(const LoadedPlan& loaded, const SetArguments& more) {
    PlanChoice choice = loaded.choice;
    choice.settings.insert(choice.settings.end(), more.begin(), more.end());
    auto plan = load_plan(choice, loaded.text);
    if (!plan) return std::nullopt;
    plan->on = loaded.plan.on;
    plan->clients = loaded.plan.clients;
    return std::move(*plan);
}

}  // namespace

void run_experiments(const LoadedPlan& loaded, const RunResult& result,
                     reports::RunSummary& summary, const CommonOptions& common,
                     const Limits& limits, std::int64_t max_events) {
    const reports::Headline headline = reports::headline_of(result.verdict);
    if (!reports::has_effect(headline) || result.stopped_early) return;
    const InterruptGuard guard;
    print_first_line(headline.document(), common);
    const os::Stopwatch stopwatch;
    const auto workers = std::clamp<std::int64_t>(
        limits.memory_bytes / (os::resident_memory_bytes() + 1) - 1, 1, os::number_of_cores());
    bool is_stopped = false;
    const auto must_stop = [&] {
        const bool is_late = stopwatch.elapsed_ns() >= limits.wall.nanoseconds();
        if (!is_stopped && (is_late || InterruptGuard::is_interrupt_requested())) {
            is_stopped = true;
            summary.notes.push_back(
                std::string(is_late ? "--max-wall" : "a signal") +
                " stopped the runs that find the needed faults and test the advice");
        }
        return is_stopped;
    };
    const auto reruns_with = [&](ProgressLine& progress) {
        const auto interrupted = [&](std::int64_t runs) {
            progress.show([&] { return reports::count_of(runs, "further run"); });
            return must_stop();
        };
        // With real processes, the further runs would take minutes.
        return Reruns(result, {.max_events = has_real_processes(loaded.plan) ? 0 : max_events,
                               .workers = static_cast<int>(workers),
                               .interrupted = interrupted});
    };
    if (result.stats.faults > 0) {
        ProgressLine progress(common, "finding the needed faults");
        summary.needed_faults = faults_needed_for(loaded.plan, reruns_with(progress));
    }
    if (result.verdict.advice.empty()) return;
    ProgressLine progress(common, "testing the advice");
    const ChangeablePlan source{scenario_of(loaded), std::bind_front(load_with, loaded)};
    TestedAdvice tested = test_advice(loaded.plan, result.verdict, source, reruns_with(progress));
    summary.verdict.advice = std::move(tested.advice);
    summary.rejected_advice = std::move(tested.rejected);
}

}  // namespace assize::scenarios
