#pragma once

#include <span>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// A library that Assize uses.
struct Dependency {
    std::string_view name;
    std::string_view required;  // Minimum version. Empty if any version works.
    std::string_view found;     // The version used for the build, or "" if it is unknown.
};

/// Information about the build of this program.
struct BuildInfo {
    std::string_view version;
    /// "unknown" outside a git checkout. Ends in "-dirty" if the checkout has uncommitted changes.
    std::string_view git_revision;
    std::string_view compiler;
    std::string_view build_type;
    std::string_view source_scenarios;  // The scenario library in the source tree.
    std::string_view shared_scenarios;  // The installed library, relative to the install prefix.
    std::span<const Dependency> dependencies;
    std::span<const std::string_view> packages;  // The package names listed in packages.txt.
};

/// Returns the build information. CMake generates this function from build_info.cpp.in.
const BuildInfo& build_info();

/// Returns a text such as "assize 0.1.0 (1f3c9aa)".
std::string version_line();

}  // namespace assize::scenarios
