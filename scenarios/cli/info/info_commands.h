#pragma once

#include <string>

#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize list`.
struct ListOptions {
    std::string what;
    std::string group;     // If empty, all groups of scenarios are listed.
    bool of_plan = false;  // Selects the JSON Schema of plans instead of scenarios.
};

/// Prints one of the lists of scenarios, faults, guarantees and so on.
ExitCode run_list(const ListOptions& options, const CommonOptions& common);

/// The options of `assize init`.
struct InitOptions {
    std::string path = "scenario.toml";
    bool is_for_app = false;  // The scenario tests a service with a database.
};

/// Writes a commented scenario file, unless the file exists.
ExitCode run_init(const InitOptions& options, const CommonOptions& common);

/// Checks the installation, and prints what is missing.
ExitCode run_doctor(const CommonOptions& common);

}  // namespace assize::scenarios
