#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/cli/options/failure_options.h"
#include "scenarios/console/print_error.h"
#include "scenarios/tools/hunt/corpus.h"
#include "scenarios/tools/hunt/hunt_files.h"
#include "scenarios/tools/hunt/hunt_json.h"
#include "scenarios/tools/hunt/hunt_output.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios {

namespace {

namespace fs = std::filesystem;

struct MergeOptions {
    std::vector<std::string> parts;
    std::string out = "out/merged";
    std::string junit;
    bool all_probes = false;
};

/// Reads the result of a part. Its folder may have been moved here from another machine, so plans
/// are looked for in it first.
sim::Result<HuntResult, LoadError> read_part(const fs::path& path) {
    std::error_code ignored;
    const fs::path file = fs::is_directory(path, ignored) ? path / kHuntFile : path;
    const auto text = TRY(read_text(file.string()));
    auto part = read_hunt_json(text, file.string());
    if (!part) return sim::Failure(LoadError{ExitCode::kBadInput, std::move(part.error())});
    for (FailureKind& kind : part->kinds) {
        const fs::path here = file.parent_path() / "corpus" / place_in_corpus(kind.failure);
        if (fs::exists(here, ignored)) kind.plan_file = here.string();
    }
    return std::move(*part);
}

/// Copies the plan of a kind into the merged corpus. Returns an error message if that fails.
std::optional<std::string> take_plan(FailureKind& kind, const fs::path& corpus) {
    if (kind.plan_file.empty()) return std::nullopt;
    const fs::path to = corpus / place_in_corpus(kind.failure);
    std::error_code error, ignored;
    fs::create_directories(to.parent_path(), error);
    if (!error && !fs::equivalent(kind.plan_file, to, ignored)) {
        fs::copy_file(kind.plan_file, to, fs::copy_options::overwrite_existing, error);
    }
    if (error) return fmt::format("cannot copy {}: {}", kind.plan_file, error.message());
    kind.plan_file = to.string();
    return std::nullopt;
}

bool has_same_seeds(const HuntResult& one, const HuntResult& other) {
    return std::ranges::find_first_of(one.parts, other.parts, &HuntPart::has_seeds_of) !=
           one.parts.end();
}

ExitCode run_merge(const MergeOptions& options, const CommonOptions& common) {
    std::optional<HuntResult> merged;
    for (const std::string& path : options.parts) {
        auto part = read_part(path);
        if (!part) return print_error_lines(part.error().code, part.error().why);
        if (merged && has_same_seeds(*merged, *part)) {
            return print_error(ExitCode::kBadInput,
                               fmt::format("{} has the same seeds as an earlier shard", path));
        }
        if (merged) {
            merge(*merged, *part);
        } else {
            merged = std::move(*part);
        }
    }
    for (FailureKind& kind : merged->kinds) {
        auto error = take_plan(kind, fs::path(options.out) / "corpus");
        if (error) merged->errors.push_back(std::move(*error));
    }
    return end_hunt(std::move(*merged), {.all_probes = options.all_probes, .all_parts = true},
                    HuntFiles(options.out, options.junit), common);
}

}  // namespace

Command add_merge(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("merge", "Combine the results of the shards of a hunt");
    const auto options = std::make_shared<MergeOptions>();
    parser->add_option("shard", options->parts, "The folders of the shards, such as out/hunt-1of4")
        ->type_name("SHARD...")
        ->required();
    parser
        ->add_option("--out", options->out, "Write the result to this folder (default: out/merged)")
        ->type_name("DIR");
    parser->add_option("--junit", options->junit, "Write the result as JUnit XML")
        ->type_name("FILE");
    add_all_probes(*parser, options->all_probes);
    return Command{.parser = parser,
                   .run = [options, &common] { return run_merge(*options, common); }};
}

}  // namespace assize::scenarios
