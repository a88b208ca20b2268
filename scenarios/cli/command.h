#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/cli/command_line.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// Options of all commands.
struct CommonOptions {
    bool json = false;              // Standard output is a single JSON document.
    bool quiet = false;             // Print only errors.
    bool verbose = false;           // Print details, and timings to standard error.
    std::string color = "auto";     // Or always, never (color.h).
    std::string progress = "auto";  // Or bar, plain, none (progress.h).
    std::string summary = {};       // A file for the result as Markdown (print_document.h).
    /// The words after "--", for the commands that start another program.
    std::vector<std::string> client_command = {};
};

/// A command of the program.
struct Command {
    CLI::App* parser;               // Owned by the parser of the command line.
    std::function<ExitCode()> run;  // Called at most once, after parsing.
};

}  // namespace assize::scenarios
