#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace assize::scenarios {

std::string text_of(const std::filesystem::path& path);

/// Returns the scenario files of the library, by name.
std::vector<std::filesystem::path> library_files();

/// Returns a small valid scenario, for tests to modify.
std::string small_scenario();

}  // namespace assize::scenarios
