#include "scenarios/hunt/hunt.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reports/story/run_document.h"
#include "scenarios/app_hunt/app_hunt.h"
#include "scenarios/cli/build_info.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/interrupt.h"
#include "scenarios/cli/mpi/mpi_ranks.h"
#include "scenarios/cli/options/hunt_plans.h"
#include "scenarios/cli/options/hunt_settings.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/hunt_files.h"
#include "scenarios/cli/output/hunt_output.h"
#include "scenarios/cli/output/hunt_report.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/progress.h"
#include "scenarios/cli/output/summary.h"
#include "scenarios/cli/saved_run.h"
#include "scenarios/hunt/results/hunt_json.h"
#include "scenarios/plan/caveat_names.h"

namespace assize::scenarios {

namespace {

constexpr const char* kHuntNotEnded = "the hunt has not ended";

/// Prints the base seed before anything can go wrong.
void print_head(const HuntSettings& settings, const HuntOptions& options,
                const CommonOptions& common) {
    if (common.quiet) return;
    const bool has_command = !settings.command.empty();
    const char* sessions = options.workers == 1 ? "session at a time" : "sessions at a time";
    fmt::print(common.json ? stderr : stdout, "{}  hunt  {}  seed {}{}  {} {}{}\n\n",
               version_line(),
               settings.paths.empty() ? (has_command ? "default cluster" : "default swarm")
                                      : fmt::format("{}", fmt::join(settings.paths, " ")),
               seed_text(options.seed),
               options.shard.count == 1 ? "" : "  shard " + to_string(options.shard),
               options.workers, has_command ? sessions : "workers",
               options.ranks ? fmt::format(" on each of {} ranks", options.ranks->count()) : "");
    std::fflush(stdout);
}

/// GoogleTest's sign that a program knows about shards.
void touch_shard_status_file() {
    if (const char* path = std::getenv("GTEST_SHARD_STATUS_FILE")) std::ofstream touched(path);
}

ExitCode lead_hunt(const HuntSettings& settings, HuntOptions options, const CommonOptions& common) {
    touch_shard_status_file();
    const HuntFiles files(settings.folder(options.shard), settings.junit);
    const auto write_so_far = [&](const HuntResult& result) { files.write(result, kHuntNotEnded); };
    write_so_far({.seed = options.seed, .parts = {{options.command, options.shard}}});
    print_head(settings, options, common);

    const InterruptGuard interrupt_guard;
    HuntResult result;
    {
        ProgressLine progress(common, "hunting");
        options.interrupted = InterruptGuard::is_interrupt_requested;
        options.on_new_kind = write_so_far;
        options.on_progress = [&](const HuntResult& so_far) {
            progress.show([&] { return hunt_progress(so_far); });
        };
        result = hunt(options);
    }
    return end_hunt(std::move(result), {.all_probes = settings.all_probes}, files, common);
}

AppHuntOptions application_options(const HuntSettings& settings, HuntOptions hunt) {
    std::error_code ignored;
    std::vector<std::string> serve{std::filesystem::read_symlink("/proc/self/exe", ignored),
                                   "serve", "--quiet"};
    std::string rest = policy_options(settings.caveats, settings.strict);
    if (!settings.speed.empty()) {
        serve.push_back("--speed=" + settings.speed);
        rest += " --speed " + for_shell(settings.speed);
    }
    if (settings.strict) serve.emplace_back("--strict");
    for (const std::string& id : settings.caveats.allowed) serve.push_back("--allow=" + id);
    for (const std::string& id : settings.caveats.denied) serve.push_back("--deny=" + id);
    hunt.source.reproduce = [command = hunt.command](std::uint64_t) { return command; };
    SessionPool::Options sessions{
        .serve = std::move(serve),
        .command = settings.command,
        .folder = settings.folder(hunt.shard) /
                  fmt::format("sessions-{:x}", hunt.seed + hunt.shard.index),
        .size = hunt.workers};
    return {std::move(hunt), std::move(sessions), rest + application_words(settings)};
}

/// Prints the page of the kept session of each failure.
void print_stories(const HuntResult& result, const CommonOptions& common) {
    for (const FailureKind& kind : result.kinds) {
        const auto run = read_saved_run(kind.run_folder);
        if (!run) continue;
        fmt::print("{}\n",
                   reports::terminal_report(run->summary, run->log, terminal_options(common)));
    }
}

ExitCode run_application_hunt(const HuntSettings& settings, const CommonOptions& common) {
    if (settings.all_probes) {
        return print_error(ExitCode::kUsage, "--all-probes does not work with -- COMMAND");
    }
    auto given = hunt_options(settings);
    if (!given) return print_error_lines(given.error().code, given.error().why);
    AppHuntOptions options = application_options(settings, std::move(*given));
    HuntOptions& hunt = options.hunt;
    touch_shard_status_file();
    const HuntFiles files(settings.folder(hunt.shard), settings.junit);
    const HuntResult nothing{
        .seed = hunt.seed, .parts = {{hunt.command, hunt.shard}}, .sessions = SessionCounts{}};
    hunt.on_new_kind = [&](const HuntResult& so_far) { files.write(so_far, kHuntNotEnded); };
    hunt.on_new_kind(nothing);
    print_head(settings, hunt, common);

    const InterruptGuard interrupt_guard;
    hunt.interrupted = InterruptGuard::is_interrupt_requested;
    auto result = [&] {
        ProgressLine progress(common, "hunting");
        hunt.on_progress = [&](const HuntResult& so_far) {
            progress.show([&] { return hunt_progress(so_far); });
        };
        return hunt_application(options);
    }();
    if (result) {
        if (!common.json && !common.quiet && !result->interrupted) print_stories(*result, common);
        return end_hunt(std::move(*result), {}, files, common);
    }
    const NoHunt& refusal = result.error();
    files.write(nothing, refusal.why);
    if (common.json)
        fmt::print("{}", to_hunt_json(nothing, std::string(build_info().git_revision)));
    fmt::print(stderr, "{}", refusal.output);
    return print_error(static_cast<ExitCode>(refusal.exit_status), "no hunt: " + refusal.why);
}

ExitCode run_hunt(HuntSettings settings, const CommonOptions& common) {
    settings.command = common.client_command;
    if (!settings.command.empty()) return run_application_hunt(settings, common);
    if (!settings.speed.empty()) return print_error(ExitCode::kUsage, "--speed needs -- COMMAND");
    const std::unique_ptr<Ranks> ranks = join_mpi_ranks();
    // The ranks share all seeds, and mpirun starts one rank for each core.
    if (ranks && settings.shard.empty()) settings.shard = "1/1";
    if (ranks && settings.workers.empty()) settings.workers = "1";
    auto options = hunt_options(settings);
    if (!options) return print_error_lines(options.error().code, options.error().why);
    options->ranks = ranks.get();
    if (!ranks || ranks->own() == 0) return lead_hunt(settings, std::move(*options), common);
    // If a rank ended at the SIGTERM of mpirun, rank 0 would be killed before its report.
    const InterruptGuard interrupt_guard;
    if (assist_hunt(*options)) return ExitCode::kHeld;
    return print_error(ExitCode::kInternal, "rank 0 does not answer");
}

}  // namespace

Command add_hunt(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand(
        "hunt", "Run random clusters, workloads and faults until a guarantee breaks");
    parser->footer(
        "After the options: -- COMMAND [ARG...] is an application that runs as with assize serve,\n"
        "in many sessions whose faults begin at its requests.");
    const auto settings = std::make_shared<HuntSettings>();
    add_hunt_settings(*parser, *settings);
    return Command{.parser = parser,
                   .run = [settings, &common] { return run_hunt(*settings, common); }};
}

}  // namespace assize::scenarios
