#pragma once

#include <string>
#include <string_view>

#include "reports/document/document.h"

// Clients and input files choose names that appear in our output: groups, topics, keys of settings.
// A control character in such a name could rewrite the screen or the title of a terminal. Standard
// output and standard error are therefore filtered in one place, and no command has to do it.

namespace assize::scenarios {

/// Returns the text with each control character except newline and tab written as "\u001b", and
/// each byte that is not UTF-8 as "\xff". A JSON document keeps its meaning. With Color::kYes, the
/// sequences of reports/document/colors.h remain.
std::string with_controls_escaped(std::string_view text,
                                  reports::Color color = reports::Color::kNo);

/// Replaces `stdout` and `stderr` by unbuffered streams that apply with_controls_escaped(). Writing
/// to them never fails, so a command still writes its files if its output is lost. They have no
/// fileno(): use STDOUT_FILENO and STDERR_FILENO.
void install_safe_streams();

/// Sets whether colours pass through `stdout`. At first they do not.
void set_color_of_stdout(reports::Color color);

/// Returns true if a part of the text for `stdout` could not be written.
bool has_stdout_failed();

}  // namespace assize::scenarios
