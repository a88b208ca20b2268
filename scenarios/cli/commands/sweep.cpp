#include "scenarios/tools/sweep/sweep.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <limits>
#include <memory>
#include <set>

#include "reports/html/document_html.h"
#include "scenarios/batch/workers/run_plans.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/options/plan_options.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/format/units.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/output_file.h"
#include "scenarios/tools/serve/session_replay.h"
#include "scenarios/tools/sweep/sweep_report.h"

namespace assize::scenarios {

namespace {

struct SweepOptions : PlanOptions {
    std::vector<std::string> varied;
    int workers = number_of_cores();
    std::string max_wall = "1h";
};

/// Returns the plan of each run, and sets the commands that repeat them.
sim::Result<std::vector<Plan>, LoadError> load_swept_plans(Sweep& sweep, const PlanChoice& base) {
    const auto text = TRY(read_scenario_text(base.path));
    std::vector<Plan> plans;
    for (SweepRun& run : sweep.runs) {
        const std::vector<std::string> varied = sweep.settings_of(run);
        PlanChoice choice = base;
        choice.settings.insert(choice.settings.end(), varied.begin(), varied.end());
        auto plan = load_plan(choice, text);
        if (!plan) {
            std::string& why = plan.error().why;
            for (const std::string& setting : varied) {
                const std::string place = "--set " + setting + ":";
                for (std::size_t at; (at = why.find(place)) != why.npos;)
                    why.replace(at, place.size(), "--vary " + setting + ":");
            }
            if (!why.ends_with('\n')) why += '\n';
            why += fmt::format("in the run with {}", fmt::join(varied, " "));
            return sim::Failure(plan.error());
        }
        if (plan->app) return sim::Failure(needs_command(base.path));
        run.reproduce = command_for(choice, plan->seed);
        plans.push_back(std::move(*plan));
    }
    return plans;
}

void run_swept_plans(Sweep& sweep, const std::vector<Plan>& plans, RunPlansOptions how,
                     const CommonOptions& common) {
    std::vector<const Plan*> all;
    for (const Plan& plan : plans) all.push_back(&plan);
    ProgressLine progress(common, "sweeping");
    std::size_t ended = 0;
    how.interrupted = [&] {
        progress.show([&] { return fmt::format("{} of {} runs", ended, all.size()); });
        return InterruptGuard::is_interrupt_requested();
    };
    run_plans(all, how, [&](std::size_t index, const Outcome& outcome) {
        sweep.runs[index].outcome = outcome;
        ended += 1;
        return all.size();
    });
}

sim::Result<void, std::string> write_sweep(const std::filesystem::path& folder,
                                           const Sweep& sweep) {
    const auto written =
        write_whole_file(folder / "sweep.json", sweep_json(sweep, build_info().git_revision));
    if (!written) return written;
    return write_whole_file(folder / "sweep.html", to_html(sweep_document(sweep), "assize sweep"));
}

ExitCode exit_code_of_sweep(const Sweep& sweep) {
    if (InterruptGuard::is_interrupt_requested()) return ExitCode::kInterrupted;
    std::set<ExitCode> codes;
    for (const SweepRun& run : sweep.runs) codes.insert(exit_code_of(run.outcome->ending));
    for (const ExitCode worst : {ExitCode::kCrashed, ExitCode::kViolated}) {
        if (codes.contains(worst)) return worst;
    }
    return *codes.rbegin();
}

ExitCode run_sweep_command(const SweepOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    const auto wall = format::read_duration(options.max_wall).value_or(sim::Duration::zero());
    const std::int64_t wall_seconds = wall / sim::Duration::seconds(1);
    if (wall_seconds < 1 || wall_seconds > std::numeric_limits<int>::max()) {
        return print_error(ExitCode::kUsage, "--max-wall is '" + options.max_wall +
                                                 "'; it is a duration from 1s, such as 5m");
    }
    auto sweep = sweep_of(options.varied);
    if (!sweep) return print_error(ExitCode::kUsage, "--vary: " + sweep.error());
    if (choice->seed && std::ranges::count(sweep->keys, "seed") > 0) {
        return print_error(ExitCode::kUsage, "--seed excludes --vary seed=...");
    }
    const auto plans = load_swept_plans(*sweep, *choice);
    if (!plans) return print_error_lines(plans.error().code, plans.error().why);
    sweep->scenario = std::filesystem::path(options.path).stem();

    const InterruptGuard interrupt_guard;
    const auto folder = std::filesystem::path(options.out) / ("sweep-" + sweep->scenario);
    // Replaces the files of an earlier sweep, and finds a wrong path before the long work.
    auto written = write_sweep(folder, *sweep);
    if (!written && !is_out_of_space(written.error()))
        return print_error(ExitCode::kCannotWrite, written.error());

    const AttemptLimits limits{.max_events = std::numeric_limits<std::uint64_t>::max(),
                               .max_time = RunOptions().max_time,
                               .judged = Judged::kAsRun,
                               .caveats = options.caveats,
                               .strict = options.strict};
    run_swept_plans(*sweep, *plans,
                    {.workers = options.workers,
                     .limits = limits,
                     .wall_seconds = static_cast<int>(wall_seconds)},
                    common);

    written = write_sweep(folder, *sweep);
    reports::Document document = sweep_document(*sweep);
    document.footer();
    if (written) document.code("Plots", folder / "sweep.html");
    print_document(document, common);
    if (common.json) fmt::print("{}", sweep_json(*sweep, build_info().git_revision));
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    return exit_code_of_sweep(*sweep);
}

}  // namespace

Command add_sweep(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "sweep", "Compare throughput, latency and outages of a scenario with different settings");
    const auto options = std::make_shared<SweepOptions>();
    parser
        ->add_option("scenario", options->path,
                     "A scenario from the library, a scenario file, or a plan file")
        ->type_name("SCENARIO")
        ->required();
    parser
        ->add_option(
            "--vary", options->varied,
            "A key, as in --set, and the values to try. Repeat the option to run all combinations")
        ->type_name("KEY=A,B,C")
        ->expected(1)
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)
        ->required();
    add_plan_options(*parser, *options);
    parser
        ->add_option("-j,--jobs", options->workers,
                     "The number of parallel runs (default: one for each core)")
        ->type_name("N")
        ->check(CLI::Range(1, kWorkersMost));
    parser
        ->add_option("--max-wall", options->max_wall,
                     "Stop a run after this much real time (default: 1h)")
        ->type_name("TIME");
    return Command{.parser = parser,
                   .run = [options, &common] { return run_sweep_command(*options, common); }};
}

}  // namespace assize::scenarios
