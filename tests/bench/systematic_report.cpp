#include <fmt/format.h>
#include <sys/resource.h>

#include <functional>
#include <string>
#include <vector>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/search/batch/results/case_results.h"
#include "scenarios/search/batch/systematic/list_cases.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/native/os/stopwatch.h"
#include "tests/bench/reports.h"

namespace assize::bench {

namespace {

constexpr const char* kScenarioOfInit =
#include "scenarios/cli/info/init.toml.inc"
    ;

/// The slower ways run only every so many cases.
constexpr std::size_t kCasesForSample = 7;

double cpu_seconds_of_children() {
    rusage used{};
    getrusage(RUSAGE_CHILDREN, &used);
    return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
           static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

struct TimedCases {
    std::vector<scenarios::Outcome> outcomes;
    double cases_per_cpu_s = 0;
};

TimedCases time_cases(std::size_t count, const std::function<scenarios::Plan(std::uint64_t)>& plan,
                      scenarios::RunStart start) {
    TimedCases timed{std::vector<scenarios::Outcome>(count)};
    const double before = cpu_seconds_of_children();
    run_plans(count, plan, {.workers = 2, .start = start},
              [&](std::size_t index, const scenarios::Outcome& outcome) {
                  timed.outcomes[index] = outcome;
                  return count;
              });
    timed.cases_per_cpu_s = static_cast<double>(count) / (cpu_seconds_of_children() - before);
    return timed;
}

}  // namespace

std::optional<Figures> measure_systematic() {
    using namespace scenarios;
    const Scenario scenario = *read_scenario(kScenarioOfInit, "scenario.toml");
    const os::Stopwatch stopwatch;
    const auto listed = list_cases(plan_of(scenario, 1), endless_producers(scenario, 1), 1, {});
    if (!listed) {
        fmt::print(stderr, "the scenario has no cases\n");
        return std::nullopt;
    }
    const FaultCases& cases = listed->cases;
    const std::size_t all = cases.all().size();
    const TimedCases search =
        time_cases(all, [&](std::uint64_t i) { return cases.plan(i); }, RunStart::kLastFault);
    const double seconds = static_cast<double>(stopwatch.elapsed_ns()) / 1e9;
    const auto sampled = [&](std::uint64_t i) { return cases.plan(i * kCasesForSample); };
    const auto to_the_end = [&](std::uint64_t i) {
        Plan plan = sampled(i);
        plan.phases.after_recovery.reset();
        return plan;
    };
    const std::size_t sample = all / kCasesForSample;
    const TimedCases unforked = time_cases(sample, sampled, RunStart::kBeginning);
    const TimedCases complete = time_cases(sample, to_the_end, RunStart::kBeginning);
    std::int64_t other_traces = 0;
    std::int64_t other_verdicts = 0;
    for (std::size_t i = 0; i < sample; ++i) {
        const Outcome& outcome = search.outcomes[i * kCasesForSample];
        const CaseEffect effect = effect_of_case(outcome);
        const CaseEffect at_end = effect_of_case(complete.outcomes[i]);
        other_traces += outcome.trace_hash != unforked.outcomes[i].trace_hash;
        other_verdicts += effect.state != at_end.state || effect.impact != at_end.impact;
    }
    return Figures{{"cases", all},
                   {"wall_s", seconds},
                   {"sample", sample},
                   {"cases_per_cpu_s", search.cases_per_cpu_s},
                   {"unforked_per_cpu_s", unforked.cases_per_cpu_s},
                   {"complete_per_cpu_s", complete.cases_per_cpu_s},
                   {"search_to_complete", search.cases_per_cpu_s / complete.cases_per_cpu_s},
                   {"other_traces", other_traces},
                   {"other_verdicts", other_verdicts}};
}

void print_systematic(const Figures& figures) {
    const auto line = [&](const char* what, const char* key, int digits) {
        fmt::print("{:<66}{:>8.{}f}\n", what, figures[key].get<double>(), digits);
    };
    fmt::print("A systematic hunt in the scenario of assize init, with two workers\n\n");
    line("Cases", "cases", 0);
    line("Seconds for all of them (aim: about 60)", "wall_s", 1);
    line("Cases per CPU second", "cases_per_cpu_s", 1);
    fmt::print("\nEvery seventh case, run from its beginning\n\n");
    line("Cases per CPU second, if they end after the recovery", "unforked_per_cpu_s", 1);
    line("Cases per CPU second, if they run to the end of the faults phase", "complete_per_cpu_s",
         1);
    line("The search compared with these complete runs (aim: 2)", "search_to_complete", 1);
    line("Forked cases with another trace", "other_traces", 0);
    line("Complete runs with another verdict", "other_verdicts", 0);
}

}  // namespace assize::bench
