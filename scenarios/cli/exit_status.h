#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "scenarios/cli/exit_code.h"
#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// The reasons for exit code 1 of a run: only violated guarantees, or with --strict also records
/// that were lost, torn, skipped, repeated or reordered, and stuck partitions, groups or
/// transactions.
enum class Strictness : std::uint8_t { kByPromises, kStrict };
constexpr Strictness strictness_of(bool strict) {
    return strict ? Strictness::kStrict : Strictness::kByPromises;
}
/// Adds --strict to a command. Requires: `strict` outlives the parser.
void add_strict(CLI::App& parser, bool& strict);
/// Adds --allow and --deny to a command. Requires: `policy` outlives the parser.
void add_caveat_policy(CLI::App& parser, checkers::CaveatPolicy& policy);

/// Returns true if a run has a verdict.
bool has_verdict(const Plan& plan, const RunResult& result);

ExitCode exit_code_of(const checkers::Verdict& verdict, Strictness strictness);
/// Returns the exit code of a run, which depends on its verdict, or on the reason why it has none.
/// A fault without effect results in exit code 65 only if the verdict is "held".
ExitCode exit_code_of(const Plan& plan, const RunResult& result, Strictness strictness);

/// Prints the reason why a run has no verdict to standard error. Returns the exit code.
ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce);

/// Prints the errors of the plan to standard error: faults without effect.
void print_plan_errors(const std::string& path, const RunResult& result);

/// Returns the errors of the plan with their positions in the file: "x.toml:35: fault 1 ...".
std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result);

}  // namespace assize::scenarios
