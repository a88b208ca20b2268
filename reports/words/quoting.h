#pragma once

#include <string>

namespace assize::reports {

/// Quotes a word for the shell. A word that needs no quoting is returned unchanged.
std::string for_shell(const std::string& word);

/// Replaces each newline with a space. Names come from clients and files, and a name with a newline
/// could otherwise start a line that looks like a verdict.
std::string on_one_line(std::string text);

}  // namespace assize::reports
