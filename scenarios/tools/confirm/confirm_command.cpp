#include "scenarios/tools/confirm/confirm_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "checkers/caveat_list.h"
#include "scenarios/batch/child_pool.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/format/plan_file.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/folder_lock.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/tools/confirm/confirmation.h"
#include "scenarios/tools/confirm/plan_changes.h"
#include "scenarios/tools/confirm/run_on_kafka.h"
#include "scenarios/tools/hunt/hunt_json.h"
#include "scenarios/tools/run/saved_run.h"
#include "scenarios/tools/serve/session_replay.h"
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

sim::Result<void, std::string> start_child(ChildPool& pool, std::size_t job, const ChildRun& run) {
    const std::filesystem::path output = run.folder / kOutputFile;
    TRY(write_whole_file(output, ""));
    std::vector<std::string> command{"/proc/self/exe", "--progress=none", "run", "--out",
                                     run.folder.string()};
    command.insert(command.end(), run.arguments.begin(), run.arguments.end());
    return pool.start(job, command, {.file = output.string()})
        .map_error([](const std::string& why) { return "cannot start assize run: " + why; });
}

/// Starts the runs in order. When a run ends, calls `on_end` with its exit status. After an
/// interrupt, terminates the remaining runs and does not call `on_end` for them.
/// Fails: a folder cannot be created, or a process cannot be started.
sim::Result<void, std::string> run_children(
    const std::vector<ChildRun>& runs, ChildPool& pool, const CommonOptions& common,
    const std::function<void(const ChildRun&, int status)>& on_end) {
    std::size_t next = 0;
    std::optional<ProgressLine> progress;
    while ((next < runs.size() || pool.running() > 0) &&
           !InterruptGuard::is_interrupt_requested()) {
        if (next < runs.size() && pool.has_room()) {
            TRY(start_child(pool, next, runs[next]));
            ++next;
        }
        if (!progress) progress.emplace(common, "confirming");
        progress->show([&] {
            return fmt::format("{} of {} runs have ended, {} running", next - pool.running(),
                               runs.size(), pool.running());
        });
        const auto ended = pool.take();
        if (!ended) continue;
        progress.reset();  // Remove the progress line, because `on_end` prints.
        on_end(runs[ended->job], *ended->exit_status);
    }
    pool.terminate(kTimeToEnd);
    return {};
}

/// The CPU time that a JVM needs to start a node.
constexpr sim::Duration kStartOfJvm = sim::Duration::seconds(3);

std::string attempt_name(int number) {
    return fmt::format("attempt-{}", number);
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
            commands.push_back("\nassize confirm " + for_shell(each.path().string()));
    }
    std::ranges::sort(commands);
    return {ExitCode::kBadInput,
            fmt::format("{} is the folder of a hunt; name one of the plans of its corpus{}{}",
                        folder.string(), commands.empty() ? ", if it has found any" : ":",
                        fmt::join(commands, ""))};
}

void say_if_real_run(const std::string& folder, const CommonOptions& common) {
    if (!refuse_unrepeatable_run(folder)) return;
    const auto run = read_saved_run(folder);
    say(common,
        fmt::format(
            "This is a run on a real Kafka, so only its plan is used. The anomaly to "
            "confirm is that of the model, which can be another one. On Kafka, {}.",
            run ? violations_in_words(run->summary.verdict, "it violated") : "it had no verdict"));
}

/// Returns the value of --on with its path made absolute, so that it works in any folder.
/// Requires: `on` is valid.
std::string absolute_target(const std::string& on) {
    real::KafkaChoice choice = *real::parse_kafka_choice(on);
    if (choice.version.empty()) choice.folder = std::filesystem::absolute(choice.folder);
    return to_string(choice);
}

sim::Result<Adaptation, LoadError> adapt_chosen(PlanChoice choice) {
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
        choice.path = checkers::find_caveat(caveat)->scenario;
    }
    choice.path = plan_path_of(choice.path);
    if (has_session(choice.path)) return sim::Failure(needs_standalone_plan(choice.path));
    const auto plan = TRY(load_plan(choice));
    return adapt(plan, choice.path, caveat).map_error([](const Obstacle& why) {
        const bool is_refused = why.kind == Obstacle::Kind::kRefused;
        return LoadError{is_refused ? ExitCode::kBadInput : ExitCode::kNothingRan,
                         to_string(why.reasons)};
    });
}

/// Writes the plans. First removes the files of an earlier confirmation, because they would look
/// like new results. Other files in the folder are kept.
sim::Result<void, std::string> write_plans(const Confirmation& all) {
    std::error_code error;
    const auto remove = [&](std::string_view name) {
        if (!error) std::filesystem::remove_all(all.folder / name, error);
    };
    for (const char* name : kReportFiles) remove(name);
    for (const char* name : {"model", kControlName, kControlPlanFile}) remove(name);
    for (int number = 1; number <= kAttemptsMost; ++number) remove(attempt_name(number));
    if (error) {
        return sim::Failure(
            fmt::format("cannot replace {}: {}", all.folder.string(), error.message()));
    }
    TRY(write_whole_file(all.folder / kPlanFile, to_toml(all.adaptation.plan)));
    if (!all.adaptation.control) return {};
    return write_whole_file(all.folder / kControlPlanFile, to_toml(all.adaptation.control->plan));
}

