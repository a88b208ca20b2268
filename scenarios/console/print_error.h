#pragma once

#include <string_view>

#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// Prints a one-line error message to standard error.
/// Returns `code`, so that a command can end with `return print_error(...)`.
ExitCode print_error(ExitCode code, std::string_view why);

/// Calls print_error() once for each line of `whys`.
ExitCode print_error_lines(ExitCode code, std::string_view whys);

}  // namespace assize::scenarios
