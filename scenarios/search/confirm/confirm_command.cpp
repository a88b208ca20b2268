#include "scenarios/search/confirm/confirm_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checkers/caveat_list.h"
#include "reports/words/quoting.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/kafka/real_run.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/launch/run_on_kafka.h"
#include "scenarios/launch/run_output.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/launch/scenario_library.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/run/runner/runner.h"
#include "scenarios/search/batch/program_runner.h"
#include "scenarios/search/confirm/confirmation.h"
#include "scenarios/search/confirm/release_table.h"
#include "scenarios/search/hunt/hunt_json.h"
#include "scenarios/serve/session_replay.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {
namespace {

/// One invocation of `assize run` in a child process.
struct ChildRun {
    std::filesystem::path folder;        // The value of --out.
    std::vector<std::string> arguments;  // The plan file and any other options.
};

/// The time that an interrupted run gets to remove the data of its nodes before it is killed.
constexpr sim::Duration kTimeToEnd = sim::Duration::milliseconds(1500);

sim::Result<ProgramRunner::Command, std::string> command_for(const ChildRun& run) {
    const std::filesystem::path output = run.folder / kOutputFile;
    TRY(os::write_whole_file(output, ""));
    std::vector<std::string> words{"/proc/self/exe", "--progress=none", "run", "--out",
                                   run.folder.string()};
    words.insert(words.end(), run.arguments.begin(), run.arguments.end());
    for (const std::string& each : permission_arguments()) words.push_back(each);
    return ProgramRunner::Command{words, {.file = output.string()}};
}

/// Starts the runs in order, at most `jobs` at a time. Calls `on_end` with the index and the exit
/// status of each run. The calls are in the order of `runs`, whichever run ends first. If `on_end`
/// returns false, or after an interrupt, the remaining runs are terminated.
/// Fails: a folder cannot be created, or a process cannot be started.
sim::Result<void, std::string> run_children(
    const std::vector<ChildRun>& runs, int jobs, const CommonOptions& common,
    const std::function<bool(std::size_t index, int status)>& on_end) {
    ProgramRunner runner(jobs, sim::Duration::zero(),
                         [&](std::uint64_t job) { return command_for(runs[job]); });
    std::size_t ended = 0;
    std::optional<ProgressLine> progress;
    const auto report = [&](std::size_t index, const Outcome& outcome) {
        ended = index + 1;
        progress.reset();  // Remove the progress line, because `on_end` prints.
        return !InterruptGuard::is_interrupt_requested() &&
               on_end(index, *outcome.program->exit_status);
    };
    run_in_order(runner, runs.size(), report, [&] {
        if (!progress) progress.emplace(common, "confirming");
        progress->show([&] {
            return fmt::format("{} of at most {} runs have ended, {} running", ended, runs.size(),
                               runner.running());
        });
        return runner.error() || InterruptGuard::is_interrupt_requested();
    });
    runner.terminate(kTimeToEnd);
    if (runner.error()) return sim::Failure(*runner.error());
    return {};
}

std::string attempt_name(std::size_t number) {
    return fmt::format("attempt-{}", number);
}

std::string cold_attempt_name(std::int64_t number) {
    return fmt::format("cold-{}", number);
}

/// Prints a progress message to standard error immediately, because the next attempt can take
/// minutes.
void say(const CommonOptions& common, const std::string& text) {
    if (!common.quiet)
        fmt::print(stderr, "{}", reports::to_text({reports::Tone::kUnsure, "", text}));
}

LoadError needs_plan_of_hunt(const std::filesystem::path& folder) {
    std::error_code ignored;
    std::vector<std::string> commands;
    for (const auto& each : std::filesystem::recursive_directory_iterator(folder, ignored)) {
        if (each.path().extension() == ".toml")
            commands.push_back("\nassize confirm " + reports::for_shell(each.path().string()));
    }
    std::ranges::sort(commands);
    return {ExitCode::kBadInput,
            fmt::format("{} is the folder of a hunt; name one of the plans of its corpus{}{}",
                        folder.string(), commands.empty() ? ", if it has found any" : ":",
                        fmt::join(commands, ""))};
}

void say_if_real_run(const std::string& folder, const CommonOptions& common) {
    std::error_code ignored;
    if (!std::filesystem::is_directory(std::filesystem::path(folder) / kNodesFolder, ignored))
        return;
    const auto run = read_saved_run(folder);
    say(common,
        fmt::format(
            "This is a run on a real Kafka, so only its plan is used. The failure to "
            "confirm is that of the model, which can be another one. On Kafka, {}.",
            run ? violations_in_words(run->summary.verdict, "it violated") : "it had no verdict"));
}

/// Returns the plan that shows a caveat on a real Kafka. This is the caveat's scenario, unless that
/// scenario does not suit real nodes. A plan of the same name then exists among the reproductions.
std::string plan_for_caveat(std::string_view id, const CommonOptions& common) {
    const std::string scenario(checkers::find_caveat(id)->scenario);
    const char* folder = is_installed() ? "../reproductions" : "../../docs/findings/reproductions";
    const auto plan = (library_folder() / folder / (scenario + ".toml")).lexically_normal();
    std::error_code ignored;
    if (library_folder().empty() || !std::filesystem::exists(plan, ignored)) return scenario;
    say(common, fmt::format("The scenario {} does not suit real nodes, so this plan is used: {}",
                            scenario, plan.string()));
    return plan.string();
}

std::string part_without_model(Plan plan) {
    plan.clients.reset();
    return part_that_needs_kafka(plan);
}

/// Takes the anomaly from a run on the plan's own release, or else on the first one to compare.
sim::Result<Adaptation, LoadError> adapt_on_kafka(Plan plan, const std::string& path,
                                                  ConfirmOptions& options,
                                                  const CommonOptions& common) {
    if (!plan.on) plan.on = options.on;
    // Another kind of client would give a run with another timing.
    if (options.clients.empty() && !plan.clients) options.clients = "model";
    if (options.clients == "model") plan.clients.reset();
    if (!options.clients.empty() && options.clients != "model") plan.clients = options.clients;
    plan.expect.clear();
    plan.expected_caveats.clear();
    TRY(prepare_real_run(plan, options.real_time, path, common));
    const RunResult result = real::run_on_kafka(plan, {.real_time = options.real_time});
    const auto anomaly = anomaly_of(result.verdict, result.verdict, {});
    if (anomaly && !result.lacks_verdict())
        return Adaptation{.anomaly = *anomaly, .plan = std::move(plan), .changes = {}};
    return sim::Failure(LoadError{
        ExitCode::kNothingRan,
        fmt::format("the model cannot run this plan, so it must fail on {}, but {}", *plan.on,
                    result.lacks_verdict()
                        ? "that run has no verdict: " + result.errors.front().what
                        : "it violates no guarantee there")});
}

/// If `options` lacks --on or --clients, fills in the choice of the plan. --on always gets a value.
sim::Result<Adaptation, LoadError> adapt_chosen(PlanChoice choice, supervisor::Clock clock,
                                                ConfirmOptions& options,
                                                const CommonOptions& common) {
    std::error_code ignored;
    if (std::filesystem::exists(std::filesystem::path(choice.path) / kHuntFile, ignored))
        return sim::Failure(needs_plan_of_hunt(choice.path));
    const bool is_name = !std::filesystem::exists(choice.path, ignored) &&
                         choice.path.find_first_of("./") == std::string::npos;
    // The argument can name a scenario or a caveat (a known cause of violations). A hyphen
    // indicates a caveat, because scenario names use underscores instead.
    const std::string caveat =
        is_name && choice.path.find('-') != std::string::npos ? choice.path : "";
    if (!caveat.empty()) {
        if (const auto error = check_caveat_id(caveat)) return sim::Failure(bad_input(*error));
        if (const auto* known = checkers::find_caveat(caveat); known->needs_real_nodes) {
            return sim::Failure(bad_input(
                fmt::format("the model does not have {}, so there is no simulated run to confirm. "
                            "In Assize's repository, run: assize run {} --on kafka:4.4.0",
                            caveat, known->scenario)));
        }
        choice.path = plan_for_caveat(caveat, common);
    }
    TRY(confine_run_folder(choice.path).map_error(bad_input));
    choice.path = plan_path_of(choice.path);
    if (has_session(choice.path)) return sim::Failure(needs_standalone_plan(choice.path));
    auto plan = TRY(load_plan(choice));
    if (options.on.empty())
        options.on = plan.on.value_or(to_string(real::default_kafka_for(plan.cluster)));
    const bool compares = options.releases.size() > 1;
    if (const std::string part = part_without_model(plan); !part.empty()) {
        if (compares) return adapt_on_kafka(plan, choice.path, options, common);
        return sim::Failure(bad_input(fmt::format(
            "{} needs real Kafka, so there is no simulated run to confirm. Run: assize run {} "
            "--on {}",
            part, reports::for_shell(choice.path),
            reports::for_shell(options.on) + given_permission_options())));
    }
    plan.kafka.jars.reset();  // Only the original jars can confirm a failure.
    if (options.clients.empty() && !compares) options.clients = plan.clients.value_or("");
    return adapt(plan, choice.path, clock, caveat).map_error([](const Obstacle& why) {
        const bool is_rejected = why.kind == Obstacle::Kind::kRefused;
        return LoadError{is_rejected ? ExitCode::kBadInput : ExitCode::kNothingRan,
                         to_string(why.reasons)};
    });
}

/// Finds the nodes and the clients that `options` names. By default, the clients are the Java
/// clients of the nodes' release, or the model's clients if the Java clients cannot run the plan.
sim::Result<void, LoadError> find_real_parts(Confirmation& all, const ConfirmOptions& options,
                                             const CommonOptions& common) {
    all.on = options.on;
    Plan plan = all.adaptation.plan;
    if (options.clients.empty())
        plan.clients = "java" + all.on.substr(all.on.find(':'));
    else if (options.clients != "model")
        plan.clients = options.clients;
    const auto rejections = real::rejections_of_real_parts(plan, options.path, all.clock);
    if (!rejections.empty()) {
        if (!options.clients.empty()) return sim::Failure(bad_input(to_string(rejections)));
        plan.clients.reset();
        all.fallback =
            fmt::format("The model's clients are used, because {}.", rejections.front().message);
    }
    all.kafka = TRY(find_kafka(all.on, plan, common));
    if (plan.clients) {
        all.clients = *plan.clients;
        all.clients_version = TRY(find_kafka(all.clients, plan, common, true)).version;
    }
    if (all.clock == supervisor::Clock::kReal) return {};
    plan.on = all.on;
    TRY(prepare_jvms(plan, common));
    all.adaptation.plan.kafka.jvms = plan.kafka.jvms;
    if (all.adaptation.control) all.adaptation.control->plan.kafka.jvms = plan.kafka.jvms;
    return {};
}

/// Reports a mistyped release before the attempts on the others are made.
sim::Result<void, LoadError> find_releases(const ConfirmOptions& options,
                                           const CommonOptions& common) {
    for (std::string each : options.releases) TRY(find_kafka(each, {}, common));
    return {};
}

/// Takes Confirmation::folder, and writes the plans. First removes the files of an earlier
/// confirmation, because they would look like new results. Other files in the folder are kept.
sim::Result<RunFolder, std::string> write_plans(Confirmation& all, const CommonOptions& common) {
    auto folder = TRY(
        open_run_folder(all.folder, to_toml(all.adaptation.plan), {.files = kReportFiles}, common));
    if (folder.error()) return sim::Failure(*folder.error());
    all.folder = folder.path();
    for (const char* name : {"model", kControlName}) remove_runs(all.folder / name);
    for (std::size_t number = 1; number <= kMaxAttempts; ++number)
        remove_runs(all.folder / attempt_name(number));
    for (std::int64_t number = 1; number <= ColdRuns::kSeeds; ++number)
        remove_runs(all.folder / cold_attempt_name(number));
    remove_output(all.folder / kControlPlanFile, OutputKind::kPlan);
    if (all.adaptation.control)
        TRY(write_output(all.folder / kControlPlanFile, OutputKind::kPlan,
                         to_toml(all.adaptation.control->plan)));
    return folder;
}

sim::Result<void, std::string> run_on_model(Confirmation& all, const CommonOptions& common) {
    const ChildRun child{all.folder / "model", {all.folder / kPlanFile}};
    TRY(run_children({child}, 1, common, [](std::size_t, int) { return true; }));
    auto run = read_saved_run(latest_run_in(child.folder).string());
    if (!run) return sim::Failure(os::read_whole_file(child.folder / kOutputFile).value_or(""));
    all.model = std::move(*run);
    return {};
}

ChildRun child_on_kafka(const Confirmation& all, const std::string& name, std::string_view file,
                        std::uint64_t seed) {
    ChildRun child{
        all.folder / name,
        {all.folder / file, "--seed", seed_text(seed), "--on", all.on, "--clients", all.clients}};
    if (all.clock == supervisor::Clock::kReal) child.arguments.emplace_back("--real-time");
    return child;
}

/// Tries one seed after the other, until an attempt shows the anomaly.
sim::Result<void, std::string> run_attempts(Confirmation& all, const ConfirmOptions& options,
                                            const CommonOptions& common) {
    const std::uint64_t first_seed = all.adaptation.plan.seed;
    std::vector<ChildRun> runs;
    for (std::size_t i = 0; std::cmp_less(i, options.attempts); ++i)
        runs.push_back(child_on_kafka(all, attempt_name(i + 1), kPlanFile, first_seed + i));
    bool has_shown_output = false;
    const auto done = run_children(runs, options.jobs, common, [&](std::size_t i, int status) {
        KafkaRun attempt = judge_kafka_run(runs[i].folder, first_seed + i, status,
                                           all.adaptation.anomaly, &all.model);
        say(common, fmt::format("{}: {}", attempt.name, result_in_words(attempt)));
        if (!attempt.run && !std::exchange(has_shown_output, true))
            fmt::print(stderr, "{}",
                       os::read_whole_file(runs[i].folder / kOutputFile).value_or(""));
        all.add_attempt(std::move(attempt));
        return !all.shown();
    });
    // With -j, later attempts have been started, but they are not part of the result.
    std::error_code ignored;
    for (std::size_t i = all.attempts.size(); i < runs.size(); ++i) {
        std::filesystem::remove(runs[i].folder / kOutputFile, ignored);
        if (!remove_runs(runs[i].folder)) std::filesystem::remove(runs[i].folder, ignored);
    }
    return done;
}

sim::Result<void, std::string> run_on_cold_jvms(Confirmation& all, const ConfirmOptions& options,
                                                const CommonOptions& common) {
    if (!all.shown() || !all.shown()->run->summary.target->has_warm_jvms ||
        !all.adaptation.anomaly.not_guaranteed.empty())
        return {};
    const std::uint64_t first_seed = all.shown()->seed;
    std::vector<ChildRun> runs;
    for (std::uint64_t i = 0; std::cmp_less(i, ColdRuns::kSeeds); ++i) {
        runs.push_back(child_on_kafka(all, cold_attempt_name(std::ssize(runs) + 1), kPlanFile,
                                      first_seed + i));
        runs.back().arguments.emplace_back("--set=kafka.jvms=cold");
    }
    ColdRuns& cold = all.cold_runs.emplace();
    return run_children(runs, options.jobs, common, [&](std::size_t i, int status) {
        KafkaRun& run = all.cold_attempts.emplace_back(judge_kafka_run(
            runs[i].folder, first_seed + i, status, all.adaptation.anomaly, &all.model));
        run.run.reset();
        say(common, fmt::format("{}: {}", run.name, result_in_words(run)));
        if (run.ending != KafkaRun::Ending::kNoVerdict) ++cold.ended;
        if (run.ending == KafkaRun::Ending::kShown) cold.seed = run.seed;
        return !cold.seed;
    });
}

sim::Result<void, std::string> run_control(Confirmation& all, const CommonOptions& common) {
    if (!all.shown() || !all.adaptation.control) return {};
    const std::uint64_t seed = all.shown()->seed;
    const ChildRun child = child_on_kafka(all, kControlName, kControlPlanFile, seed);
    return run_children({child}, 1, common, [&](std::size_t, int status) {
        all.control = judge_kafka_run(child.folder, seed, status, all.adaptation.anomaly, nullptr);
        say(common, fmt::format("{}: {}", kControlName, result_in_words(*all.control)));
        return true;
    });
}

void say_adaptation(const Confirmation& all, const CommonOptions& common) {
    const Adaptation& adaptation = all.adaptation;
    say(common,
        fmt::format(
            "Looking for this failure on Kafka {}: {}. The model shows it with {} of {} seeds.",
            all.kafka.version, to_words(adaptation.anomaly), adaptation.shown, kRehearsals));
    if (!all.fallback.empty()) say(common, all.fallback);
    for (const std::string& change : adaptation.changes)
        say(common, fmt::format("The plan was changed for real processes: {}.", change));
    if (adaptation.shown * 2 < kRehearsals) {
        say(common,
            "Warning: the failure depends on exact timing, so the attempts will probably miss it, "
            "and a miss says little about the model. If this plan was shrunk, confirm the original "
            "run instead.");
    }
}

ExitCode say_result(const Confirmation& all, bool is_saved, const CommonOptions& common) {
    reports::Document document = confirm_document(all, reports::Document::Level::kDetail);
    if (is_saved) document.code("Report", all.folder / "confirm.html");
    if (!common.quiet) fmt::print(stderr, "\n");
    print_document(document, common);
    if (common.json) fmt::print("{}", all.json());
    if (InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted: partial results were written");
    if (all.shown()) return ExitCode::kHeld;
    return all.result() == "undecided" ? ExitCode::kUndecided : ExitCode::kViolated;
}

/// Makes the attempts on the release ConfirmOptions::on, in a subfolder of Confirmation::folder.
sim::Result<ReleaseRuns, std::string> try_release(Confirmation all, std::size_t number,
                                                  const ConfirmOptions& options,
                                                  const CommonOptions& common) {
    ReleaseRuns runs{options.on.substr(options.on.find(':') + 1),
                     fmt::format("release-{}", number)};
    say(common, fmt::format("Trying Kafka {}.", runs.release));
    all.folder /= runs.folder;
    if (const auto found = find_real_parts(all, options, common); !found) {
        runs.obstacle = found.error().why;
        return runs;
    }
    const auto folder = TRY(write_plans(all, common));
    TRY(run_attempts(all, options, common));
    runs.attempts = std::move(all.attempts);
    for (KafkaRun& each : runs.attempts) each.run.reset();
    return runs;
}

sim::Result<ExitCode, std::string> compare_releases(Confirmation& all, ConfirmOptions options,
                                                    const CommonOptions& common) {
    TRY(run_on_model(all, common));  // A plan that needs Kafka runs on its own release instead.
    std::vector<ReleaseRuns> releases;
    for (const std::string& each : options.releases) {
        options.on = each;
        releases.push_back(TRY(try_release(all, releases.size() + 1, options, common)));
        if (InterruptGuard::is_interrupt_requested())
            return print_error(ExitCode::kInterrupted, "interrupted");
    }
    const ReleaseTable table(all.adaptation.anomaly, releases, states_at_faults(all.model.log),
                             all.command);
    reports::Document page = table.document(!all.adaptation.plan.on);
    TRY(write_report_files(all.folder, page, table.json()));
    page.code("Report", all.folder / "confirm.html");
    print_document(page, common);
    if (common.json) fmt::print("{}", table.json());
    return table.exit_code();
}

std::string command_of(const ConfirmOptions& options, const PlanChoice& choice,
                       const std::vector<std::string>& releases, const std::string& clients) {
    return fmt::format(
        "assize confirm {}{}{} --on {}{} --runs {}{}", reports::for_shell(options.path),
        options.seed.empty() ? "" : " --seed " + options.seed,
        set_options(choice) + given_permission_options(),
        fmt::join(sim::collect<std::string>(
                      releases, [](const std::string& each) { return reports::for_shell(each); }),
                  " --on "),
        options.clients.empty() ? "" : " --clients " + reports::for_shell(clients),
        options.attempts, options.real_time ? " --real-time" : "");
}

}  // namespace

ExitCode run_confirm(const ConfirmOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    say_if_real_run(choice->path, common);
    const auto allowed = choose_clock(options.real_time);
    if (!allowed) return print_error(allowed.error());
    const supervisor::Clock clock = *allowed;
    ConfirmOptions chosen = options;
    if (!options.releases.empty()) chosen.on = options.releases.front();
    auto adaptation = adapt_chosen(*choice, clock, chosen, common);
    if (!adaptation) return print_error(adaptation.error());
    const Plan& plan = adaptation->plan;
    Confirmation all{.clock = clock,
                     .folder = std::filesystem::path(options.out) /
                               ("confirm-" + run_name(plan.scenario, plan.seed)),
                     .adaptation = *adaptation};
    const bool compares = options.releases.size() > 1;
    if (const auto found =
            compares ? find_releases(chosen, common) : find_real_parts(all, chosen, common);
        !found)
        return print_error(found.error());
    all.command = compares ? command_of(options, *choice, options.releases, options.clients)
                           : command_of(options, *choice, {all.on}, all.clients);
    const auto folder = write_plans(all, common);
    if (!folder) return print_error(ExitCode::kCannotWrite, folder.error());
    const InterruptGuard interrupt_guard;
    if (compares) {
        const auto code = compare_releases(all, chosen, common);
        if (!code && InterruptGuard::is_interrupt_requested())
            return print_error(ExitCode::kInterrupted, "interrupted");
        return code ? *code : print_error_lines(ExitCode::kCannotWrite, code.error());
    }
    say_adaptation(all, common);
    auto done = run_on_model(all, common);
    if (!done && InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted");
    if (done) done = run_attempts(all, options, common);
    if (done) done = run_control(all, common);
    if (done) done = run_on_cold_jvms(all, options, common);
    if (!done) return print_error_lines(ExitCode::kCannotWrite, done.error());
    if (all.shown() && all.adaptation.shown > 0) {
        say(common, "Asking the model which faults and settings are required.");
        all.conditions =
            conditions_of(plan, all.adaptation.anomaly, InterruptGuard::is_interrupt_requested);
    }
    done = write_report(all);
    const ExitCode code = say_result(all, done.has_value(), common);
    return done ? code : print_error_lines(ExitCode::kCannotWrite, done.error());
}

}  // namespace assize::scenarios::confirm
