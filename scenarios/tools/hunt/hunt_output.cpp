#include "scenarios/tools/hunt/hunt_output.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/batch/results/plan_comment.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/tools/hunt/hunt_json.h"
#include "scenarios/tools/hunt/hunt_report.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

namespace {

bool has_kind(const HuntResult& result, const char* property) {
    return std::ranges::any_of(
        result.kinds, [&](const FailureKind& kind) { return kind.failure.property == property; });
}

std::int64_t runs_that_ended(const HuntResult& result, Outcome::Ending ending) {
    const auto count = result.endings.find(std::string(to_string(ending)));
    return count == result.endings.end() ? 0 : count->second;
}

/// A reason other than its failures for which a hunt does not pass.
struct HuntError {
    ExitCode code = ExitCode::kHeld;
    std::string why = {};
};

HuntError trouble_of(const HuntResult& result, const HuntRequirements& demands) {
    using enum Outcome::Ending;
    if (result.interrupted) {
        return {ExitCode::kInterrupted, "the hunt was interrupted"};
    }
    if (std::string gaps = demands.all_parts ? gaps_in(result.parts) : ""; !gaps.empty()) {
        return {ExitCode::kUndecided, std::move(gaps)};
    }
    if (result.runs + result.replayed == 0) return {ExitCode::kNothingRan, "nothing ran"};
    if (result.runs > 0 && runs_that_ended(result, kNoVerdict) == result.runs) {
        return {ExitCode::kBadInput, "no run has a verdict"};
    }
    std::vector<std::string_view> missing;
    for (const Probe& each : missing_probes(result)) missing.push_back(each.name);
    if (demands.all_probes && !missing.empty()) {
        return {ExitCode::kViolated, fmt::format("no run reached {}", fmt::join(missing, ", "))};
    }
    // The runs of other scenarios must not hide one that tests nothing.
    for (const auto& [scenario, best] : result.best_exit_codes) {
        const auto code = static_cast<ExitCode>(best);
        if (code <= ExitCode::kViolated || code == ExitCode::kCrashed) continue;
        const bool is_only = result.best_exit_codes.size() == 1;
        return {code, fmt::format("no run{} was decided", is_only ? "" : " of " + scenario)};
    }
    if (runs_that_ended(result, kOverLimit) > 0) {
        return {ExitCode::kUndecided, "a run exceeded its limits"};
    }
    return {};
}

ExitCode exit_code_of_hunt(const HuntResult& result, const HuntError& trouble) {
    if (result.interrupted) return ExitCode::kInterrupted;
    if (!result.errors.empty()) return ExitCode::kCannotWrite;
    if (has_kind(result, kDeterminismProperty)) return ExitCode::kNonDeterminism;
    if (has_kind(result, kCrashProperty)) return ExitCode::kCrashed;
    return result.kinds.empty() ? trouble.code : ExitCode::kViolated;
}

/// No further plan is run for its explanation after this time.
constexpr std::int64_t kExplainingNs = 10'000'000'000;

/// Runs a plan in another process, which may crash, and returns the folder of the run. Returns an
/// empty path if there is none.
std::filesystem::path run_example(const std::string& plan, const std::filesystem::path& out) {
    std::error_code error;
    std::filesystem::remove(out / "latest", error);
    run_and_capture({std::filesystem::read_symlink("/proc/self/exe", error), "run", "--quiet",
                     "--max-wall=10s", "--out=" + out.string(), plan},
                    StandardError::kDropped);
    return latest_run_in(out);
}

void add_story(FailureKind& kind, const std::filesystem::path& folder) {
    const auto run = read_saved_run(folder.string());
    if (!run || run->summary.stopped_early) return;
    reports::Story story = reports::make_story(run->summary, run->log);
    const checkers::PropertyVerdict* about = story.headline.about;
    if (!about || about->name != kind.failure.property) {
        // The story may be about a known cause that the hunt accepts.
        if (about && about->caveat && about->caveat->id != kind.failure.caveat) return;
        if (story.headline.tone == reports::Tone::kGood) return;
        if (!story.headline.limit) story.reasons.push_back(sentence_about(kind.failure));
    }
    story.headline = {story.headline.tone, story.headline.label, story.headline.sentence};
    kind.story = std::move(story);
    kind.story_folder = folder.string();
}

/// Explains the failures that have a recorded session or a small plan, which is cheap to run.
void add_stories(HuntResult& result, const std::filesystem::path& folder) {
    const Stopwatch stopwatch;
    for (std::size_t i = 0; i < result.kinds.size(); ++i) {
        if (result.interrupted || InterruptGuard::is_interrupt_requested()) return;
        FailureKind& kind = result.kinds[i];
        const std::string& property = kind.failure.property;
        if (property == kCrashProperty || property == kDeterminismProperty) continue;
        std::filesystem::path run = kind.run_folder;
        const bool is_small = !kind.plan_file.empty() && (kind.shrink_runs > 0 || kind.was_known);
        if (run.empty() && is_small && stopwatch.elapsed_ns() < kExplainingNs)
            run = run_example(kind.plan_file, folder / fmt::format("failure-{}", i + 1));
        if (!run.empty()) add_story(kind, run);
    }
}

}  // namespace

ExitCode end_hunt(HuntResult result, const HuntRequirements& demands, const HuntFiles& files,
                  const CommonOptions& common) {
    const HuntError trouble = trouble_of(result, demands);
    add_stories(result, files.folder());
    const std::vector<std::string> unwritten = files.write(result, trouble.why);
    result.errors.insert(result.errors.end(), unwritten.begin(), unwritten.end());
    const ExitCode code = exit_code_of_hunt(result, trouble);
    if (common.json) fmt::print("{}", to_hunt_json(result, std::string(build_info().git_revision)));
    CommonOptions output = common;
    output.quiet = common.quiet && result.kinds.empty();  // A failure is never hidden.
    const std::string page = unwritten.empty() ? files.page().string() : "";
    print_document(hunt_document(result, {.trouble = trouble.why, .exit_code = code, .page = page}),
                   output);
    std::fflush(stdout);
    if (std::getenv("GITHUB_ACTIONS")) fmt::print(stderr, "{}", github_annotations(result));
    for (const std::string& error : result.errors) print_error(code, error);
    if (!trouble.why.empty()) print_error(code, trouble.why);
    return code;
}

}  // namespace assize::scenarios
