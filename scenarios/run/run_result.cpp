#include <algorithm>

#include "scenarios/run/run.h"

namespace assize::scenarios {

bool RunResult::lacks_verdict() const {
    return std::ranges::count(errors, RunError::Kind::kNoVerdict, &RunError::kind) > 0;
}

bool RunResult::has_verdict() const {
    return !lacks_verdict() && !crash && !interrupted && !is_empty;
}

ExitCode exit_code_of(const RunResult& result) {
    using enum ExitCode;
    const checkers::Verdict& verdict = result.verdict;
    const std::vector<checkers::Objection> objections = objections_to(verdict);
    // If only its command has failed, a session ends with the command's exit code.
    const bool is_commands =
        !objections.empty() && objections.front().kind == checkers::Objection::Kind::kCommand;
    const bool is_failed = verdict.result == checkers::Result::kViolated && !is_commands;
    const bool is_empty = result.is_empty && !result.lacks_verdict();
    const bool is_unused = verdict.clients && verdict.clients->requests.empty() &&
                           verdict.run_impact.sent == 0 && !result.lacks_verdict() &&
                           !result.stopped_early &&
                           !verdict.policy.allowed.contains(checkers::kNothingToCheck);
    return exit_code_for(
        {{result.crash.has_value(), kCrashed},
         {!result.file_errors.empty(), kCannotWrite},
         {result.interrupted, kInterrupted},
         {result.has_verdict() && result.file_errors.empty() && is_failed, kViolated},
         {!result.errors.empty() && !is_empty && !is_unused, kBadInput},
         {is_empty || is_unused, kNothingRan},
         {verdict.result != checkers::Result::kHeld, kUndecided}});
}

}  // namespace assize::scenarios
