#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/cli/exit_status.h"
#include "scenarios/cli/live_run.h"
#include "scenarios/cli/options/limit_options.h"
#include "scenarios/cli/options/load_plan.h"
#include "scenarios/cli/options/metrics_option.h"
#include "scenarios/cli/options/plan_options.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/run_output.h"
#include "scenarios/cli/output/summary.h"
#include "scenarios/cli/second_run.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios {

namespace {

struct RunCommandOptions : PlanOptions {
    bool check_determinism = false;
    Limits limits = {};
    MetricsOption metrics = {};
};

ExitCode run_plan(const Plan& plan, const PlanChoice& choice, const RunCommandOptions& options,
                  const CommonOptions& common) {
    StepTimer phases(common.verbose);
    const std::string reproduce = command_for(choice, plan.seed);
    auto folder = RunFolder::create(options.out, run_name(plan.scenario, plan.seed));
    if (!folder) return print_error(ExitCode::kCannotWrite, folder.error());
    const std::string plan_text = to_toml(plan);
    if (auto written = folder->write(kPlanFile, plan_text); !written) {
        return print_error(ExitCode::kCannotWrite, written.error());
    }
    phases.done("the plan");

    const LiveRun live_run = run_live(plan,
                                      {.reproduce = reproduce,
                                       .trace_file = folder->path_of(kTraceFile).string(),
                                       .history_file = folder->path_of(kHistoryFile).string(),
                                       .limits = options.limits,
                                       .caveats = options.caveats,
                                       .metrics_file = options.metrics.file_in(folder->path())},
                                      common);
    phases.done("the run");
    if (!live_run.result.file_errors.empty()) {
        return print_run_error(plan, choice.path, live_run.result, reproduce);
    }
    if (auto written = folder->become_latest(); !written) {
        return print_error(ExitCode::kCannotWrite, written.error());
    }
    if (!has_verdict(plan, live_run.result)) {
        return print_run_error(plan, choice.path, live_run.result, reproduce);
    }

    reports::RunSummary summary = summary_of(plan, choice.path, live_run.result, reproduce);
    ExitCode determinism = ExitCode::kHeld;
    if (options.check_determinism && !live_run.result.stopped_early) {
        const LiveRun second =
            run_live(plan, {.reproduce = reproduce, .limits = options.limits}, common);
        if (!second.result.file_errors.empty())
            return print_error(ExitCode::kCannotWrite, second.result.file_errors.front());
        determinism = second.result.stopped_early ? ExitCode::kUndecided
                                                  : compare_runs(plan, live_run, second, reproduce);
        const bool is_same = determinism == ExitCode::kHeld;
        if (is_same) summary.determinism = reports::Determinism::kChecked;
        phases.done("the second run");
    }
    if (auto written = write_reports(*folder, summary, live_run, plan_text, phases); !written) {
        return print_error(ExitCode::kCannotWrite, written.error());
    }
    print_report(summary, live_run, common);
    print_plan_errors(choice.path, live_run.result);
    const ExitCode judged = exit_code_of(plan, live_run.result, strictness_of(options.strict));
    if (determinism == ExitCode::kUndecided && judged == ExitCode::kViolated) return judged;
    return determinism == ExitCode::kHeld ? judged : determinism;
}

ExitCode run_run(const RunCommandOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    const auto plan = load_plan(*choice);
    if (!plan) return print_error_lines(plan.error().code, plan.error().why);
    return run_plan(*plan, *choice, options, common);
}

}  // namespace

Command add_run(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("run", "Run a scenario and check which guarantees held");
    const auto options = std::make_shared<RunCommandOptions>();
    parser
        ->add_option("scenario", options->path,
                     "A scenario or plan file, or a name such as leader_crash")
        ->type_name("SCENARIO|PLAN")
        ->required();
    add_plan_options(*parser, *options);
    add_limits(*parser, options->limits);
    add_metrics(*parser, options->metrics);
    parser->add_flag("--check-determinism", options->check_determinism,
                     "Run twice, and show the first event that differs, if any");
    return Command{.parser = parser,
                   .run = [options, &common] { return run_run(*options, common); }};
}

}  // namespace assize::scenarios
