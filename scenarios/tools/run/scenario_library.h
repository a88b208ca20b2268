#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/result.h"

namespace assize::scenarios {

/// The folder of the library with the plans of failures whose cause is not understood.
inline constexpr const char* kOpenSubject = "open";

/// A scenario of the library.
struct LibraryScenario {
    std::string name;  // "leader_crash"
    std::filesystem::path path;
    std::string title;                         // Empty if the file has none.
    std::vector<std::string> expect_violated;  // Properties that it should violate.
};

/// Returns the folder of the library: beside the installed program (../share/assize/scenarios), or
/// in the source tree of the build. Empty if neither exists.
std::filesystem::path library_folder();

/// True if the program was installed with its library, and so needs nothing of a build.
bool is_installed();

/// Returns all scenarios, by name. Files with invalid TOML have no title.
std::vector<LibraryScenario> scenario_library();

/// Returns the path that the argument SCENARIO of a command stands for. A word without a slash or a
/// dot is the name of a scenario of the library, unless the working directory has such a file.
/// Fails: with a message that suggests a similar name, if the library has no such scenario.
sim::Result<std::string, std::string> find_scenario(const std::string& name_or_path);

}  // namespace assize::scenarios
