#include "scenarios/cli/hunt_ending.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/cli/build_info.h"
#include "scenarios/cli/color.h"
#include "scenarios/cli/complain.h"
#include "scenarios/cli/hunt_report.h"
#include "scenarios/hunt/probes.h"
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

}  // namespace

ExitCode exit_code_of(const HuntResult& result) {
    using enum Outcome::Ending;
    if (result.interrupted) return ExitCode::kInterrupted;
    if (!result.errors.empty()) return ExitCode::kCannotWrite;
    if (has_kind(result, kDeterminismProperty)) return ExitCode::kNonDeterminism;
    if (has_kind(result, kCrashProperty)) return ExitCode::kCrashed;
    if (!result.kinds.empty()) return ExitCode::kViolated;
    if (result.runs + result.replayed == 0) return ExitCode::kNothingRan;
    if (result.runs > 0 && runs_that_ended(result, kNoVerdict) == result.runs) {
        return ExitCode::kBadInput;
    }
    const bool is_decided = result.runs == 0 || runs_that_ended(result, kHeld) > 0;
    if (!is_decided || runs_that_ended(result, kOverLimit) > 0) return ExitCode::kUndecided;
    return ExitCode::kHeld;
}

void add_all_probes(CLI::App& parser, bool& all_probes) {
    parser.add_flag("--all-probes", all_probes,
                    "Exit code 1 also if no run reached one of the rare moments (probes)");
}

ExitCode require_all_probes(const HuntResult& result, ExitCode code) {
    std::vector<std::string_view> missing;
    for (const Probe& each : all_probes()) {
        if (!result.probes.contains(std::string(each.name))) missing.push_back(each.name);
    }
    if (missing.empty()) return code;
    return complain(code == ExitCode::kHeld ? ExitCode::kViolated : code,
                    fmt::format("no run reached {}", fmt::join(missing, ", ")));
}

ExitCode end_hunt(const HuntResult& result, const std::string& reproduce,
                  const CommonOptions& common) {
    const ExitCode code = exit_code_of(result);
    if (common.json) {
        fmt::print("{}", to_hunt_json(result, std::string(build_info().git_revision)));
    } else if (!common.quiet || !result.kinds.empty()) {
        fmt::print("{}", hunt_report(result, reproduce, color_for(common)));
    }
    std::fflush(stdout);
    if (std::getenv("GITHUB_ACTIONS")) fmt::print(stderr, "{}", github_annotations(result));
    for (const std::string& error : result.errors) complain(code, error);
    if (result.interrupted) complain(code, "interrupted: the failures that were found are kept");
    if (code == ExitCode::kNothingRan) complain(code, "nothing ran");
    return code;
}

}  // namespace assize::scenarios
