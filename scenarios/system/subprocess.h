#pragma once

#include <optional>
#include <string>
#include <vector>

namespace assize::scenarios {

/// The result of another program.
struct Finished {
    int exit_status;  // As in a shell: 128 + n after signal n.
    std::string standard_output;
};

enum class StandardError { kShared, kDropped };

/// Runs a program and returns its standard output. `command` is the program, searched in PATH
/// unless it contains a slash, and its arguments. Returns nothing if the program does not exist.
std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error = StandardError::kShared);

/// Replaces this process by another program. Returns only if the program does not exist.
void become(const std::vector<std::string>& command);

/// Returns the word as a shell reads it: unchanged, or in single quotes.
std::string for_shell(const std::string& word);

}  // namespace assize::scenarios
