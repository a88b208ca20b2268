#pragma once

#include <optional>
#include <string>
#include <vector>

namespace assize::scenarios {

/// A Debian package that the build requires.
struct Package {
    std::string name;
    std::optional<std::string> version;  // Unset: not installed.
};

/// Properties of the machine, for bug reports.
struct Machine {
    std::string kernel;
    std::string processor;
    long cores;
};

Machine inspect_machine();

/// Returns the packages in packages.txt, or nothing if dpkg is not available.
std::optional<std::vector<Package>> inspect_packages();

}  // namespace assize::scenarios
