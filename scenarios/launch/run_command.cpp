#include "scenarios/launch/run_command.h"

#include <fmt/format.h>

#include "reports/words/quoting.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/first_difference.h"
#include "scenarios/launch/run_experiments.h"
#include "scenarios/launch/run_output.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {
namespace {

LiveOptions live_options_of(const RunCommandOptions& options, const std::string& reproduce,
                            const RunFolder& folder) {
    return {.reproduce = reproduce,
            .trace_file = folder.path_of(kTraceFile).string(),
            .history_file = folder.path_of(kHistoryFile).string(),
            .limits = options.limits,
            .caveats = options.caveats,
            .metrics_file = options.metrics.file_in(folder.path()),
            .sees_nodes = !options.clients_only,
            .nodes_folder = folder.path_of(kNodesFolder),
            .real_time = options.real_time,
            .strict = options.strict};
}

ExitCode run_plan(const LoadedPlan& loaded, const RunCommandOptions& options,
                  const CommonOptions& common) {
    const auto& [plan, choice, text] = loaded;
    StepTimer phases(common.verbose);
    std::string reproduce = command_for(choice, plan.seed);
    if (options.on) reproduce += " --on " + reports::for_shell(*options.on);
    if (options.clients) reproduce += " --clients " + reports::for_shell(*options.clients);
    if (options.real_time) reproduce += " --real-time";
    if (options.clients_only) reproduce += " --clients-only";
    const std::string name = run_name(plan.scenario, plan.seed) + (plan.on ? "-kafka" : "") +
                             (plan.clients ? "-java" : "");
    const std::string plan_text = to_toml(plan);
    const auto kind = has_real_processes(plan) ? RunFolder::Kind::kRealRun : RunFolder::Kind::kRun;
    auto folder =
        open_run_folder(std::filesystem::path(options.out) / name, plan_text, {kind}, common);
    if (!folder) return print_error(ExitCode::kCannotWrite, folder.error());
    // Update the `latest` link now. If this run is killed, the link must not point to an earlier
    // verdict.
    if (!folder->become_latest() && !os::is_out_of_space(*folder->error()))
        return print_error(ExitCode::kCannotWrite, *folder->error());
    phases.done("the plan");

    LiveRun live_run = run_live(plan, live_options_of(options, reproduce, *folder), common);
    phases.done("the run");
    if (!live_run.result.has_verdict()) {
        if (std::error_code ignored; std::filesystem::exists(folder->earlier(), ignored))
            fmt::print(stderr, "assize: the earlier run is now in {}\n",
                       folder->earlier().string());
        return print_run_error(plan, choice.path, live_run.result, reproduce);
    }
    remove_runs(folder->earlier());

    reports::RunSummary summary = summary_of(plan, choice.path, live_run.result, reproduce);
    ExitCode determinism = ExitCode::kHeld;
    if (options.check_determinism && !live_run.result.stopped_early) {
        const LiveRun second = run_live(
            plan,
            {.reproduce = reproduce, .limits = options.limits, .sees_nodes = !options.clients_only},
            common);
        for (const std::string& error : second.result.file_errors)
            live_run.result.file_errors.push_back(error);
        determinism = second.result.stopped_early ? ExitCode::kUndecided
                                                  : compare_runs(plan, live_run, second, reproduce);
        const bool is_same = determinism == ExitCode::kHeld;
        if (summary.target && determinism == ExitCode::kNonDeterminism)
            summary.target->is_replayable = false;
        if (is_same && summary.is_replayable())
            summary.determinism = reports::Determinism::kChecked;
        phases.done("the second run");
    }
    if (determinism != ExitCode::kHeld) summary.exit_code.reset();
    run_experiments(loaded, live_run.result, summary, common, options.limits,
                    options.max_rerun_events);
    phases.done("the further runs");
    write_reports(*folder, summary, live_run, plan_text, phases);
    print_report(summary, live_run, common);
    print_plan_errors(choice.path, live_run.result);
    return worse_of(exit_code_of(live_run.result), determinism);
}

}  // namespace

ExitCode run_scenario(const RunCommandOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    const auto text = read_chosen_text(*choice);
    if (!text) return print_error(text.error());
    auto plan = load_plan(*choice, *text);
    if (!plan) return print_error(plan.error());
    if (options.on) plan->on = options.on == "model" ? std::nullopt : options.on;
    if (options.clients)
        plan->clients = options.clients == "model" ? std::nullopt : options.clients;
    if (!plan->on && options.real_time)
        return print_error(ExitCode::kUsage,
                           "--real-time is only for a run with --on kafka:VERSION");
    if (const std::string part = plan->on ? "" : part_that_needs_kafka(*plan); !part.empty()) {
        return print_error(bad_input(fmt::format("{} needs real Kafka. Run: {} --on kafka:{}", part,
                                                 command_for(*choice, plan->seed),
                                                 default_release_for(plan->cluster))));
    }
    if (!has_real_processes(*plan)) return run_plan({*plan, *choice, *text}, options, common);
    if (!options.prepare_real_run) {
        return print_error(
            ExitCode::kUsage,
            "a run with real processes needs the whole program, which ./assize doctor builds");
    }
    if (plan->on && (options.metrics.file || options.clients_only))
        return print_error(ExitCode::kUsage, "--metrics and --clients-only are only for the model");
    RunCommandOptions chosen = options;
    const auto prepared = options.prepare_real_run(*plan, chosen.real_time, choice->path, common);
    if (!prepared) return print_error(prepared.error());
    if (chosen.real_time && options.check_determinism)
        return print_error(ExitCode::kUnavailable, "--check-determinism needs virtual time");
    return run_plan({*plan, *choice, *text}, chosen, common);
}

ExitCode compare_runs(const Plan& plan, const LiveRun& first, const LiveRun& second,
                      const std::string& reproduce) {
    if (second.result.trace_hash == first.result.trace_hash) return ExitCode::kHeld;
    return print_error(
        ExitCode::kNonDeterminism,
        fmt::format("two runs of the same plan differ, with seed {}: {}{}\nReproduce:  {} "
                    "--check-determinism",
                    seed_text(plan.seed),
                    first_difference(first.log, second.log)
                        .value_or("their trace hashes differ, but their events do not"),
                    first.nodes_folder ? difference_in_nodes(*first.nodes_folder, second) : "",
                    reproduce));
}

}  // namespace assize::scenarios