sim::Result<void, std::string> run_on_model(Confirmation& all, const CommonOptions& common) {
    const ChildRun child{all.folder / "model", {all.folder / kPlanFile}};
    ChildPool pool(1, sim::Duration::zero());
    TRY(run_children({child}, pool, common, [](const ChildRun&, int) {}));
    auto run = read_saved_run(latest_run_in(child.folder).string());
    if (!run) return sim::Failure(read_whole_file(child.folder / kOutputFile).value_or(""));
    all.model = std::move(*run);
    return {};
}

sim::Result<void, std::string> run_on_kafka(Confirmation& all, const ConfirmOptions& options,
                                            const CommonOptions& common) {
    std::vector<ChildRun> runs;
    for (int number = 1; number <= options.attempts; ++number) {
        runs.push_back(
            {all.folder / attempt_name(number), {all.folder / kPlanFile, "--on", all.on}});
    }
    const ChildRun control{all.folder / kControlName,
                           {all.folder / kControlPlanFile, "--on", all.on}};
    if (all.adaptation.control) runs.push_back(control);
    const Plan& plan = all.adaptation.plan;
    // Count the JVM starts of one attempt, including restarts, so that the attempts can be started
    // far enough apart. We have seen a restart take 40 s instead of 3 s while other attempts were
    // starting.
    const std::int64_t jvms = std::ssize(plan.cluster.nodes) + plan.cluster.zookeepers +
                              std::ranges::count_if(plan.faults, restarts_node);
    ChildPool pool(options.jobs, kStartOfJvm * jvms / number_of_cores());
    bool has_shown_output = false;
    return run_children(runs, pool, common, [&](const ChildRun& run, int status) {
        const bool is_control = run.folder == control.folder;
        KafkaRun real_run = judge_kafka_run(run.folder, status, all.adaptation.anomaly,
                                            is_control ? nullptr : &all.model);
        say(common, fmt::format("{}: {}", real_run.name, result_in_words(real_run)));
        if (!real_run.run && !std::exchange(has_shown_output, true))
            fmt::print(stderr, "{}", read_whole_file(run.folder / kOutputFile).value_or(""));
        if (is_control) {
            all.control = std::move(real_run);
        } else {
            all.add_attempt(std::move(real_run));
        }
    });
}

void say_adaptation(const Confirmation& all, const CommonOptions& common) {
    const Adaptation& adaptation = all.adaptation;
    say(common,
        fmt::format(
            "Looking for this anomaly on Kafka {}: {}. The model shows it with {} of {} seeds.",
            all.kafka.version, to_words(adaptation.anomaly), adaptation.shown, kRehearsals));
    for (const std::string& change : adaptation.changes)
        say(common, fmt::format("The plan was changed for real processes: {}.", change));
    if (adaptation.shown * 2 < kRehearsals) {
        say(common,
            "Warning: the anomaly depends on exact timing, so the attempts will probably miss it, "
            "and a miss says little about the model. If this plan was shrunk, confirm the original "
            "run instead.");
    }
}

ExitCode say_result(const Confirmation& all, bool is_saved, const CommonOptions& common) {
    reports::Document document = confirm_document(all);
    if (is_saved) document.code("Report", all.folder / "confirm.html");
    if (!common.quiet) fmt::print(stderr, "\n");
    print_document(document, common);
    if (common.json) fmt::print("{}", all.json());
    if (InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted: partial results were written");
    if (all.count(KafkaRun::Ending::kShown) > 0) return ExitCode::kHeld;
    return all.result() == "undecided" ? ExitCode::kUndecided : ExitCode::kViolated;
}

}  // namespace

ExitCode run_confirm(const ConfirmOptions& options, const CommonOptions& common) {
    const auto choice = choice_of(options);
    if (!choice) return print_error(ExitCode::kUsage, choice.error());
    say_if_real_run(choice->path, common);
    auto adaptation = adapt_chosen(*choice);
    if (!adaptation) return print_error(adaptation.error());
    const Plan& plan = adaptation->plan;
    const std::string on =
        options.on.empty() ? to_string(real::default_kafka_for(plan.cluster)) : options.on;
    auto kafka = find_kafka(on, plan, common);
    if (!kafka) return print_error(kafka.error());
    Confirmation all{.command = fmt::format("assize confirm {}{}{} --on {} --attempts {}",
                                            for_shell(options.path),
                                            options.seed.empty() ? "" : " --seed " + options.seed,
                                            set_options(*choice), for_shell(on), options.attempts),
                     .on = absolute_target(on),
                     .folder = std::filesystem::path(options.out) /
                               ("confirm-" + run_name(plan.scenario, plan.seed)),
                     .adaptation = *adaptation,
                     .kafka = std::move(*kafka)};
    const auto lock = lock_folder(all.folder);
    if (!lock) return print_error(ExitCode::kCannotWrite, lock.error());
    say_adaptation(all, common);

    const InterruptGuard interrupt_guard;
    auto done = write_plans(all).and_then([&] { return run_on_model(all, common); });
    if (!done && InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "interrupted");
    if (done) done = run_on_kafka(all, options, common);
    if (!done) return print_error_lines(ExitCode::kCannotWrite, done.error());
    done = write_report(all);
    const ExitCode code = say_result(all, done.has_value(), common);
    return done ? code : print_error_lines(ExitCode::kCannotWrite, done.error());
}

}  // namespace assize::scenarios::confirm
