#pragma once

#include <cstdint>
#include <string>

#include "reports/trace/run_summary.h"
#include "scenarios/console/common_options.h"
#include "scenarios/launch/limits.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/run/experiments/reruns.h"

namespace assize::scenarios {

/// A plan, and the input from which load_plan() has made it.
struct LoadedPlan {
    const Plan& plan;
    const PlanChoice& choice;
    const std::string& text;
};

/// Prints the first line of a run's report. Then finds the faults that this effect needs, tests the
/// advice, and stores both results in `summary`. Each of the two has a budget of `max_events`.
/// Makes no further run if the plan has real processes, if the run has no problem, or after Ctrl-C.
/// The further runs together stay within the time and the memory of `limits`.
void run_experiments(const LoadedPlan& loaded, const RunResult& result,
                     reports::RunSummary& summary, const CommonOptions& common,
                     const Limits& limits, std::int64_t max_events = kEventsOfReruns);

}  // namespace assize::scenarios
