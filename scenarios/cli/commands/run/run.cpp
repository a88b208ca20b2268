#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/cli/commands/run_on_kafka.h"
#include "scenarios/cli/options/limit_options.h"
#include "scenarios/cli/options/metrics_option.h"
#include "scenarios/cli/options/plan_options.h"
#include "scenarios/console/print_error.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/folder_lock.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/exit_status.h"
#include "scenarios/tools/run/live_run.h"
#include "scenarios/tools/run/load_plan.h"
#include "scenarios/tools/run/run_output.h"
#include "scenarios/tools/run/second_run.h"
#include "scenarios/tools/run/summary.h"

namespace assize::scenarios {

namespace {

struct RunCommandOptions : PlanOptions {
    std::optional<std::string> on = std::nullopt;
    bool clients_only = false;
    bool check_determinism = false;
    Limits limits = {};
    MetricsOption metrics = {};
};

LiveOptions live_options_of(const RunCommandOptions& options, const std::string& reproduce,
                            const RunFolder& folder, const RealRun* kafka) {
    LiveOptions live{.reproduce = reproduce,
                     .trace_file = folder.path_of(kTraceFile).string(),
                     .history_file = folder.path_of(kHistoryFile).string(),
                     .limits = options.limits,
                     .caveats = options.caveats,
                     .metrics_file = options.metrics.file_in(folder.path()),
                     .sees_nodes = !options.clients_only,
                     .strict = options.strict};
    if (!kafka) return live;
    live.run_on_nodes = [kafka, nodes = folder.path_of(kNodesFolder)](const Plan& plan,
                                                                      const RunOptions& given) {
        return kafka->run(plan, nodes, given);
    };
    return live;
}

/// `kafka` is null for the model.
ExitCode run_plan(const Plan& plan, const PlanChoice& choice, const RealRun* kafka,
                  const RunCommandOptions& options, const CommonOptions& common) {
    StepTimer phases(common.verbose);
    std::string reproduce = command_for(choice, plan.seed);
    if (kafka) reproduce += " --on " + for_shell(kafka->on);
    if (options.clients_only) reproduce += " --clients-only";
    const std::string name = run_name(plan.scenario, plan.seed) + (kafka ? "-kafka" : "");
    // Real nodes keep their data in the folder while they run.
    sim::Result<OwnedDescriptor, std::string> lock = OwnedDescriptor();
    if (kafka) lock = lock_folder(std::filesystem::path(options.out) / name);
    if (!lock) return print_error(ExitCode::kCannotWrite, lock.error());
    auto folder = RunFolder::create(options.out, name);
    if (!folder) return print_error(ExitCode::kCannotWrite, folder.error());
    const std::string plan_text = to_toml(plan);
    // If this run is killed, the link must not lead to the verdict of an earlier one.
    const bool is_written = folder->write(kPlanFile, plan_text) && folder->become_latest();
    if (!is_written && !is_out_of_space(*folder->error()))
        return print_error(ExitCode::kCannotWrite, *folder->error());
    phases.done("the plan");

    LiveRun live_run = run_live(plan, live_options_of(options, reproduce, *folder, kafka), common);
    phases.done("the run");
    if (!live_run.result.has_verdict()) {
        return print_run_error(plan, choice.path, live_run.result, reproduce);
    }

    reports::RunSummary summary = summary_of(plan, choice.path, live_run.result, reproduce);
    if (kafka) {
        summary.target = kafka->target;
        summary.target->nodes_cpu_ns = live_run.result.stats.nodes_cpu_ns;
        summary.target->assize_cpu_ns = own_cpu_ns();
    }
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
        if (is_same) summary.determinism = reports::Determinism::kChecked;
        phases.done("the second run");
    }
    if (determinism != ExitCode::kHeld) summary.exit_code.reset();
    if (!kafka) find_needed_faults(plan, summary);
    phases.done("the runs without each fault");
    write_reports(*folder, summary, live_run, plan_text, phases);
    print_report(summary, live_run, common);
    print_plan_errors(choice.path, live_run.result);
    const ExitCode judged = exit_code_of(live_run.result);
    if (determinism == ExitCode::kUndecided && judged == ExitCode::kViolated) return judged;
    return determinism == ExitCode::kHeld ? judged : determinism;
}

ExitCode run_run(const RunCommandOptions& options, PrepareRealRun* prepare,
                 const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    const auto plan = load_plan(*choice);
    if (!plan) return print_error_lines(plan.error().code, plan.error().why);
    if (!options.on) return run_plan(*plan, *choice, nullptr, options, common);
    if (!prepare)
        return print_error(ExitCode::kUsage, "--on needs the whole program: ./assize run");
    const auto kafka = prepare(*options.on, *plan, choice->path, common);
    if (!kafka) return print_error_lines(kafka.error().code, kafka.error().why);
    return run_plan(*plan, *choice, &*kafka, options, common);
}

}  // namespace

Command add_run_with(CLI::App& line, const CommonOptions& common, PrepareRealRun* prepare) {
    CLI::App* parser =
        line.add_subcommand("run", "Simulate a scenario, and report what happened to the data");
    parser->footer(
        "Examples:\n"
        "  assize run leader_crash\n"
        "  assize run leader_crash --set producer.0.config.acks=1 --seed 7\n"
        "  assize run scenario.toml --broker-config server.properties");
    const auto options = std::make_shared<RunCommandOptions>();
    parser
        ->add_option("scenario", options->path,
                     "A scenario file, a name from `assize list scenarios`, or a plan (a file that "
                     "fixes all choices of one run)")
        ->type_name("SCENARIO|PLAN")
        ->required();
    add_plan_options(*parser, *options);
    add_limits(*parser, options->limits);
    add_metrics(*parser, options->metrics);
    parser->add_flag("--check-determinism", options->check_determinism,
                     "Run twice, and fail if any event differs");
    parser->add_flag("--clients-only", options->clients_only,
                     "Check only the guarantees that clients can observe, as --on does");
    parser
        ->add_option("--on", options->on,
                     "Start a real Kafka and run the scenario on it in real time. TARGET is a "
                     "version, such as kafka:4.4.0, or kafka:FOLDER")
        ->type_name("TARGET")
        ->excludes("--check-determinism", "--metrics", "--clients-only");
    return Command{.parser = parser, .run = [options, prepare, &common] {
                       return run_run(*options, prepare, common);
                   }};
}

Command add_run_on_model(CLI::App& line, const CommonOptions& common) {
    return add_run_with(line, common, nullptr);
}

}  // namespace assize::scenarios
