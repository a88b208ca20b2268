#pragma once

#include <string>

namespace assize::reports {

/// Returns the word as a shell reads it: unchanged, or in single quotes.
std::string for_shell(const std::string& word);

/// Returns the text with a space in place of each newline. Clients and files choose names, and a
/// name must not start a line of its own, which could look like a verdict.
std::string on_one_line(std::string text);

}  // namespace assize::reports
