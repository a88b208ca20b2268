#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/cli/exit_code.h"

namespace assize::scenarios {

/// Options of all commands.
struct CommonOptions {
    bool json = false;              // Standard output is a single JSON document.
    bool quiet = false;             // Print only errors.
    bool verbose = false;           // Print timings to standard error.
    std::string color = "auto";     // Or always, never (color.h).
    std::string progress = "auto";  // Or bar, plain, none (progress.h).
};

/// A command of the program.
struct Command {
    CLI::App* parser;               // Owned by the parser of the command line.
    std::function<ExitCode()> run;  // Called at most once, after parsing.
};

// Each function adds its command to `line`. Parsing fills `common`, which outlives the command.
Command add_audit(CLI::App& line, const CommonOptions& common);
Command add_bench(CLI::App& line, const CommonOptions& common);
Command add_check(CLI::App& line, const CommonOptions& common);
Command add_corpus(CLI::App& line, const CommonOptions& common);
Command add_ctl(CLI::App& line, const CommonOptions& common);
Command add_diff(CLI::App& line, const CommonOptions& common);
Command add_doctor(CLI::App& line, const CommonOptions& common);
Command add_hunt(CLI::App& line, const CommonOptions& common);
Command add_list(CLI::App& line, const CommonOptions& common);
Command add_log(CLI::App& line, const CommonOptions& common);
Command add_merge(CLI::App& line, const CommonOptions& common);
Command add_replay(CLI::App& line, const CommonOptions& common);
Command add_run(CLI::App& line, const CommonOptions& common);
Command add_schema(CLI::App& line, const CommonOptions& common);
Command add_serve(CLI::App& line, const CommonOptions& common,
                  std::vector<std::string> client_command);
Command add_show(CLI::App& line, const CommonOptions& common);
Command add_shrink(CLI::App& line, const CommonOptions& common);
Command add_sweep(CLI::App& line, const CommonOptions& common);
Command add_timeline(CLI::App& line, const CommonOptions& common);
Command add_why(CLI::App& line, const CommonOptions& common);

}  // namespace assize::scenarios
