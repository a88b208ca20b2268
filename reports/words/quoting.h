#pragma once

#include <string>

#include "sim/quoting.h"

namespace assize::reports {

using sim::for_shell;

/// Replaces each newline with a space. Names come from clients and files, and a name with a newline
/// could otherwise start a line that looks like a verdict.
std::string on_one_line(std::string text);

}  // namespace assize::reports
