#pragma once

#include <string>
#include <vector>

namespace assize::scenarios {

/// An error in a file, with its position: one line of text for the user.
struct FileError {
    std::string path;     // Or the option: "--set cluster.brokers=0".
    int line = 0;         // From 1; 0: the whole file, or an option.
    int column = 0;       // From 1, in characters.
    std::string message;  // The invalid value, the expected one, and a suggestion.

    bool operator==(const FileError&) const = default;
};

/// Formats an error as "scenarios/x.toml:3:7: unknown key 'brokrs'; did you mean 'brokers'?".
std::string to_string(const FileError& error);
/// Formats one line for each error.
std::string to_string(const std::vector<FileError>& errors);

}  // namespace assize::scenarios
