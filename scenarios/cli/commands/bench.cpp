#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/console/print_error.h"
#include "scenarios/os/output_file.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/suggest.h"

namespace assize::scenarios {

namespace {

namespace fs = std::filesystem;

const std::vector<std::string> kBenchmarks{"kernel", "cluster", "checkers", "timeline", "hunt",
                                           "serve",  "audit",   "scale",    "proxy"};

struct BenchOptions {
    std::string benchmark = kBenchmarks.front();
    std::string out;                     // Empty: standard output.
    std::vector<std::string> of_script;  // Options of `hunt` and `scale`, as "--name=value".
};

// Finds a separate program with benchmarks. It is beside this one in a build tree, and in
// libexec/assize after an installation.
std::optional<fs::path> find_bench_program(const std::string& name) {
    const fs::path here = fs::read_symlink("/proc/self/exe").parent_path();
    for (const fs::path& folder : {here, here.parent_path() / "libexec" / "assize"}) {
        if (fs::exists(folder / name)) return folder / name;
    }
    return std::nullopt;
}

ExitCode measure_into(const fs::path& path, const std::vector<std::string>& command) {
    // Opens the file first, so that an invalid path is reported before the long measurement.
    auto file = OutputFile::create(path);
    if (!file) return print_error(ExitCode::kCannotWrite, file.error());

    const std::optional<Finished> finished = run_and_capture(command);
    if (!finished || finished->exit_status >= 128) {
        return print_error(ExitCode::kInternal, fmt::format("{} crashed", command.front()));
    }
    if (finished->exit_status != 0) return static_cast<ExitCode>(finished->exit_status);

    const auto written = file->write(finished->standard_output);
    return written ? ExitCode::kHeld : print_error(ExitCode::kCannotWrite, written.error());
}

ExitCode run_bench(const BenchOptions& options, const CommonOptions& common) {
    if (std::ranges::find(kBenchmarks, options.benchmark) == kBenchmarks.end()) {
        return print_error(ExitCode::kUsage,
                           unknown_word("benchmark", options.benchmark, kBenchmarks));
    }
    const bool is_script = options.benchmark == "hunt" || options.benchmark == "scale";
    if (!is_script && !options.of_script.empty()) {
        return print_error(ExitCode::kUsage, fmt::format("`bench {}` does not take {}",
                                                         options.benchmark, options.of_script[0]));
    }
    const std::string name = is_script ? "assize-bench-" + options.benchmark : "assize-bench";
    const std::optional<fs::path> program = find_bench_program(name);
    if (!program) {
        return print_error(ExitCode::kInternal,
                           fmt::format("{} is not installed; in a clone, run: ./assize bench {}",
                                       name, options.benchmark));
    }

    std::vector<std::string> command{
        program->string(),
        is_script ? fs::read_symlink("/proc/self/exe").string() : options.benchmark};
    command.insert(command.end(), options.of_script.begin(), options.of_script.end());
    if (common.json) command.emplace_back("--json");
    if (!options.out.empty()) return measure_into(options.out, command);
    become(command);
    return print_error(ExitCode::kInternal, fmt::format("cannot start {}", program->string()));
}

}  // namespace

Command add_bench(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("bench", "Measure the speed of Assize itself");
    const auto options = std::make_shared<BenchOptions>();
    parser->add_option("benchmark", options->benchmark,
                       "What to measure: kernel, cluster, checkers, timeline, hunt, serve, audit, "
                       "scale or proxy (default: kernel)");
    parser->add_option("--out", options->out, "Write to FILE instead of standard output")
        ->type_name("FILE");
    std::string group = "Options of hunt and scale";
    const auto pass_on = [&](const std::string& name, const char* type, const char* meaning) {
        const auto add = [options, name](const std::string& value) {
            options->of_script.push_back(name + "=" + value);
        };
        parser->add_option_function<std::string>(name, add, meaning)->type_name(type)->group(group);
    };
    pass_on("--only", "NAME[,NAME]",
            "Run only these parts of the benchmark (see docs/hunt.md and docs/performance.md)");
    group = "Options of hunt";
    pass_on("--hunts", "N", "The number of hunts for each bug (default: 5)");
    pass_on("--runs", "N", "Stop a hunt after this many runs (default: 10000)");
    pass_on("--keep", "FILE",
            "Save each hunt in this file, and skip the hunts that are already in it");
    pass_on("--page", "DIR", "Write museum.md with its plans and pictures to this folder");
    group = "Options of scale";
    pass_on("--before", "PROGRAM", "Compare with this earlier build of assize");
    pass_on("--kafka", "HOSTS", "Compare with this real Kafka cluster of three nodes");
    pass_on("--size", "PERCENT",
            "Scale the records, partitions and times by this percentage (default: 100)");
    pass_on("--pairs", "N", "The number of measurements for each ratio (default: 5)");
    return Command{.parser = parser,
                   .run = [options, &common] { return run_bench(*options, common); }};
}

}  // namespace assize::scenarios
