#pragma once

#include <string>
#include <vector>

namespace assize::scenarios {

/// The options that all commands accept.
struct CommonOptions {
    bool json = false;              // Print a single JSON document to standard output.
    bool quiet = false;             // Print only errors.
    bool verbose = false;           // Print details, and print timings to standard error.
    std::string color = "auto";     // "auto", "always" or "never". See print_document.h.
    std::string progress = "auto";  // "auto", "bar", "plain" or "none". See progress.h.
    /// The file to which the result is appended as Markdown. See print_document.h.
    std::string summary = {};
    /// The arguments after "--". Commands that start another program use them as its command line.
    std::vector<std::string> client_command = {};
};

}  // namespace assize::scenarios
