#include <cstdio>
#include <exception>
#include <iostream>

#include "scenarios/cli/command_line.h"
#include "scenarios/cli/output/print_error.h"

namespace {

// Flushes standard output. Errors such as a full disk only show then.
bool standard_output_arrived() {
    std::cout.flush();
    return std::cout.good() && std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
}

}  // namespace

int main(int argc, char** argv) {
    using namespace assize::scenarios;
    ExitCode code = ExitCode::kInternal;
    try {
        code = run_command_line(argc, argv);
    } catch (const std::exception& error) {
        code = print_error(ExitCode::kInternal, error.what());
    }
    if (!standard_output_arrived()) {
        code = print_error(ExitCode::kCannotWrite, "standard output could not be written");
    }
    return static_cast<int>(code);
}
