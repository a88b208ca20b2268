#include "scenarios/cli/exit_status.h"

#include <fmt/format.h>

#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/plan/caveat_names.h"

namespace assize::scenarios {

void add_strict(CLI::App& parser, bool& strict) {
    parser.add_flag("--strict", strict,
                    "Also fail (exit code 1) if records were lost, duplicated, skipped or "
                    "reordered, a transaction was torn, or a client is stuck, even if Kafka allows "
                    "that with these settings");
}

void add_caveat_policy(CLI::App& parser, checkers::CaveatPolicy& policy) {
    const auto add = [&](const char* name, checkers::CaveatPolicy::Ids& ids, const char* meaning) {
        const auto insert = [&ids](const std::vector<std::string>& given) {
            ids.insert(given.begin(), given.end());
        };
        parser.add_option_function<std::vector<std::string>>(name, insert, meaning)
            ->type_name("ID[,ID]")
            ->delimiter(',')
            ->allow_extra_args(false)
            ->check([](const std::string& id) { return check_caveat_id(id).value_or(""); });
    };
    add("--allow", policy.allowed,
        "Accept violations that have this known cause (see assize list caveats)");
    add("--deny", policy.denied,
        "Fail on violations that have this known cause, even if it is allowed");
}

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
