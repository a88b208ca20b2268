#pragma once

#include <string>
#include <vector>

#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize list`.
struct ListOptions {
    std::string what;
    std::string group;  // If empty, all groups of scenarios are listed.
};

/// Prints one of the lists of scenarios, faults, guarantees and so on.
ExitCode run_list(const ListOptions& options, const CommonOptions& common);

/// The options of `assize init`.
struct InitOptions {
    std::string path = "scenario.toml";
};

/// Writes a commented scenario file, unless the file exists.
ExitCode run_init(const InitOptions& options, const CommonOptions& common);

/// The options of `assize schema`.
struct SchemaOptions {
    bool of_plan = false;
};

/// Prints the JSON Schema of scenario files or of plan files.
ExitCode run_schema(const SchemaOptions& options, const CommonOptions& common);

/// The options of `assize bench`.
struct BenchOptions {
    std::string benchmark = "kernel";
    std::string out;  // If empty, the results go to standard output.
    /// The options for the `hunt` and `scale` benchmarks, in the form "--name=value".
    std::vector<std::string> of_script;
};

/// Starts the separate program that contains a benchmark.
ExitCode run_bench(const BenchOptions& options, const CommonOptions& common);

/// Checks the installation, and prints what is missing.
ExitCode run_doctor(const CommonOptions& common);

}  // namespace assize::scenarios
