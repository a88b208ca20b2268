#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/inspect/why/explanation.h"
#include "scenarios/tools/inspect/why_report.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

namespace {

struct WhyCommand {
    std::string run;
    ExplainOptions options;
};

/// Returns the property that explains the run, if it is violated.
const checkers::PropertyVerdict* violated_in(const ExaminedRun& run) {
    const checkers::PropertyVerdict* leading = run.summary.verdict.leading();
    return leading && leading->has_violation() ? leading : nullptr;
}

std::vector<sim::Instant> times_of(const std::vector<checkers::WitnessStep>& witness,
                                   const reports::EventLog& log) {
    std::vector<sim::Instant> times;
    for (const checkers::WitnessStep& step : witness) {
        const auto index = log.find(step.event);
        times.push_back(index ? log[*index].at : sim::Instant::origin());
    }
    return times;
}

/// Returns the story of the run. Gives the explanation one step for each step of that story.
reports::Story story_for(ExaminedRun& run, Explanation& explanation,
                         const ExplainOptions& options) {
    if (!run.summary.needed_faults) {
        auto& needed = run.summary.needed_faults.emplace();
        for (const NeededFault& each : explanation.needed)
            needed.push_back(static_cast<std::int64_t>(each.fault));
    }
    const reports::Story story = reports::make_story(run.summary, run.log);
    std::vector<sim::Instant> times;
    for (const reports::StoryStep& step : story.steps)
        times.push_back(sim::Instant::at(sim::Duration::nanoseconds(story.origin_ns + step.at_ns)));
    explanation.steps = likelihoods_around(run.plan, explanation.failure.property, times, options);
    return story;
}

ExitCode run_why(const WhyCommand& command, const CommonOptions& common) {
    if (const auto real = refuse_real_run(command.run)) return print_error(real->code, real->why);
    auto run = examine(command.run, common);
    if (!run) return print_error_lines(run.error().code, run.error().why);
    const checkers::PropertyVerdict* property = violated_in(*run);
    if (!property) {
        return print_error(ExitCode::kUsage,
                           fmt::format("{} has no failure to explain", run->path));
    }
    ExplainOptions options = command.options;
    if (property->promise != checkers::Promise::kPromised || property->caveat) {
        options.judged = Judged::kAll;
    }
    const InterruptGuard interrupt_guard;
    ProgressLine progress(common, fmt::format("explaining {}", run->path));
    options.interrupted = [&] {
        progress.show([] { return std::string("running variations of its plan"); });
        return InterruptGuard::is_interrupt_requested();
    };
    // The JSON has the steps of the witness, and the document has the steps of the story.
    const auto witness =
        common.json ? times_of(property->witness, run->log) : std::vector<sim::Instant>();
    const auto explanation = explain(run->plan, property->name, witness, options);
    if (common.json && common.summary.empty()) options.futures = 0;
    Explanation of_story = explanation.value_or(Explanation{});
    const reports::Story story =
        explanation ? story_for(*run, of_story, options) : reports::Story{};
    if (InterruptGuard::is_interrupt_requested()) {
        return print_error(ExitCode::kInterrupted, "interrupted");
    }
    if (!explanation) {
        return print_error(
            ExitCode::kNonDeterminism,
            fmt::format("{} no longer violates {}, so another version of Assize made "
                        "the run. To compare them, run: assize replay {}",
                        run->path, property->name, for_shell(run->path)));
    }
    if (common.json) fmt::print("{}", to_json(WhyReport{*run, *property, *explanation}));
    print_document(why_document({*run, *property, of_story}, story), common);
    return ExitCode::kHeld;
}

}  // namespace

Command add_why(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "why", "Explain which faults a failure needs, and when it became certain");
    const auto command = std::make_shared<WhyCommand>();
    command->options.workers = number_of_cores();
    parser->add_option("run", command->run, "The folder of a run, a plan or a scenario")
        ->type_name("RUN")
        ->required();
    parser
        ->add_option(
            "--futures", command->options.futures,
            "Continue the run N times from each step with other random delays (default: 8)")
        ->type_name("N")
        ->check(CLI::Range(0, 1'000));
    parser
        ->add_option("-j,--jobs", command->options.workers, "Parallel runs (default: one per core)")
        ->type_name("N")
        ->check(CLI::Range(1, kWorkersMost));
    return Command{.parser = parser,
                   .run = [command, &common] { return run_why(*command, common); }};
}

}  // namespace assize::scenarios
