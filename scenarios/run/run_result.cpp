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
    if (result.crash) return ExitCode::kCrashed;
    if (!result.file_errors.empty()) return ExitCode::kCannotWrite;
    if (result.interrupted) return ExitCode::kInterrupted;
    if (result.lacks_verdict()) return ExitCode::kBadInput;
    if (result.is_empty) return ExitCode::kNothingRan;
    if (result.verdict.result == checkers::Result::kViolated) return ExitCode::kViolated;
    if (!result.errors.empty()) return ExitCode::kBadInput;
    return result.verdict.result == checkers::Result::kHeld ? ExitCode::kHeld
                                                            : ExitCode::kUndecided;
}

}  // namespace assize::scenarios
