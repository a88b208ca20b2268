#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// Prints a one-line error message to standard error.
/// Returns `code`, so that a command can end with `return print_error(...)`.
ExitCode print_error(ExitCode code, std::string_view why);

/// Calls print_error() once for each line of `whys`.
ExitCode print_error_lines(ExitCode code, std::string_view whys);

/// Returns an error message if `value` is not one of `choices`, and std::nullopt otherwise.
std::optional<std::string> check_choice(std::string_view option, const std::string& value,
                                        const std::vector<std::string>& choices);

}  // namespace assize::scenarios
