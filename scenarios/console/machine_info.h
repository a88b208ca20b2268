#pragma once

#include <string>

namespace assize::scenarios {

/// Properties of the machine, for bug reports.
struct Machine {
    std::string kernel;
    std::string processor;
    long cores;
};

Machine inspect_machine();

}  // namespace assize::scenarios
