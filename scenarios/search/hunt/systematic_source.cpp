#include "scenarios/search/hunt/systematic_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "reports/words/sentences.h"
#include "scenarios/search/batch/systematic/list_cases.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {

namespace {

LoadError why_no_cases(const Outcome& outcome, const std::string& command) {
    const std::string why =
        outcome.failures.empty() ? std::string(outcome.why) : outcome.failures.front().summary;
    return {exit_code_of(outcome.ending),
            fmt::format("the search cannot start, because of the run without an added fault: {}\n"
                        "to repeat that run: {}",
                        why, command)};
}

}  // namespace

sim::Result<HuntOptions, LoadError> with_systematic_source(HuntOptions options,
                                                           const std::function<void()>& on_wait) {
    const os::Stopwatch stopwatch;
    std::optional<std::int64_t>& budget = options.limits.budget_seconds;
    const auto seconds_left = [&] { return *budget - stopwatch.elapsed_ns() / 1'000'000'000; };
    const auto is_late = [&] {
        on_wait();
        return budget && seconds_left() <= 0;
    };
    const PlanSource own = options.source;
    const Plan plan = own.plan(options.seed);
    if (const auto why = why_not_systematic(plan))
        return sim::Failure(LoadError{ExitCode::kUsage, *why});
    CaseResults& results = options.systematic->cases;
    auto listed =
        list_cases(plan, own.endless_producers, static_cast<int>(results.depth),
                   {options.workers, options.of_run, is_late, options.wall_seconds_of_run},
                   options.systematic->is_one_case ? std::optional(options.systematic->skipped)
                                                   : std::nullopt);
    if (!listed && is_late()) {
        return sim::Failure(LoadError{
            ExitCode::kUndecided, "the budget ended before the steps were listed; raise --budget"});
    }
    // Otherwise each case would inherit the failure, or hide it by chance.
    if (!listed || !listed->without_faults.failures.empty()) {
        const LoadError error = why_no_cases(listed ? listed->without_faults : listed.error(),
                                             own.reproduce(options.seed));
        if (options.systematic->is_one_case) return sim::Failure(error);
        // Each shard makes only that run, so that it is reported, shrunk and saved as usual.
        print_error(error);
        options.systematic.reset();
        options.limits.runs = static_cast<std::int64_t>(options.shard.count);
        options.source.plan = [plan](std::uint64_t) { return plan; };
        options.source.reproduce = [command = own.reproduce(options.seed)](std::uint64_t) {
            return command;
        };
        return options;
    }
    if (listed->cases.all().empty()) {
        return sim::Failure(LoadError{ExitCode::kNothingRan,
                                      "the faults phase has no step; make phases.faults longer"});
    }
    if (budget) budget = std::max<std::int64_t>(seconds_left(), 1);
    results.without_faults = effect_of_case(listed->without_faults);
    describe_cases(listed->cases, options, results);
    const auto cases = std::make_shared<const FaultCases>(std::move(listed->cases));
    const std::uint64_t first = options.seed;
    options.source = {
        .plan = [cases, first](std::uint64_t seed) { return cases->plan(seed - first); },
        .reproduce = [of = CaseResults{.command = results.command},
                      first](std::uint64_t seed) { return command_of_case(of, seed - first); },
        .file = [file = own.file(first)](std::uint64_t) { return file; }};
    return options;
}

void describe_cases(const FaultCases& cases, const HuntOptions& options, CaseResults& results) {
    for (std::size_t i = results.cases.size(); i < cases.all().size(); ++i) {
        const FaultCase& each = cases.all()[i];
        const bool is_own = i % options.shard.count == options.shard.index;
        results.cases.push_back({to_words(each.step),
                                 each.fault.name,
                                 each.after ? static_cast<std::int64_t>(*each.after) + 1 : 0,
                                 {is_own ? CaseState::kRemains : CaseState::kElsewhere}});
    }
    const Plan& base = cases.base();
    results.not_varied = {
        "the settings, the traffic and the seed",
        fmt::format("the length of each fault (at most {} s)",
                    cases.rules().longest() / sim::Duration::seconds(1)),
        "the steps of each kind other than the first, a middle and the last one",
        results.depth == 1
            ? "a second added fault (see --depth 2)"
            : fmt::format("a second fault outside the recovery from {}",
                          reports::count_of(std::ssize(cases.first_faults()), "first fault"))};
    if (!base.app && base.phases.warm_up > sim::Duration::zero())
        results.not_varied.emplace_back("the steps of the warm-up (see --set phases.warm_up=0s)");
}

std::string command_of_case(const CaseResults& results, std::uint64_t index) {
    return with_hunt_options(results.command, fmt::format(" --case {}", index + 1));
}

}  // namespace assize::scenarios
