#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/result.h"

namespace assize::scenarios {

/// The subfolder of the scenario library for failing plans whose cause is not yet understood.
inline constexpr const char* kOpenSubject = "open";

/// A scenario from the library that ships with Assize.
struct LibraryScenario {
    std::string name;  // For example, "leader_crash".
    std::filesystem::path path;
    std::string title;  // Empty if the file has no title.
    /// The guarantees that the scenario is expected to violate.
    std::vector<std::string> expect_violated;
};

/// Returns the folder of the scenario library. It is ../share/assize/scenarios relative to an
/// installed program, or a folder in the source tree. Returns an empty path if neither exists.
std::filesystem::path library_folder();

/// Returns true if the program was installed with its library, and does not need a build tree.
bool is_installed();

/// Returns all scenarios, sorted by name. A file with invalid TOML gets an empty title.
std::vector<LibraryScenario> scenario_library();

/// Resolves the SCENARIO argument of a command to a path. A word without a slash or a dot names a
/// library scenario, unless the working directory has a file with this name.
/// Fails: the library has no such scenario. The error message suggests a similar name.
sim::Result<std::string, std::string> find_scenario(const std::string& name_or_path);

}  // namespace assize::scenarios
