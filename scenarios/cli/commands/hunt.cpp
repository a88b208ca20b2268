#include "scenarios/hunt/hunt.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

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

namespace assize::scenarios {

namespace {

/// Prints the base seed before anything can go wrong.
void print_head(const HuntSettings& settings, const HuntOptions& options,
                const CommonOptions& common) {
    if (common.quiet) return;
    fmt::print(
        common.json ? stderr : stdout, "{}  hunt  {}  seed {}{}  {} workers{}\n\n", version_line(),
        settings.paths.empty() ? "default swarm"
                               : fmt::format("{}", fmt::join(settings.paths, " ")),
        seed_text(options.seed),
        options.shard.count == 1 ? "" : "  shard " + to_string(options.shard), options.workers,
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
    const auto write_so_far = [&](const HuntResult& result) {
        files.write(result, "the hunt has not ended");
    };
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

ExitCode run_hunt(HuntSettings settings, const CommonOptions& common) {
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
    const auto settings = std::make_shared<HuntSettings>();
    add_hunt_settings(*parser, *settings);
    return Command{.parser = parser,
                   .run = [settings, &common] { return run_hunt(*settings, common); }};
}

}  // namespace assize::scenarios
