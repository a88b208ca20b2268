#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/cli/examined_run.h"
#include "scenarios/cli/interrupt.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/progress.h"
#include "scenarios/cli/output/why_report.h"
#include "scenarios/cli/saved_run.h"
#include "scenarios/hunt/why/explanation.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/subprocess.h"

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

ExitCode run_why(const WhyCommand& command, const CommonOptions& common) {
    if (const auto real = refuse_real_run(command.run)) return print_error(real->code, real->why);
    const auto run = examine(command.run, common);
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
    const auto explanation =
        explain(run->plan, property->name, times_of(property->witness, run->log), options);
    if (InterruptGuard::is_interrupt_requested()) {
        return print_error(ExitCode::kInterrupted, "interrupted");
    }
    if (!explanation) {
        return print_error(
            ExitCode::kNonDeterminism,
            fmt::format("{} does not break {} any more; another version of Assize made "
                        "the run: assize replay {} compares them",
                        run->path, property->name, for_shell(run->path)));
    }
    const WhyReport report{.run = *run, .property = *property, .explanation = *explanation};
    fmt::print("{}", common.json ? to_json(report) : to_text(report));
    return ExitCode::kHeld;
}

}  // namespace

Command add_why(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "why", "Explain a failure: its events, the faults that it needs, the point of no return");
    const auto command = std::make_shared<WhyCommand>();
    command->options.workers = number_of_cores();
    parser->add_option("run", command->run, "The folder of a run, a plan or a scenario")
        ->type_name("RUN")
        ->required();
    parser
        ->add_option("--futures", command->options.futures,
                     "The number of runs with other random numbers, from before and after each "
                     "step: 8; 0: none")
        ->type_name("N")
        ->check(CLI::Range(0, 1'000));
    parser->add_option("-j,--jobs", command->options.workers, "Parallel runs; default: all cores")
        ->type_name("N")
        ->check(CLI::Range(1, kWorkersMost));
    return Command{.parser = parser,
                   .run = [command, &common] { return run_why(*command, common); }};
}

}  // namespace assize::scenarios
