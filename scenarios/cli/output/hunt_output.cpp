#include "scenarios/cli/output/hunt_output.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/cli/build_info.h"
#include "scenarios/cli/output/color.h"
#include "scenarios/cli/output/hunt_report.h"
#include "scenarios/cli/output/hunt_words.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/hunt/results/hunt_json.h"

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
        return {ExitCode::kInterrupted, "interrupted: the failures that were found are kept"};
    }
    if (std::string gaps = demands.all_parts ? gaps_in(result.parts) : ""; !gaps.empty()) {
        return {ExitCode::kUndecided, std::move(gaps)};
    }
    if (result.runs + result.replayed == 0) return {ExitCode::kNothingRan, "nothing ran"};
    if (result.runs > 0 && runs_that_ended(result, kNoVerdict) == result.runs) {
        return {ExitCode::kBadInput, "no run has a verdict"};
    }
    std::vector<std::string_view> missing;
    for (const Probe& each : hunt_words::missing_probes(result)) missing.push_back(each.name);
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

}  // namespace

void add_all_probes(CLI::App& parser, bool& all_probes) {
    parser.add_flag("--all-probes", all_probes,
                    "Exit code 1 also if no run reached one of the coverage probes");
}

ExitCode end_hunt(HuntResult result, const HuntRequirements& demands, const HuntFiles& files,
                  const CommonOptions& common) {
    const HuntError trouble = trouble_of(result, demands);
    const std::vector<std::string> unwritten = files.write(result, trouble.why);
    result.errors.insert(result.errors.end(), unwritten.begin(), unwritten.end());
    const ExitCode code = exit_code_of_hunt(result, trouble);
    if (common.json) {
        fmt::print("{}", to_hunt_json(result, std::string(build_info().git_revision)));
    } else if (!common.quiet || !result.kinds.empty()) {
        const std::string page = unwritten.empty() ? files.page().string() : "";
        fmt::print("{}", hunt_report(result, page, color_for(common)));
    }
    std::fflush(stdout);
    if (std::getenv("GITHUB_ACTIONS")) fmt::print(stderr, "{}", github_annotations(result));
    for (const std::string& error : result.errors) print_error(code, error);
    if (!trouble.why.empty()) print_error(code, trouble.why);
    return code;
}

}  // namespace assize::scenarios
