#include "scenarios/tools/run/exit_status.h"

#include <fmt/format.h>

#include "scenarios/console/print_error.h"
#include "scenarios/tools/run/seed.h"

namespace assize::scenarios {

void print_plan_errors(const std::string& path, const RunResult& result) {
    // The later errors of files usually follow from the first one.
    if (!result.file_errors.empty())
        print_error(ExitCode::kCannotWrite, result.file_errors.front());
    for (const std::string& error : errors_in_words(path, result)) {
        print_error(ExitCode::kBadInput, error);
    }
}

std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result) {
    std::vector<std::string> words;
    for (const RunError& error : result.errors) {
        const std::string place = error.line > 0 ? fmt::format("{}:{}", path, error.line) : path;
        const bool has_place = error.kind == RunError::Kind::kDamagedReport;
        words.push_back(has_place ? error.what : fmt::format("{}: {}", place, error.what));
    }
    return words;
}

ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce) {
    const ExitCode code = exit_code_of(result);
    if (result.crash) {
        print_error(code, fmt::format("the simulation crashed with seed {}: {}\nReproduce:  {}",
                                      seed_text(plan.seed), *result.crash, reproduce));
    }
    if (result.interrupted)
        print_error(code, "the run was interrupted, so it has no result and no report");
    print_plan_errors(path, result);
    if (code == ExitCode::kNothingRan) {
        print_error(
            code,
            fmt::format("{}: nothing ran, because no producer has any records to send", path));
    }
    return code;
}

}  // namespace assize::scenarios
