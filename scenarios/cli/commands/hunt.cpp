#include "scenarios/tools/hunt/hunt.h"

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

#include "reports/words/sentences.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/commands/hunt_options.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/tools/hunt/app/app_hunt.h"
#include "scenarios/tools/hunt/hunt_files.h"
#include "scenarios/tools/hunt/hunt_json.h"
#include "scenarios/tools/hunt/hunt_output.h"
#include "scenarios/tools/hunt/hunt_plans.h"
#include "scenarios/tools/hunt/hunt_report.h"
#include "scenarios/tools/hunt/mpi/mpi_ranks.h"
#include "scenarios/tools/run/seed.h"

namespace assize::scenarios {

namespace {

constexpr const char* kHuntNotEnded = "the hunt has not ended";

/// Prints the first seed before anything can go wrong. Standard output starts with the result.
void print_head(const HuntSettings& settings, const HuntOptions& options,
                const CommonOptions& common) {
    if (common.quiet) return;
    const bool has_command = !settings.command.empty();
    fmt::print(stderr, "assize: hunting in {} from seed {}{}, with {} at a time{}\n",
               settings.paths.empty() ? (has_command ? "the default cluster" : "random clusters")
                                      : reports::listed(settings.paths),
               seed_text(options.seed),
               options.shard.count == 1 ? "" : ", shard " + to_string(options.shard),
               reports::count_of(options.workers, has_command ? "session" : "run"),
               options.ranks ? fmt::format(" on each of {} ranks", options.ranks->count()) : "");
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
    // The faults of a session depend on the requests of a first session, so only a hunt has them.
    hunt.source.reproduce = [command = hunt.command, first = hunt.seed](std::uint64_t seed) {
        const std::string option = " --seed " + seed_text(first);
        return std::string(command).replace(command.find(option), option.size(),
                                            " --seed " + seed_text(seed) + " --runs 1");
    };
    SessionPool::Options sessions{
        .serve = std::move(serve),
        .command = settings.command,
        .folder = settings.folder(hunt.shard) /
                  fmt::format("sessions-{:x}", hunt.seed + hunt.shard.index),
        .size = hunt.workers};
    return {std::move(hunt), std::move(sessions), rest + application_words(settings)};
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
    if (result) return end_hunt(std::move(*result), {}, files, common);
    const NoHunt& refusal = result.error();
    files.write(nothing, refusal.why);
    if (common.json)
        fmt::print("{}", to_hunt_json(nothing, std::string(build_info().git_revision)));
    const CommonOptions only_summary{.quiet = true, .summary = common.summary};
    print_document(hunt_document(nothing, {.trouble = refusal.why}), only_summary);
    fmt::print(stderr, "{}", refusal.output);
    return print_error(static_cast<ExitCode>(refusal.exit_status),
                       "the hunt cannot start: " + refusal.why);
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
    return print_error(ExitCode::kInternal, "rank 0 does not respond");
}

}  // namespace

Command add_hunt(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser =
        line.add_subcommand("hunt", "Search for failures in many runs with random faults");
    parser->footer(
        "To test your own application, add -- COMMAND [ARG...] after the options. Assize starts "
        "it\n"
        "many times, as assize serve does, and injects faults at its requests.");
    const auto settings = std::make_shared<HuntSettings>();
    add_hunt_settings(*parser, *settings);
    return Command{.parser = parser,
                   .run = [settings, &common] { return run_hunt(*settings, common); }};
}

}  // namespace assize::scenarios
