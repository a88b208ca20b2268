#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace assize::scenarios {

/// An error in a file, with its position. The user sees the error as one line of text.
struct FileError {
    /// The file, or the command-line option, such as "--set cluster.brokers=0". Empty if the
    /// message names the file.
    std::string path = {};
    /// The line, counted from 1. It is 0 if the error concerns the whole file or an option.
    int line = 0;
    int column = 0;  // The column in characters, counted from 1.
    /// Names the invalid value, says what was expected, and may suggest a correction.
    std::string message;

    bool operator==(const FileError&) const = default;
};

/// Returns a better error for a text whose syntax is invalid in line `line`, if a shell prompt, a
/// fence of Markdown, a title or a non-breaking space has been copied into the file.
std::optional<FileError> likely_cause(std::string_view text, std::string_view path, int line);

/// Formats an error as "scenarios/x.toml:3:7: unknown key 'brokrs'; did you mean 'brokers'?".
std::string to_string(const FileError& error);
/// Formats one line for each error.
std::string to_string(const std::vector<FileError>& errors);

}  // namespace assize::scenarios
