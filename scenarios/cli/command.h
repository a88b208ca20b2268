#pragma once

#include <CLI/CLI.hpp>
#include <functional>

#include "scenarios/cli/command_line.h"
#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// A command of the program.
struct Command {
    CLI::App* parser;               // Owned by the parser of the command line.
    std::function<ExitCode()> run;  // Called at most once, after parsing.
};

}  // namespace assize::scenarios
