#pragma once

#include <string>
#include <vector>

namespace assize::scenarios {

/// Options of all commands.
struct CommonOptions {
    bool json = false;              // Standard output is a single JSON document.
    bool quiet = false;             // Print only errors.
    bool verbose = false;           // Print details, and timings to standard error.
    std::string color = "auto";     // Or always, never (print_document.h).
    std::string progress = "auto";  // Or bar, plain, none (progress.h).
    std::string summary = {};       // A file for the result as Markdown (print_document.h).
    /// The words after "--", for the commands that start another program.
    std::vector<std::string> client_command = {};
};

}  // namespace assize::scenarios
